<script lang="ts">
  import { addressText } from '#app/i18n/class/classAddress'

  /** Leads from an address that has stopped responding to the same screen on the server's loopback. */
  let { localUrl }: { localUrl: string } = $props()
</script>

{addressText.moved}
<a href="{localUrl}{location.hash}">{addressText.reopen(new URL(localUrl).host)}</a>

<style>
  a {
    display: inline-block;
  }
</style>
