<script lang="ts">
  import type { ClassBoard, TeacherWish } from '../../bridge/classroom'
  import type { Hex } from '../../bridge/hex'
  import Mark from '../components/Mark.svelte'
  import { classText as c } from '../i18n/classroom'
  import { markAt } from '../marks/marks'
  import { eyesOf, stateText } from './reading'

  /**
   * The teacher's list of students, with those who may need help first. `chosen` holds the students
   * selected for the next experiment.
   */
  let {
    board,
    chosen = $bindable(),
    choosing,
    wish
  }: { board: ClassBoard; chosen: Hex[]; choosing: string | null; wish: (command: TeacherWish) => Promise<boolean> } = $props()
  let open = $state<Hex | null>(null)
  let name = $state('')
  const RANK = { asleep: 0, gone: 2, here: 1 } as const
  const isThinking = (answered: boolean) => board.question !== null && board.question.counts === null && !answered
  const pupils = $derived(
    [...board.pupils].sort((a, b) => RANK[a.state] - RANK[b.state] || Number(isThinking(b.answered)) - Number(isThinking(a.answered)) || a.place - b.place)
  )

  function more(key: Hex, present: string) {
    open = open === key ? null : key
    name = present
  }
  async function rename(event: SubmitEvent, who: Hex) {
    event.preventDefault()
    if (await wish({ kind: 'rename', who, name })) open = null
  }
</script>

<section aria-label={c.students}>
  <h2>{c.students}</h2>
  {#if choosing}<p class="small muted">{choosing}</p>{/if}
  {#if pupils.length === 0}<p class="muted">{c.nobody}</p>{/if}
  <ul>
    {#each pupils as pupil (pupil.publicKey)}
      <li class={{ open: open === pupil.publicKey }}>
        <div class="row">
          {#if choosing}<input type="checkbox" aria-label={pupil.name} value={pupil.publicKey} bind:group={chosen} />{/if}
          <Mark known={markAt(pupil.place)} size="30px" eyes={eyesOf(pupil)} />
          <strong translate="no">{pupil.name}</strong>
          <span class="small muted">{stateText(pupil, board)}</span>
          <button
            class="button plain icon"
            type="button"
            aria-expanded={open === pupil.publicKey}
            aria-label={c.more(pupil.name)}
            onclick={() => more(pupil.publicKey, pupil.name)}>{open === pupil.publicKey ? '✕' : '⋯'}</button
          >
        </div>
        {#if open === pupil.publicKey}
          <form class="actions" onsubmit={event => rename(event, pupil.publicKey)}>
            <input aria-label={c.newName(pupil.name)} maxlength="32" required autocomplete="off" bind:value={name} />
            <button class="button" type="submit">{c.rename}</button>
            <button class="button danger" type="button" onclick={() => wish({ kind: 'remove', who: pupil.publicKey, back: false })}>{c.remove}</button>
          </form>
        {/if}
      </li>
    {/each}
    {#each board.removed as { publicKey, name } (publicKey)}
      <li class="row">
        <span class="muted" translate="no">{name}</span>
        <span class="small muted">{c.removed}</span>
        <button class="button" type="button" onclick={() => wish({ kind: 'remove', who: publicKey, back: true })}>{c.bringBack}</button>
      </li>
    {/each}
  </ul>
</section>

<style>
  section {
    display: grid;
    gap: var(--gap-2);
    align-content: start;
  }
  li {
    border-bottom: 1px solid var(--line);
  }
  li.open {
    border-radius: var(--radius-small);
    background: var(--raised);
  }
  .row {
    display: flex;
    align-items: center;
    gap: var(--gap-3);
    min-height: var(--target);
  }
  .row strong {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .row .small {
    margin-inline-start: auto;
    white-space: nowrap;
  }
  form {
    padding: 0 var(--gap-2) var(--gap-3);
  }
  form input {
    flex: 1 1 9rem;
    width: auto;
  }
</style>
