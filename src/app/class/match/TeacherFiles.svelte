<script lang="ts">
  import type { EntryList } from '#shared/classroom/classMatch'
  import { MAX_ENTRANTS } from '#shared/contest/contest'
  import type { Entrant } from '#shared/contest/contest'
  import { groupByAgent } from '#shared/contest/contestEntrants'
  import { classMatchText } from '#app/i18n/class/classMatch'
  import { pickedFiles } from '#app/ui/pickedFiles'
  import { labelOf, readAgentFiles, refusalOf } from './agentFiles.ts'
  import { LOST } from './matchLine.ts'
  import type { MatchLine } from './matchLine.ts'

  /** Adds the teacher's files to the match, and names each one that it does not add. */
  let { line, entries }: { line: MatchLine; entries: EntryList['entries'] } = $props()
  const text = classMatchText.teacher
  let progress = $state('')
  let problems = $state<string[]>([])

  async function add(files: readonly File[]) {
    problems = []
    const names = groupByAgent(files.map(({ name }) => ({ path: name })))
    const count = names.size + entries.filter(({ student, name }) => student !== null || !names.has(name)).length
    if (count > MAX_ENTRANTS) return void problems.push(text.tooMany(count, MAX_ENTRANTS))
    const entrants = await readAgentFiles(files)
    let isLost = false
    const send = async (entrant: Entrant): Promise<string | null> => {
      if (isLost) return classMatchText.unreachable
      const sent = await line.send({
        kind: 'add',
        name: entrant.name,
        label: labelOf(entrant),
        program: entrant.program
      })
      isLost = !sent.ok && sent.code === LOST
      return sent.ok ? null : sent.detail
    }
    for (const [done, entrant] of entrants.entries()) {
      progress = text.adding(done, entrants.length)
      const refusal = refusalOf(entrant) ?? (await send(entrant))
      if (refusal !== null) problems.push(text.notAdded(entrant.name, refusal))
    }
    progress = ''
  }
</script>

<div class="flow">
  <label class="button">
    {text.add}<input
      class="visually-hidden"
      type="file"
      multiple
      disabled={progress !== ''}
      onchange={event => add(pickedFiles(event.currentTarget))}
    />
  </label>
  <span class="small muted" role="status">{progress || text.addMore}</span>
</div>
{#if problems.length > 0}
  <div role="alert">
    {#each problems as problem (problem)}<p class="error small">{problem}</p>{/each}
  </div>
{/if}
