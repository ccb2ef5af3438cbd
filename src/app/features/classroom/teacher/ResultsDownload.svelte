<script lang="ts">
  import { questionText as q } from '#app/i18n/classroom/questions'
  import { saveFile } from '#app/ui/saveFile'
  import type { ClassClient } from '../classClient.svelte'
  import { toCsv } from '#bridge/text/csv'
  import { resultsTable } from './resultsTable'

  /** Lets the teacher download every student's answers as a spreadsheet. */
  let { client }: { client: ClassClient } = $props()
  let problem = $state('')

  async function download() {
    const results = await client.fetchResults()
    problem = results === null ? q.download.failed : results.questions.length === 0 ? q.download.empty : ''
    if (results !== null && problem === '')
      saveFile(
        `quorumble-results-${client.board!.joinCode}.csv`,
        toCsv(resultsTable(results)),
        'text/csv;charset=utf-8'
      )
  }
</script>

<section class="card stack wide">
  <h2>{q.download.title}</h2>
  <p class="small muted">{q.download.more}</p>
  <p class="flow">
    <button class="button" type="button" onclick={download}>{q.download.button}</button>
    <span role="status">{problem}</span>
  </p>
</section>
