<script lang="ts">
  import { t } from '../../i18n'
  import { MAX_RING_TABLE_ROWS, type RingNode } from './ringLayout'
  import AgentLabel from '../../ui/AgentLabel.svelte'

  /** Lists the ring's nodes in a table, with the details that do not fit on the ring. */
  let { nodes, onpick }: { nodes: readonly RingNode[]; onpick: (publicKey: string) => void } = $props()

  const stateOf = (node: RingNode) =>
    node.cut
      ? t.now.state.cut
      : !node.online
        ? t.now.state.offline
        : node.validator
          ? t.now.state.online
          : t.now.state.observer
  const linkOf = (node: RingNode) => (node.transport ? t.transport[node.transport][0] : '')
  const height = (value: number | null) => (value === null ? '' : `#${value}`)
</script>

<!-- A scrollable region must be reachable by keyboard. -->
<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<div class="scroll-x" role="group" aria-label={t.now.nodes} tabindex="0">
  <table>
    <thead>
      <tr>
        <th scope="col">{t.now.column.node}</th><th scope="col">{t.now.column.state}</th><th scope="col"
          >{t.now.column.head}</th
        ><th scope="col">{t.now.column.final}</th>
        <th scope="col">{t.now.column.link}</th>
      </tr>
    </thead>
    <tbody>
      {#each nodes.slice(0, MAX_RING_TABLE_ROWS) as node (node.publicKey)}
        <tr>
          <td
            ><button
              class="button plain"
              type="button"
              onclick={() => onpick(node.publicKey)}
              aria-label={t.now.openNode(node.name)}
              ><AgentLabel publicKey={node.publicKey} name={node.name} mine={node.mine} /></button
            >{#if node.kind}<span class="muted small">{t.now.kind[node.kind]}</span>{/if}</td
          >
          <td>{stateOf(node)}</td><td>{height(node.headHeight)}</td><td>{height(node.finalHeight)}</td>
          <td>{linkOf(node)}</td>
        </tr>
      {/each}
    </tbody>
  </table>
</div>
{#if nodes.length > MAX_RING_TABLE_ROWS}<p class="muted small">
    {t.now.nodesCapped(MAX_RING_TABLE_ROWS, nodes.length)}
  </p>{/if}
