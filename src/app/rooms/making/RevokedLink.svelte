<script lang="ts">
  import { makeRoomText as text } from '#app/i18n/rooms/makeRoom'

  /** Says that the server no longer accepts this browser's maker's link. */
  let { onforget }: { onforget: () => void } = $props()
</script>

<p class="caution" role="alert">
  {text.revoked}
  <button class="link" type="button" onclick={onforget}>{text.forget}</button>
</p>
