<script lang="ts">
  import { useApp } from '../context'
  import Words from '../components/Words.svelte'
  import type { RingNode } from '../logic/ring'
  import { decidedHead } from '../logic/winner'
  import { blockMemes } from './blockMemes.svelte'
  import { deedText } from './deed'

  /** The text of the Live screen's heading. */
  let { nodes }: { nodes: readonly RingNode[] } = $props()
  const { session } = useApp()

  const view = $derived(session.node)
  const head = $derived(view.chain ? decidedHead(view.chain.blocks, view.chain.headHash) : null)
  const hasSent = $derived(head !== null && (view.lines.get(head.height)?.candidates.some(({ mine, hash }) => mine && hash !== null) ?? false))
  const hasMeme = $derived(head !== null && blockMemes.byHeight.get(head.height)?.mine === true)
</script>

{#if view.status}<Words text={deedText({ status: view.status, head, nodes, peers: view.peers, hasSent, hasMeme })} />{/if}
