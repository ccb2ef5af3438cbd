<script lang="ts">
  import { useApp } from '../session/appContext.ts'
  import { newAgentHref } from '../session/navigation/newAgentLink.ts'

  /** Opens a tab in this tab's testnet. It runs the stored `identity`, or else the first that is free. */
  let { text, label, identity }: { text: string; label?: string; identity?: string | null } = $props()
  const { settings } = useApp().session

  const href = $derived.by(() => {
    if (!identity) return newAgentHref('#/testnet')
    const address = new URL('#/testnet', location.href)
    address.searchParams.set('identity', identity)
    return address.href
  })

  /** A new tab starts in the room that was saved last, and another tab may have left the testnet since. */
  function saveRoom() {
    const { wasNode, room, role, beforeTestnet } = settings
    settings.change({ wasNode, room, role, beforeTestnet })
  }
</script>

<a class="button" {href} target="_blank" rel="noopener" aria-label={label} onpointerdown={saveRoom} onclick={saveRoom}>
  {text} ↗
</a>
