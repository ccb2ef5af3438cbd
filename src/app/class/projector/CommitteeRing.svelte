<script lang="ts">
  import type { ClassBoard, ClassStudent } from '#shared/classroom/classroom'
  import type { Hex } from '#shared/hex'
  import { classText } from '#app/i18n/class/classroom'
  import { hallText } from '#app/i18n/class/hall'
  import Avatar from '#app/ui/avatars/Avatar.svelte'
  import { avatarAt, UNKNOWN_AVATAR } from '#app/session/avatars/avatars'
  import { eyesOf, serverAsStudent, stateText } from '../boardText.ts'
  import FittedName from './FittedName.svelte'
  import { MAX_NAMED_SEATS, RING_RADIUS, ringLayout } from './hallLayout.ts'

  /**
   * The committee on a ring, with the latest change of seat in its centre. A seat keeps its position.
   * A hall without a committee shows its validators.
   */
  let { board }: { board: ClassBoard } = $props()
  const MAX_SEATS_FOR_LARGE_NAMES = 12
  const { committee } = $derived(board)
  const server = $derived(serverAsStudent(board))
  const byKey = $derived(
    new Map<Hex | null | undefined, ClassStudent>(
      [server, ...board.pupils].map(student => [student.publicKey, student])
    )
  )
  const holders = $derived(
    committee?.holders ?? [server, ...board.pupils.filter(({ votes }) => votes)].map(({ publicKey }) => publicKey)
  )
  const hasNames = $derived(!board.namesHidden && holders.length <= MAX_NAMED_SEATS)
  const count = $derived(holders.length)
  const layout = $derived(ringLayout(count, hasNames))
  const showsVotes = $derived(board.experiment !== null && board.tally !== undefined)
  const newcomer = $derived(showsVotes ? undefined : byKey.get(committee?.change?.to))
  const predecessor = $derived(byKey.get(committee?.change?.from))
  /** Another member than a student, such as a bot, has no face in the class. */
  const faceOf = (student?: ClassStudent) => (student ? avatarAt(student.face ?? student.place) : UNKNOWN_AVATAR)

  const { states } = classText
</script>

<div
  class={['frame', { named: hasNames, roomy: count <= MAX_SEATS_FOR_LARGE_NAMES }]}
  style:--height={layout.heightEm}
  style:--radius={RING_RADIUS}
