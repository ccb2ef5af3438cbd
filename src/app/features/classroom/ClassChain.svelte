<script lang="ts">
  import type { ClassBlock, ClassBoard } from '../../../bridge/classroom'
  import Avatar from '../../ui/avatars/Avatar.svelte'
  import { classText as c } from '../../i18n/classroom'
  import { avatarAt } from '../../ui/avatars/avatars'

  /**
   * Shows a chain from left to right. Each block carries its proposer's avatar and gets a double
   * border once it is final. `firstLabel` adds a labelled final block at the start.
   */
  let {
    board,
    blocks,
    firstLabel = null
  }: { board: ClassBoard; blocks: readonly ClassBlock[]; firstLabel?: string | null } = $props()
  const findProposer = (proposer: string) =>
    [board.server, ...board.pupils].find(({ publicKey }) => publicKey === proposer)
</script>

<!-- A scrollable region must be reachable by keyboard. -->
<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<ol aria-label={c.chain} tabindex="0">
  {#if firstLabel !== null}<li class="final all">
      <strong>{firstLabel}</strong><span class="state">✓ {c.final}</span>
    </li>{/if}
  {#each blocks as block (block.hash)}
    {@const proposer = findProposer(block.maker)}
    <li class={{ final: block.final }}>
      {#if proposer}<Avatar known={avatarAt(proposer.place)} size="2.2em" eyes="open" />{:else}<span class="number"
          >{c.block(block.height)}</span
        >{/if}
      {#if proposer}<span class="maker" translate="no">{board.namesHidden ? c.block(block.height) : proposer.name}</span
        >{/if}
      <span class="visually-hidden">{block.final ? c.final : c.notFinal}</span>
    </li>
  {/each}
</ol>

<style>
  ol {
    display: flex;
    align-items: stretch;
    min-height: 5.4em;
    overflow-x: auto;
    overflow-y: hidden;
  }
  li {
    position: relative;
    display: grid;
    align-content: center;
    justify-items: center;
    gap: 0.15em;
    width: 6.9em;
    padding: 0.4em 0.3em;
    border: 0.18em dashed var(--edge);
    border-radius: 0.9em;
    background: var(--card);
  }
  li + li {
    margin-inline-start: 1em;
  }
  li + li::before {
    content: '';
    position: absolute;
    inset: calc(50% - 0.12em) calc(100% + 0.18em) auto auto;
    width: 1em;
    border-top: 0.24em solid var(--edge);
  }
  .final {
    border: 0.34em double var(--good);
  }
  .all {
    width: 8.4em;
    text-align: center;
    line-height: 1.2;
  }
  .state {
    color: var(--good);
    font-weight: 700;
  }
  .maker {
    max-width: 100%;
    overflow: hidden;
    font-size: 0.95em;
    font-weight: 650;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .number {
    font-size: 1.4em;
    font-weight: 700;
  }
</style>
