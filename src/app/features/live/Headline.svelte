<script lang="ts">
  import { liveText } from '../../i18n/live'
  import { useApp } from '../../shell/appContext'
  import NoBreakText from '../../ui/NoBreakText.svelte'
  import type { RingNode } from './ringLayout'
  import { decidedHead } from '../chain/winnerStory'
  import { serverLink } from '../connection/serverLink.svelte'
  import { blockMemes } from './blockMemes.svelte'
  import { headlineText } from './headlineText'

  /** The text of the Live screen's heading. */
  let { nodes }: { nodes: readonly RingNode[] } = $props()
  const { session } = useApp()

  const view = $derived(session.node)
  const head = $derived(view.chain ? decidedHead(view.chain.blocks, view.chain.headHash) : null)
  const hasSent = $derived(
    head !== null &&
      (view.rankings.get(head.height)?.candidates.some(({ mine, hash }) => mine && hash !== null) ?? false)
  )
  const hasMeme = $derived(head !== null && blockMemes.byHeight.get(head.height)?.mine === true)
</script>

{#if serverLink.isIsolated && view.peers.length === 0}{liveText.notConnected}{:else if view.status}<NoBreakText
    text={headlineText({ status: view.status, head, nodes, peers: view.peers, hasSent, hasMeme, events: view.events })}
  />{/if}
