<script lang="ts">
  import type { ClassBlock, ClassBoard } from '#shared/classroom/classroom'
  import Avatar from '#app/ui/avatars/Avatar.svelte'
  import { classText } from '#app/i18n/class/classroom'
  import { avatarAt } from '#app/session/avatars/avatars'
  import FittedName from './FittedName.svelte'

  /**
   * Shows a chain from left to right. Each block carries its proposer's avatar and gets a double
   * border once it is final. `shared` adds the last block before a split at the start, and `slots` is
   * the number of blocks that fill the width.
   */
  let {
    board,
    blocks,
    slots,
    shared = null
  }: {
    board: ClassBoard
    blocks: readonly ClassBlock[]
    slots: number
    shared?: { height: number | undefined } | null
  } = $props()
  const shown = $derived(blocks.slice(shared === null ? -slots : 1 - slots))
  const isAfterGap = $derived(
    shared?.height === undefined ? shown.length < blocks.length : (shown[0]?.height ?? 0) > shared.height + 1
  )
  const findProposer = (proposer: string) =>
    [board.server, ...board.pupils, ...(board.formerProposers ?? [])].find(({ publicKey }) => publicKey === proposer) ??
    board.pupils.find(({ otherKeys }) => otherKeys?.includes(proposer))
</script>

<!-- A scrollable region must be reachable by keyboard. -->
<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<ol aria-label={classText.chain} tabindex="0" style:--slots={slots}>
  {#if shared !== null}
    <li class={['final', 'all', { skips: isAfterGap }]}>
      <strong>{classText.lastShared(shared.height)}</strong>
    </li>
  {/if}
  {#each shown as block (block.height)}
    {const proposer = $derived(findProposer(block.maker))}
    <li class={{ final: block.final }}>
      <span class="number">
        {#if proposer}<Avatar known={avatarAt(proposer.face ?? proposer.place)} size="1.6em" eyes="open" />{/if}
        {classText.block(block.height)}
      </span>
      {#if proposer && !board.namesHidden}
        <span class="proposer"><FittedName name={proposer.name} /></span>
      {/if}
      <span class="visually-hidden">{block.final ? classText.final : classText.notFinal}</span>
    </li>
  {/each}
</ol>

<style>
  ol {
    display: flex;
    align-items: stretch;
    min-height: 4.9em;
    overflow-x: auto;
    overflow-y: hidden;
  }
  li {
    position: relative;
    display: grid;
    align-content: center;
    flex: none;
    grid-template-columns: minmax(0, 1fr);
    width: max(6.4em, calc((100% + 1em) / var(--slots) - 1.01em));
    padding: 0.2em;
    text-align: center;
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
  /* Older blocks are left out after the labelled one. */
  .skips + li::before {
    border-top-style: dotted;
  }
  .final {
    border: 0.34em double var(--good);
  }
  .all {
    line-height: 1.2;
  }
  .proposer {
    font-size: 1.25em;
  }
  .number {
    display: flex;
    align-items: center;
    justify-content: center;
    gap: 0.3em;
    color: var(--muted);
    font-size: 1.15em;
    font-weight: 600;
  }
</style>
