<script lang="ts">
  import type { ClassBoard, ClassStudent } from '#shared/classroom/classroom'
  import Avatar from '#app/ui/avatars/Avatar.svelte'
  import { classText } from '#app/i18n/class/classroom'
  import { rosterText } from '#app/i18n/class/roster'
  import { avatarAt } from '#app/session/avatars/avatars'
  import { eyesOf, serverAsStudent, stateText } from '../boardText.ts'
  import FittedName from './FittedName.svelte'
  import { fitGrid } from './gridLayout.ts'

  /**
   * A grid of students with their avatars and names, which grows or shrinks to fill its container.
   * One half of a partition lists its voters first, then `emptySeats` for the votes that it lacks,
   * and then its other students.
   */
  let {
    board,
    students,
    emptySeats = 0,
    isHalf = false,
    showsServer = false
  }: {
    board: ClassBoard
    students: readonly ClassStudent[]
    emptySeats?: number
    isHalf?: boolean
    showsServer?: boolean
  } = $props()
  /** The largest names, as a share of the window's height. They stay smaller than the heading. */
  const MAX_FONT_SHARE = 0.055
  let width = $state(0)
  let height = $state(0)
  let windowHeight = $state(0)

  const server = $derived(serverAsStudent(board))
  /** A number stands for an empty seat. */
  const cells = $derived<(ClassStudent | number)[]>(
    isHalf
      ? [
          ...(showsServer ? [server] : []),
          ...students.filter(({ votes }) => votes),
          ...Array.from({ length: emptySeats }, (_, i) => i),
          ...students.filter(({ votes }) => !votes)
        ]
      : [...(showsServer ? [server] : []), ...students]
  )
  const layout = $derived(fitGrid(cells.length, { width, height }, MAX_FONT_SHARE * windowHeight, !isHalf))
</script>

<svelte:window bind:innerHeight={windowHeight} />
<div bind:clientWidth={width} bind:clientHeight={height}>
  <ul
    class={{ beside: layout.isBeside, half: isHalf }}
    aria-label={classText.participants}
    style:--columns={layout.columns}
    style:--font="{layout.fontPx}px"
  >
    {#each cells as student (typeof student === 'number' ? student : student.publicKey)}
      {#if typeof student === 'number'}
        <li aria-hidden="true"><span class="seat"></span></li>
      {:else}
        {const state = $derived(stateText(student, board))}
        {const label = $derived(student.isSimulated && state === classText.states.votes ? rosterText.simulated : state)}
        {const isTarget = $derived(!isHalf && student.part !== null)}
        {const isMissing = $derived(board.experiment !== null && student.voted === false)}
        <li class={{ faded: student.state === 'gone' || isMissing || (isHalf && !student.votes) }}>
          <Avatar known={avatarAt(student.face ?? student.place)} size="var(--face)" eyes={eyesOf(student)} />
          <span class="label">
            {#if !board.namesHidden || student === server || student.isSimulated}<FittedName name={student.name} />{/if}
            {#if !isHalf || !student.votes}
              <span class={['state', { done: label.startsWith('✓'), target: isTarget }]}>
                {label}
              </span>
            {/if}
          </span>
        </li>
      {/if}
    {/each}
  </ul>
</div>

<style>
  div {
    position: relative;
    min-height: 0;
  }
  ul {
    --face: 2.9em;
    position: absolute;
    inset: 0;
    display: grid;
    grid-template-columns: repeat(var(--columns), minmax(0, 1fr));
    align-content: space-evenly;
    font-size: var(--font);
  }
  .half {
    --face: 2.5em;
  }
  li {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    justify-items: center;
    align-content: start;
    padding-inline: 0.1em;
    text-align: center;
  }
  .beside li {
    --face: 2em;
    --name-alignment: start;
    grid-template-columns: auto minmax(0, 1fr);
    place-items: center start;
    align-content: center;
    gap: 0.3em;
    text-align: start;
  }
  .beside.half li {
    --face: 1.5em;
  }
  .label {
    display: grid;
    width: 100%;
  }
  .state {
    color: var(--muted);
    font-size: 0.78em;
    line-height: 1.2;
    white-space: nowrap;
  }
  .half .state {
    font-size: 0.6em;
    line-height: 0.8;
  }
  .done {
    color: var(--good);
    font-weight: 650;
  }
  .target {
    color: var(--warn);
    font-weight: 700;
  }
  .faded > :global(svg) {
    opacity: 0.4;
  }
  .seat {
    width: var(--face);
    height: var(--face);
    border: 0.12em dashed var(--edge);
    border-radius: 50%;
  }
  /* A phone scrolls, so the grid takes the height that it needs. */
  @media (max-width: 719px) {
    ul {
      position: static;
      grid-template-columns: repeat(auto-fill, minmax(7em, 1fr));
      gap: 0.6em 0;
      font-size: 1.15em;
    }
  }
</style>
