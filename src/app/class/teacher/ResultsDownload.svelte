<script lang="ts">
  import type { PastClassSummary } from '#shared/classroom/classroom'
  import { toCsv } from '#shared/text/csv'
  import type { CsvCell } from '#shared/text/csv'
  import { questionText } from '#app/i18n/class/questions'
  import { saveFile } from '#app/ui/saveFile'
  import type { ClassClient, SendCommand } from '../classClient.svelte.ts'
  import { dayOf, fileStampOf } from './localDates.ts'
  import { pastGroupsOf } from './pastGroups.ts'
  import PastLessons from './PastLessons.svelte'
  import { resultsTable } from './resultsTable.ts'
  import { termTable } from './termTable.ts'

  /** Lets the teacher download every student's answers as a spreadsheet, for one lesson or for a group's whole term. */
  let { client, sendCommand }: { client: ClassClient; sendCommand: SendCommand } = $props()
  let problem = $state('')
  let heading: HTMLElement
  const networkId = $derived(client.board!.networkId)
  const groups = $derived(pastGroupsOf(client.past?.classes ?? [], networkId))

  function save(name: string, table: CsvCell[][]) {
    problem = ''
    saveFile(`quorumble-${name}.csv`, toCsv(table), 'text/csv;charset=utf-8')
  }

  async function downloadLesson(past?: PastClassSummary) {
    const results = await client.fetchResults(past?.id)
    if (results === null) problem = questionText.download.failed
    else if (results.questions.length === 0 && !results.rounds) problem = questionText.download.empty
    else save(`results-${fileStampOf(past?.startedAt ?? Date.now())}`, resultsTable(results))
  }

  async function downloadTerm(past?: PastClassSummary) {
    const term = await client.fetchTerm(past?.id)
    if (term === null) problem = questionText.download.failed
    else if (term.lessons.length === 0) problem = questionText.download.empty
    else save(`term-${dayOf(term.lessons[0]!.startedAt)}-to-${dayOf(term.lessons.at(-1)!.startedAt)}`, termTable(term))
  }

  async function deleteLesson({ id }: PastClassSummary) {
    if (await sendCommand({ kind: 'delete', id })) heading.focus({ preventScroll: true })
  }
</script>

<section class="card stack wide" aria-label={questionText.download.title}>
  <h2>{questionText.download.title}</h2>
  <p class="small muted">{questionText.download.more}</p>
  <p class="flow">
    <button class="button" type="button" onclick={() => downloadLesson()}>{questionText.download.button}</button>
    <button class="button" type="button" onclick={() => downloadTerm()}>{questionText.term.button}</button>
    <span role="status">{problem}</span>
  </p>
  <h3 tabindex="-1" bind:this={heading}>{questionText.past.title}</h3>
  {#if groups.length === 0}
    <p class="small muted">{questionText.past.none}</p>
  {:else}
    <div class="groups stack">
      {#each groups as group (group.room)}
        <PastLessons
          {group}
          {client}
          {sendCommand}
          ondownload={downloadLesson}
          ondownloadterm={downloadTerm}
          ondelete={deleteLesson}
        />
      {/each}
    </div>
  {/if}
</section>

<style>
  .groups {
    max-height: 29rem;
    overflow-y: auto;
  }
</style>