>
  <section aria-label={committee ? hallText.committee : hallText.validators} style:--face="{layout.faceEm}em">
    <div class="centre">
      <h2>{committee ? hallText.committee : hallText.validators}</h2>
      {#if committee}
        <p class="muted">
          {hallText.seats(holders.filter(key => key !== null).length, committee.seats)}
        </p>
      {/if}
      {#if newcomer}
        {#key newcomer.publicKey}
          <div class="change">
            <Avatar known={faceOf(newcomer)} size="4.2em" eyes="open" />
            {#if board.namesHidden}
              <p>{hallText.seatChanged}</p>
            {:else}
              <span class="newcomer"><FittedName name={newcomer.name} /></span>
              <p>{predecessor ? hallText.takesSeatOf : hallText.takesSeat}</p>
              {#if predecessor}
                <span class="predecessor"><FittedName name={predecessor.name} /></span>
              {/if}
            {/if}
          </div>
        {/key}
      {:else if showsVotes}
        <p class="key"><span class="voted"></span>{states.voted}&ensp;<span class="missing"></span>{states.missing}</p>
      {/if}
    </div>
    <ol>
      {#each holders as key, i (i)}
        {const { x, y, label } = $derived(layout.seats[i]!)}
        {const student = $derived(byKey.get(key))}
        {const isTarget = $derived(student !== undefined && (student.part !== null || student.isExcluded === true))}
        {const isMissing = $derived(showsVotes && student?.voted === false)}
        <li
          class={{ target: isTarget, new: student !== undefined && student === newcomer }}
          aria-hidden={student === undefined}
        >
          {#key key}
            <span
              class={['seat', { empty: key === null, voted: showsVotes && student?.voted, missing: isMissing }]}
              style:translate="{x}em {y}em"
            >
              {#if key !== null}
                <Avatar known={faceOf(student)} size="92%" eyes={student ? eyesOf(student) : 'none'} />
              {/if}
            </span>
          {/key}
          {#if student && hasNames}
            <span class={['label', { before: x < 0 }]} style:translate="{label.x}em {label.y}em">
              <span translate="no" dir="auto">
                {student === server ? board.server.name : student.name}
              </span>{#if student === server && count <= MAX_SEATS_FOR_LARGE_NAMES}<small>{hallText.server}</small>{/if}
            </span>
          {/if}
          {#if student}<span class="visually-hidden">{stateText(student, board)}</span>{/if}
        </li>
      {/each}
    </ol>
  </section>
</div>

<style>
  .frame {
    --width: var(--height);
    container-type: size;
  }
  .named {
    --width: 46;
  }
  section {
    position: relative;
    height: 100%;
    font-size: min(100cqh / var(--height), 100cqw / var(--width));
  }
  .centre {
    --band: calc(1.1 * var(--face) + 0.4em);
    position: absolute;
    inset: 50% auto auto 50%;
    display: grid;
    grid-template-columns: 17em;
    place-content: center;
    width: calc(2em * var(--radius) + var(--band));
    height: calc(2em * var(--radius) + var(--band));
    border: var(--band) solid var(--accent-soft);
    border-radius: 50%;
    text-align: center;
    translate: -50% -50%;
  }
  h2 {
    font-size: 2.3em;
    line-height: 1.1;
  }
  p {
    font-size: 1.45em;
    line-height: 1.2;
  }
  .change {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-content: start;
    justify-items: center;
    height: 10.8em;
    margin-top: 0.6em;
    animation: appear 0.7s ease-out;
  }
  .newcomer {
    width: 100%;
    color: var(--accent);
    font-size: 2.3em;
  }
  .predecessor {
    width: 7.5em;
    font-size: 1.45em;
  }
  .key {
    margin-top: 1em;
    font-size: 1.3em;
  }
  .key span {
    display: inline-block;
    width: 1em;
    height: 1em;
    margin-inline-end: 0.3em;
    border: 0.16em solid;
    border-radius: 50%;
    vertical-align: -0.15em;
  }
  li {
    position: absolute;
    inset: 50% auto auto 50%;
  }
  .seat {
    position: absolute;
    display: grid;
    place-items: center;
    width: calc(1.14 * var(--face));
    height: calc(1.14 * var(--face));
    margin: calc(-0.57 * var(--face));
    border: 0.14em solid transparent;
    border-radius: 50%;
    transition:
      border-color 0.42s,
      background-color 0.42s;
  }
  .seat.voted,
  .key .voted {
    border-color: var(--good);
    background: var(--good);
  }
  .empty,
  .seat.missing,
  .key .missing {
    border-color: var(--edge);
    border-style: dashed;
    background: var(--ground);
  }
  .seat.missing > :global(svg) {
    opacity: 0.45;
  }
  .new .seat {
    border-color: var(--accent);
    background: var(--card);
    animation: take-seat 1.1s ease-in-out;
  }
  .target .seat {
    border-color: var(--warn);
    background: var(--warn-soft);
  }
  .label {
    position: absolute;
    display: grid;
    grid-auto-rows: max-content;
    grid-template-columns: minmax(0, 1fr);
    align-content: center;
    width: 9em;
    height: 0;
    direction: ltr;
  }
  .before {
    right: 0;
    text-align: end;
  }
  small {
    color: var(--muted);
    font-size: 1em;
    line-height: 0.7;
  }
  .label span {
    overflow: hidden;
    font-size: 1.2em;
    font-weight: 600;
    line-height: 1.4;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .roomy .label span {
    font-size: 1.6em;
  }
  .new .label {
    color: var(--accent);
  }
  .target .label {
    color: var(--warn);
  }
  @keyframes appear {
    from {
      opacity: 0;
    }
  }
  @keyframes take-seat {
    from {
      translate: 0 0;
      scale: 2;
    }
  }
  @media (max-width: 719px) {
    .frame {
      --width: 27;
      aspect-ratio: 1;
    }
    section {
      font-size: calc(100cqw / 29.5);
    }
    .label {
      display: none;
    }
  }
</style>
