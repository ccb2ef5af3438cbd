<script lang="ts">
  import { tick, untrack } from 'svelte'
  import type { ClassBoard } from '#shared/classroom/classroom'
  import type { Hex } from '#shared/hex'
  import { isHall } from '#shared/classroom/hall'
  import { SIDES, weighHalves } from '#shared/classroom/halves'
  import Avatar from '#app/ui/avatars/Avatar.svelte'
  import { classText } from '#app/i18n/class/classroom'
  import { avatarAt } from '#app/session/avatars/avatars'
  import { eyesOf } from '../boardText.ts'
  import { loadArrangedHalves, storeArrangedHalves } from './arrangedHalves.ts'
  import { evenHalves, membersOf, votesOf, withNewcomers, withSuccessors } from './plannedHalves.ts'
  import type { Plan } from './plannedHalves.ts'

  /**
   * Lets the teacher assign students to the two halves before a partition. Dragging or pressing a
   * name moves that student to the other half. `left` holds the public keys of the left half. A
   * hall splits only its validators.
   */
  let { board, left = $bindable() }: { board: ClassBoard; left: Hex[] } = $props()
  const id = $props.id()
  /** Shorter movements count as a press, because a finger is never perfectly still. */
  const DRAG_THRESHOLD_PX = 8

  const holders = $derived(board.committee?.holders ?? [])
  const candidates = $derived(
    board.pupils
      .filter(({ state, votes }) => state !== 'gone' && (votes || !isHall(board)))
      .sort((a, b) => holders.indexOf(a.publicKey) - holders.indexOf(b.publicKey))
  )
  const present = $derived(candidates.filter(({ state }) => state === 'here'))

  const arranged = loadArrangedHalves()
  let plan = $state.raw<Plan>(arranged ?? randomPlan())
  /** Whether the teacher has moved a student. Until then, the halves are kept even. */
  let isEdited = $state(arranged !== null)
  /** The latest holder of each seat, also of one that is vacant now. */
  let lastHolders: (Hex | null)[] = []
  $effect.pre(() => {
    const before = untrack(() => plan)
    const inherited = withSuccessors(before, lastHolders, holders)
    plan = isEdited ? withNewcomers(inherited, present, board) : evenHalves(inherited, present)
    lastHolders = holders.map((key, seat) => key ?? lastHolders[seat] ?? null)
  })
  // Sleeping students get a half too, because they can wake while the command is on its way.
  $effect.pre(() => {
    left = membersOf('left', withNewcomers(plan, candidates), candidates).map(({ publicKey }) => publicKey)
  })
  $effect(() => storeArrangedHalves(isEdited ? plan : null))
  const sides = $derived(SIDES.map(side => membersOf(side, plan, present)))
  const { serverSide, votes } = $derived(
    weighHalves({ left: votesOf(sides[0]!), right: votesOf(sides[1]!) }, board.serverVotes)
  )
  const hasEmptyHalf = $derived(sides.some(({ length }) => length === 0))

  function randomPlan(): Plan {
    const draws = crypto.getRandomValues(new Uint32Array(present.length))
    const shuffled = present
      .map((student, i) => ({ student, draw: draws[i]! }))
      .sort((a, b) => a.draw - b.draw)
      .map(({ student }) => student)
    return evenHalves(new Map(), shuffled)
  }
  function shuffle() {
    isEdited = false
    plan = randomPlan()
  }

  let area = $state<HTMLElement>()
  let drag = $state.raw<{
    key: Hex
    from: readonly [number, number]
    by: readonly [number, number]
    over: number
  } | null>(null)
  /** Whether the pointer was dragged, in which case the click that follows is ignored. */
  let dragged = false

  function move(key: Hex, to: number) {
    isEdited = true
    plan = new Map([...plan, [key, SIDES[to]!]])
  }
  async function press({ detail }: MouseEvent, key: Hex, to: number) {
    // A keyboard click has `detail` 0 and cannot be the end of a drag.
    if (dragged && detail > 0) return
    move(key, to)
    await tick()
    area?.querySelector<HTMLElement>(`[data-key="${key}"]`)?.focus()
  }

  function startDrag(event: PointerEvent & { currentTarget: HTMLElement }, key: Hex) {
    dragged = false
    if (event.button !== 0) return
    // Capture the pointer now, because the first move of a fast drag can already be outside the button.
    event.currentTarget.setPointerCapture(event.pointerId)
    drag = { key, from: [event.clientX, event.clientY], by: [0, 0], over: -1 }
  }
  function updateDrag(event: PointerEvent) {
    if (drag === null) return
    const by = [event.clientX - drag.from[0], event.clientY - drag.from[1]] as const
    if (!dragged && Math.hypot(...by) < DRAG_THRESHOLD_PX) return
    dragged = true
    const { left: edge, width } = area!.getBoundingClientRect()
    drag = { ...drag, by, over: event.clientX < edge + width / 2 ? 0 : 1 }
  }
  function endDrag() {
    if (drag !== null && dragged) move(drag.key, drag.over)
    drag = null
  }
