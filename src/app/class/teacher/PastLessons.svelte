<script lang="ts">
  import type { PastClassSummary } from '#shared/classroom/classroom'
  import { questionText } from '#app/i18n/class/questions'
  import { rosterText } from '#app/i18n/class/roster'
  import type { ClassClient, SendCommand } from '../classClient.svelte.ts'
  import Confirmation from '#app/ui/Confirmation.svelte'
  import EraseFromGroup from './EraseFromGroup.svelte'
  import type { PastGroup } from './pastGroups.ts'

  interface Props {
    group: PastGroup
    client: ClassClient
    sendCommand: SendCommand
    ondownload: (lesson: PastClassSummary) => unknown
    ondownloadterm: (lesson: PastClassSummary) => unknown
    ondelete: (lesson: PastClassSummary) => unknown
  }
  /** One group's lessons whose results the host keeps, newest first. */
  let { group, client, sendCommand, ondownload, ondownloadterm, ondelete }: Props = $props()
  const { past: text, term: termText } = questionText
  const days = new Intl.DateTimeFormat(undefined, { dateStyle: 'medium' })
  const times = new Intl.DateTimeFormat(undefined, { dateStyle: 'medium', timeStyle: 'short' })
  const latest = $derived(group.lessons[0]!)
  const dates = $derived(days.formatRange(group.lessons.at(-1)!.startedAt, latest.startedAt))
  const title = $derived(group.isPresent ? text.presentGroup : text.earlierGroup(dates))
  /** The lesson whose deletion the teacher is asked to confirm. */
  let deleting = $state<string | null>(null)
  let isErasing = $state(false)
</script>

<div>
  <div class="top flow apart">
    <h4 class="muted">{title}</h4>
    <div class="links">
      {#if !group.isPresent}
        <button class="link" type="button" aria-label={termText.buttonOf(dates)} onclick={() => ondownloadterm(latest)}>
          {termText.button}
        </button>
      {/if}
      <button
        class="link"
        type="button"
        aria-label={rosterText.erase.fromGroupOf(title)}
        aria-expanded={isErasing}
        onclick={() => (isErasing = !isErasing)}
      >
        {rosterText.erase.fromGroup}
      </button>
    </div>
  </div>
  {#if isErasing}<EraseFromGroup lessonId={latest.id} {client} {sendCommand} />{/if}
  <ul>
    {#each group.lessons as lesson (lesson.id)}
      {const date = $derived(times.format(lesson.startedAt))}
      <li class="flow apart">
        <span>
          <strong>{date}</strong>
          <span class="small muted below">{text.size(lesson.students, lesson.questions, lesson.rounds)}</span>
        </span>
        <span class="actions">
          <button class="button" type="button" aria-label={text.downloadOf(date)} onclick={() => ondownload(lesson)}>
            {text.download}
          </button>
          <button
            class="button"
            type="button"
            aria-label={text.deleteOf(date)}
            aria-expanded={deleting === lesson.id}
            onclick={() => (deleting = lesson.id)}
          >
            {text.delete}
          </button>
        </span>
        {#if deleting === lesson.id}
          <Confirmation
            name={text.deleteOf(date)}
            labels={text}
            isDestructive
            onyes={() => ondelete(lesson)}
            onno={() => (deleting = null)}
          >
            <p>{text.sure}</p>
          </Confirmation>
        {/if}
      </li>
    {/each}
  </ul>
</div>

<style>
  .top {
    row-gap: 0;
    padding-inline: 3px;
  }
  h4 {
    margin: 0;
  }
  .links {
    display: flex;
    flex-wrap: wrap;
    column-gap: var(--gap-4);
  }
  .links button {
    min-height: var(--target);
  }
  li {
    padding: var(--gap-2) 3px;
    border-top: 1px solid var(--line);
  }
</style>
