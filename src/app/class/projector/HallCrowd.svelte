<script lang="ts">
  import type { ClassBoard } from '#shared/classroom/classroom'
  import { headcountOf } from '#shared/classroom/hall'
  import { hallText } from '#app/i18n/class/hall'
  import Avatar from '#app/ui/avatars/Avatar.svelte'
  import { avatarAt } from '#app/session/avatars/avatars'
  import { eyesOf } from '../boardText.ts'
  import { crowdLayout } from './hallLayout.ts'

  /**
   * Every student as a face in a fixed place. With `marksSeated`, those on the committee leave a dot
   * there. With `marksAnswers`, a face is pale until its student has answered.
   */
  let {
    board,
    marksSeated = false,
    marksAnswers = false
  }: { board: ClassBoard; marksSeated?: boolean; marksAnswers?: boolean } = $props()
  /** The largest face, as a share of the crowd's width. */
  const MAX_CELL_SHARE = 0.12
  let width = $state(0)
  let height = $state(0)
  const count = $derived(board.pupils.length)
  const here = $derived(headcountOf(board).here)
  const { cellPx, columns } = $derived(crowdLayout(count, { width, height }, MAX_CELL_SHARE * width))
</script>

<div
  class="crowd"
  role="img"
  aria-label={hallText.crowdSummary(here, count - here)}
  bind:clientWidth={width}
  bind:clientHeight={height}
>
  <div class="rows" style:--columns={columns} style:--cell="{cellPx}px">
    {#each board.pupils as student, i (student.publicKey)}
      {const isPale = $derived(marksAnswers ? !student.answered : student.state !== 'here')}
      <span class={{ offset: Math.floor(i / columns) % 2 === 1, pale: isPale }}>
        {#if marksSeated && student.votes}
          <span class="away"></span>
        {:else}
          <Avatar known={avatarAt(student.face ?? student.place)} size="86%" eyes={eyesOf(student)} />
        {/if}
      </span>
    {/each}
  </div>
</div>

<style>
  .crowd {
    position: relative;
    min-height: 0;
  }
  .rows {
    position: absolute;
    inset: 0;
    display: grid;
    grid-auto-rows: var(--cell);
    grid-template-columns: repeat(var(--columns), var(--cell));
  }
  .rows > span {
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    place-items: center;
    transition: opacity 0.6s;
  }
  .offset {
    translate: 50%;
  }
  .pale {
    opacity: 0.22;
  }
  .away {
    width: 26%;
    height: 26%;
    border-radius: 50%;
    background: var(--accent);
  }
  @media (max-width: 719px) {
    .crowd {
      aspect-ratio: 1;
    }
  }
</style>