</script>

<div class={['sides', { rotating: board.committee !== undefined }]} bind:this={area}>
  {#each sides as students, i (i)}
    <section class={{ over: drag?.over === i }} aria-label={classText.halves[i]}>
      <h3>
        {classText.halves[i]} <span class="small muted">{classText.ofVotes(votes[SIDES[i]!], board.voters)}</span>
      </h3>
      <ul>
        {#each students as student (student.publicKey)}
          {const moved = $derived(drag?.key === student.publicKey && drag.over >= 0)}
          {const hasNoVote = $derived(votesOf([student]) === 0)}
          <li>
            <button
              class={['button', moved && 'moved', hasNoVote && 'no-vote']}
              type="button"
              data-key={student.publicKey}
              aria-label={classText.move(student.name, classText.halves[1 - i]!)}
              aria-describedby={hasNoVote ? `${id}-${student.publicKey}` : undefined}
              style:translate={moved ? `${drag!.by[0]}px ${drag!.by[1]}px` : undefined}
              onpointerdown={event => startDrag(event, student.publicKey)}
              onpointermove={updateDrag}
              onpointerup={endDrag}
              onpointercancel={() => (drag = null)}
              onclick={event => press(event, student.publicKey, 1 - i)}
            >
              <Avatar known={avatarAt(student.face ?? student.place)} size="28px" eyes={eyesOf(student)} />
              <span class="label">
                <span class="name" translate="no" dir="auto">{student.name}</span>
                {#if hasNoVote}
                  <span class="small muted" id="{id}-{student.publicKey}">{classText.states.noVote}</span>
                {/if}
              </span>
            </button>
          </li>
        {/each}
        {#if serverSide === SIDES[i]}
          <li class="server">
            <Avatar known={avatarAt(board.server.face ?? board.server.place)} size="28px" />
            {classText.serverInSplit.name}
          </li>
        {/if}
      </ul>
    </section>
  {/each}
</div>
<p class="flow">
  <span class="small muted">
    {hasEmptyHalf ? classText.randomHalves : classText.sidesHow(board.needed)}
    {#if serverSide !== null}{classText.serverInSplit.planned}{/if}
  </span>
  <button class="button plain" type="button" onclick={shuffle}>{classText.deal}</button>
</p>

<style>
  .sides {
    display: grid;
    grid-template-columns: minmax(0, 1fr) minmax(0, 1fr);
    gap: var(--gap-3);
  }
  section {
    padding: var(--gap-2);
    border: 2px dashed var(--edge);
    border-radius: var(--radius);
    background: var(--card);
  }
  @media (max-width: 719px) {
    h3 span {
      display: block;
    }
  }
  .over {
    border-color: var(--accent);
  }
  ul {
    display: flex;
    flex-wrap: wrap;
    gap: var(--gap-2);
    align-content: start;
    min-height: var(--target);
    margin-top: var(--gap-2);
  }
  /* Equal cells keep the other names in place when a seat changes hands. */
  .rotating ul {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 8.5rem), 1fr));
  }
  .rotating .button {
    justify-content: start;
    width: 100%;
  }
  li,
  .button {
    min-width: 0;
    max-width: 100%;
  }
  .button {
    gap: var(--gap-2);
    padding-inline: var(--gap-2) var(--gap-3);
    cursor: grab;
    /* A vertical swipe scrolls the page instead of dragging. */
    touch-action: pan-y;
    user-select: none;
  }
  .server {
    display: flex;
    gap: var(--gap-2);
    align-items: center;
    min-height: var(--target);
    padding-inline: var(--gap-2);
  }
  .no-vote {
    border-style: dashed;
  }
  .label {
    display: grid;
    line-height: 1.2;
    text-align: start;
  }
  .label .small {
    font-weight: 400;
  }
  .label span {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .moved {
    position: relative;
    z-index: 1;
    border-color: var(--accent);
    cursor: grabbing;
  }
</style>
