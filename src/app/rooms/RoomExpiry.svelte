<script lang="ts">
  import { thisRoomText } from '../i18n/rooms/thisRoom.ts'
  import { thisRoom } from '../session/thisRoom.svelte.ts'

  const expiresAt = $derived(thisRoom.info?.expiresAt ?? null)
</script>

{#if expiresAt !== null}<p class="small muted">{thisRoomText.expiry(expiresAt)}</p>{/if}

<style>
  p {
    flex-basis: 100%;
    margin-block: var(--gap-1);
  }
</style>
