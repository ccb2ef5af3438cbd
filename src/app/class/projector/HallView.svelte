<script lang="ts">
  import type { ClassBoard } from '#shared/classroom/classroom'
  import { MAX_LISTED_STUDENTS } from '#shared/classroom/hall'
  import { hallText } from '#app/i18n/class/hall'
  import Avatar from '#app/ui/avatars/Avatar.svelte'
  import { avatarAt } from '#app/session/avatars/avatars'
  import { eyesOf, msUntil } from '../boardText.ts'
  import CommitteeRing from './CommitteeRing.svelte'
  import FittedName from './FittedName.svelte'
  import HallCrowd from './HallCrowd.svelte'
  import StudentGrid from './StudentGrid.svelte'

  /** The projector's view of a hall: the committee, who comes next, and everyone else. */
  let { board }: { board: ClassBoard } = $props()
  /** As many as fit in one row with names that the back of the hall can read. */
  const SHOWN_NEXT = 3
  const next = $derived(
    board.pupils
      .filter(({ seatFrom, state, votesSoon }) => seatFrom !== undefined && (state === 'here' || votesSoon === true))
      .sort((a, b) => a.seatFrom! - b.seatFrom!)
      .slice(0, SHOWN_NEXT)
  )
  const isAsking = $derived(board.question?.counts === null && board.experiment === null && board.outcome === null)
  const isCrowd = $derived(board.pupils.length > MAX_LISTED_STUDENTS)
  // A turn cannot be predicted while an experiment holds up the blocks.
  const showsNext = $derived(board.committee !== undefined && !isAsking && board.experiment === null && !board.paused)
</script>

<div class="hall">
  <CommitteeRing {board} />
  <div class="others">
    {#if showsNext}
      <section class="next" aria-label={hallText.next}>
        <h2>{hallText.next}</h2>
        <ol style:--columns={SHOWN_NEXT}>
          {#each next as student (student.publicKey)}
            <li>
              <Avatar known={avatarAt(student.face ?? student.place)} size="2.7em" eyes={eyesOf(student)} />
              <div>
                {#if !board.namesHidden}
                  <span class="who"><FittedName name={student.name} /></span>
                {/if}
                <p>{hallText.turnIn(msUntil(student.seatFrom!, board))}</p>
              </div>
            </li>
          {:else}
            <li class="none"><p>{hallText.nobodyNext}</p></li>
          {/each}
        </ol>
      </section>
    {/if}
    <section class="crowd" aria-label={hallText.crowd}>
      <h2>
        {hallText.crowd}
        <span>{isAsking && isCrowd ? hallText.crowdAnswers : hallText.crowdMore}</span>{#if isCrowd && !isAsking}
          <span class="key" aria-hidden="true">
            {hallText.crowdKey}
          </span>
        {/if}
      </h2>
      {#if isCrowd}
        <HallCrowd {board} marksSeated={!isAsking} marksAnswers={isAsking} />
      {:else}
        <StudentGrid {board} students={board.pupils.filter(({ votes }) => !votes)} />
      {/if}
    </section>
  </div>
</div>

<style>
  .hall {
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1.15fr) minmax(0, 1fr);
    gap: 1.5em;
  }
  .others {
    display: flex;
    flex-direction: column;
    gap: 0.9em;
    min-height: 0;
  }
  section {
    display: grid;
    grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
    gap: 0.4em;
  }
  .crowd {
    flex: 1 1 0;
    min-height: 0;
  }
  h2 {
    font-size: 1.5em;
    line-height: 1.2;
  }
  h2 span {
    color: var(--muted);
    font-weight: 400;
  }
  .key {
    float: right;
    font-size: 0.7em;
    line-height: 1.9;
  }
  .key::before {
    content: '';
    display: inline-block;
    width: 0.45em;
    height: 0.45em;
    margin: 0 0.4em 0.1em 0;
    border-radius: 50%;
    background: var(--accent);
  }
  ol {
    display: grid;
    grid-template-columns: repeat(var(--columns), minmax(0, 1fr));
    gap: 0.5em;
    min-height: 4em;
  }
  li {
    --name-alignment: start;
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    align-items: center;
    gap: 0.5em;
    padding: 0.4em 0.5em;
    border-radius: 0.8em;
    background: var(--card);
  }
  li:first-child:not(.none) {
    background: var(--accent-soft);
  }
  .none {
    grid-column: 1 / -1;
  }
  .who {
    display: block;
    font-size: 1.45em;
  }
  p {
    color: var(--muted);
    font-size: 1.05em;
    line-height: 1.2;
    white-space: nowrap;
  }
  @media (max-width: 719px) {
    .hall {
      grid-template: none / minmax(0, 1fr);
    }
    .crowd {
      flex: none;
    }
    ol {
      grid-template-columns: minmax(0, 1fr);
    }
  }
</style>
