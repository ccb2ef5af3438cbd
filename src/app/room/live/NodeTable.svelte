<script lang="ts">
  import { commonText } from '../../i18n/index.ts'
  import { transportText } from '../../i18n/node/transport.ts'
  import { stateText, type RingNode } from './ringLayout.ts'
  import AgentLabel from '../../ui/AgentLabel.svelte'
  import AgentSearch from '../../ui/AgentSearch.svelte'
  import Dialog from '../../ui/Dialog.svelte'

  /** A dialog that lists the room's nodes, with the details that do not fit on the ring. */
  let {
    nodes,
    onpick,
    onclose
  }: { nodes: readonly RingNode[]; onpick: (publicKey: string) => void; onclose: () => void } = $props()

  /** The most rows. A search finds the other nodes. */
  const MAX_ROWS = 48
  const stateOf = (node: RingNode) =>
    node.online && !node.cut && !node.validator && !node.standing ? commonText.now.state.observer : stateText(node)
  const linkOf = (node: RingNode) => (node.transport ? transportText[node.transport][0] : '')
  const height = (value: number | null) => (value === null ? '' : `#${value}`)
</script>

<Dialog title={commonText.now.nodes} {onclose}>
  <AgentSearch agents={nodes} limit={MAX_ROWS}>
    {#snippet children(found)}
      <!-- A scrollable region must be reachable by keyboard. -->
      <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
      <div class="scroll-x" role="group" aria-label={commonText.now.nodes} tabindex="0">
        <table>
          <thead>
            <tr>
              <th scope="col">{commonText.now.column.node}</th>
              <th scope="col">{commonText.now.column.state}</th>
              <th scope="col">
                {commonText.now.column.head}
              </th>
              <th scope="col">{commonText.now.column.final}</th>
              <th scope="col">{commonText.now.column.link}</th>
            </tr>
          </thead>
          <tbody>
            {#each found as node (node.publicKey)}
              <tr>
                <td>
                  <button
                    class="button plain"
                    type="button"
                    onclick={() => onpick(node.publicKey)}
                    aria-label={commonText.now.openNode(node.name)}
                  >
                    <AgentLabel publicKey={node.publicKey} name={node.name} mine={node.mine} />
                  </button>{#if node.kind}<span class="muted small">{commonText.now.kind[node.kind]}</span>{/if}
                </td>
                <td>{stateOf(node)}</td>
                <td>{height(node.headHeight)}</td>
                <td>{height(node.finalHeight)}</td>
                <td>{linkOf(node)}</td>
              </tr>
            {/each}
          </tbody>
        </table>
      </div>
    {/snippet}
  </AgentSearch>
</Dialog>
