<script lang="ts">
  import type { PastClassSummary } from '#shared/classroom/classroom'
  import { questionText as q } from '#app/i18n/class/questions'
  import { saveFile } from '#app/ui/saveFile'
  import type { ClassClient, SendCommand } from '../classClient.svelte'
  import { toCsv } from '#shared/text/csv'
  import PastClasses from './PastClasses.svelte'
  import { resultsTable } from './resultsTable'

  /** Lets the teacher download every student's answers as a spreadsheet, for this class and the earlier ones. */
  let { client, sendCommand }: { client: ClassClient; sendCommand: SendCommand } = $props()
  let problem = $state('')

  /** Swedish writes a local time as ISO 8601 does, so the files sort by date. */
  const stampOf = (at: number) => new Date(at).toLocaleString('sv').slice(0, 16).replace(' ', '-').replace(':', '')

  async function download(past?: PastClassSummary) {
    const results = await client.fetchResults(past?.id)
    problem =
      results === null ? q.download.failed : results.questions.length === 0 && !results.rounds ? q.download.empty : ''
    if (results !== null && problem === '')
      saveFile(
        `quorumble-results-${past ? stampOf(past.startedAt) : client.board!.joinCode}.csv`,
        toCsv(resultsTable(results)),
        'text/csv;charset=utf-8'
      )
  }
</script>

<section class="card stack wide">
  <h2>{q.download.title}</h2>
  <p class="small muted">{q.download.more}</p>
  <p class="flow">
    <button class="button" type="button" onclick={() => download()}>{q.download.button}</button>
    <span role="status">{problem}</span>
  </p>
  <PastClasses
    classes={client.past?.classes ?? []}
    ondownload={download}
    ondelete={({ id }) => sendCommand({ kind: 'delete', id })}
  />
</section>
