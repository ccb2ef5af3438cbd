<script lang="ts">
  import type { ClassBoard, ClassStudent } from '../../../bridge/classroom'
  import Avatar from '../../ui/avatars/Avatar.svelte'
  import { classText as c } from '../../i18n/classroom'
  import { avatarAt } from '../../ui/avatars/avatars'
  import { eyesOf, stateText } from './boardText'

  /**
   * A grid of students with their avatars and names. Empty placeholders fill it up to `minSlots`.
   */
  let {
    board,
    students,
    minSlots = 0,
    showsStates = true
  }: { board: ClassBoard; students: readonly ClassStudent[]; minSlots?: number; showsStates?: boolean } = $props()
  /**
   * The number of grid columns, which grows with the number of students. Thirty students must fit
   * below a question.
   */
  const columns = $derived(
    Math.max(4, Math.ceil(Math.sqrt((minSlots > 0 ? 3.2 : 3.3) * Math.max(students.length, minSlots))))
  )
</script>

<ul class={{ half: minSlots > 0 }} aria-label={c.participants} style:--across={columns}>
  {#each students as student (student.publicKey)}
    <li class={student.state}>
      <Avatar known={avatarAt(student.place)} size="var(--face)" eyes={eyesOf(student)} />
      {#if !board.namesHidden}<span class="name" translate="no">{student.name}</span>{/if}
      {#if showsStates}<span class={['state', stateText(student, board).startsWith('✓') && 'done']}
          >{stateText(student, board)}</span
        >{/if}
    </li>
  {/each}
  {#each { length: Math.max(0, minSlots - students.length) }, i (i)}<li class="empty" aria-hidden="true"></li>{/each}
</ul>

<style>
  ul {
    --columns: var(--across);
    --face: min(7em, calc(36em / var(--columns)));
    display: grid;
    grid-template-columns: repeat(var(--columns), minmax(0, 1fr));
    gap: min(1.2em, calc(9em / var(--columns))) 0.5em;
    align-content: start;
  }
  .half {
    --face: min(4.4em, calc(27em / var(--columns)));
    gap: 0.6em 0.2em;
  }
  .half .name {
    font-size: 1.15em;
  }
  li {
    display: grid;
    justify-items: center;
    align-content: start;
    min-width: 0;
  }
  .name {
    max-width: 100%;
    overflow: hidden;
    font-size: max(1.15em, min(1.6em, calc(14em / var(--columns))));
    font-weight: 700;
    line-height: 1.3;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .state {
    color: var(--muted);
    font-size: 1.15em;
    line-height: 1.2;
    white-space: nowrap;
  }
  .done {
    color: var(--good);
    font-weight: 650;
  }
  .gone {
    opacity: 0.45;
  }
  .empty {
    width: var(--face);
    height: var(--face);
    justify-self: center;
    border: 0.18em dashed var(--edge);
    border-radius: 50%;
  }
  @media (max-width: 479px) {
    ul {
      --columns: 3;
      --face: 3.4em;
    }
  }
</style>
