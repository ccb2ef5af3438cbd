<script lang="ts">
  import type { AgentProgram } from '#agent/config/config'
  import type { PresetName } from '#agent/config/presets'
  import {
    contestProgress,
    DEFAULT_CONTEST,
    IDLE_ENTRANT,
    MAX_AGENT_FILE_BYTES,
    MAX_ENTRANTS,
    presetEntrant,
    replayCommand,
    type Entrant
  } from '#shared/contest/contest'
  import { describeProblem, readEntrants } from '#shared/contest/contestEntrants'
  import { contestTable, rankEntrants } from '#shared/contest/contestRanking'
  import { toCsv } from '#shared/text/csv'
  import { contestText as text } from '#app/i18n/agent/contest'
  import { useApp } from '#app/session/appContext'
  import Bar from '#app/ui/Bar.svelte'
  import CopyButton from '#app/ui/CopyButton.svelte'
  import { pickedFiles } from '#app/ui/pickedFiles'
  import { saveFile } from '#app/ui/saveFile'
  import { agentResults } from '../agentResults.svelte.ts'
  import ContestChart from './ContestChart.svelte'
  import ContestVerdict from './ContestVerdict.svelte'
  import { isSameProgram } from '../isSameProgram.ts'
  import { contestRun as run } from './contestRun.svelte.ts'

  /** Plays the draft, or a workshop's files, against the presets in simulated chaos rooms, and shows the ranking. */
  let {
    draft,
    isValid,
    presets,
    ongoto
  }: {
    draft: AgentProgram
    isValid: boolean
    presets: ReadonlyMap<PresetName, string>
    ongoto: (where: 'toml' | 'script', line: number | null) => void
  } = $props()
  const { session, announcer } = useApp()

  /** The choices for the number of rooms: a first impression, and two that narrow the noise. */
  const SEED_CHOICES = [DEFAULT_CONTEST.seeds, 20, 50]
  let seeds = $state(run.settings.seeds)
  let refusal = $state('')

  const isRunning = $derived(run.status === 'running')
  const standings = $derived(rankEntrants(run.results))
  const entrants = $derived(run.results.map(({ entrant }) => entrant))
  const own = $derived(entrants.find(({ kind }) => kind === 'own'))
  const playedSeeds = $derived(standings[0]?.scores.length ?? 0)
  const problems = $derived(
    run.results.flatMap(({ entrant, problem, scores }) => {
      const found = problem ?? scores.find(({ warning }) => warning !== null)?.warning ?? null
      return found === null ? [] : [{ entrant, problem: found, isRanked: problem === null }]
    })
  )
  const command = $derived(
    replayCommand(
      entrants.flatMap(({ files }) => Object.values(files ?? {})),
      { ...run.settings, seeds: playedSeeds },
      ['--family', 'chaos']
    )
  )

  async function start(all: readonly Entrant[]) {
    refusal = ''
    await run.start(session.backend.openSim(), all, { ...DEFAULT_CONTEST, seeds })
    if (run.status === 'done') announcer.announceNow(text.finished)
  }

  const rivals = () => [...[...presets].map(([name, toml]) => presetEntrant(name, toml)), IDLE_ENTRANT]

  /** The agent that the draft would replace in the room, or has replaced. */
  const earlier = $derived(
    [agentResults.current, agentResults.previous].find(each => each && !isSameProgram(each.program, draft))?.program
  )

  /** A draft that is an unchanged preset takes that preset's place. */
  function tryDraft() {
    const program = { toml: draft.toml, script: draft.script }
    const twin = rivals().find(rival => rival.kind === 'preset' && isSameProgram(rival.program, program))
    const files = twin ? {} : { toml: 'agent.toml', ...(program.script !== null && { script: 'agent.js' }) }
    const others = rivals().filter(({ name }) => name !== twin?.name)
    if (earlier && !others.some(rival => isSameProgram(rival.program, earlier)))
      others.push({ kind: 'file', name: text.earlier, program: $state.snapshot(earlier) })
    void start([{ kind: 'own', name: twin?.name ?? 'agent', program, files }, ...others])
  }

  async function rankFiles(files: readonly File[]) {
    if (files.length === 0) return
    const found = await readEntrants(
      files.map(file => ({ path: file.name, size: file.size, read: () => file.arrayBuffer() }))
    )
    if (found.length > MAX_ENTRANTS) refusal = text.tooMany(found.length, MAX_ENTRANTS)
    else await start([...found, ...rivals()])
  }

  const download = () => saveFile('quorumble-ranking.csv', toCsv(contestTable(run.results)), 'text/csv;charset=utf-8')
</script>

<section class="card stack wide" aria-label={text.heading}>
  <h2>{text.heading}</h2>
  <p class="muted small">{text.lead(DEFAULT_CONTEST.blocks)}</p>
  <div class="flow">
    <button
      class="button start"
      type="button"
      disabled={!isRunning && !isValid}
      onclick={() => (isRunning ? run.stop() : tryDraft())}
    >
      {isRunning ? text.stop : text.start}
    </button>
    <select aria-label={text.seedsLabel} bind:value={seeds} disabled={isRunning}>
      {#each SEED_CHOICES as choice (choice)}<option value={choice}>{text.rooms(choice)}</option>{/each}
    </select>
  </div>
  {#if !isValid && !isRunning}<p class="muted small">{text.invalid}</p>{/if}

  {#if isRunning}
    {const share = $derived(contestProgress(run.results, run.settings.seeds))}
    <Bar {share} role="progressbar" aria-label={text.progress} aria-valuenow={Math.round(100 * share)} />
    <p class="muted small">{text.running(playedSeeds, run.settings.seeds)} {text.continues}</p>
  {:else if run.failure !== null}
    <p class="error" role="alert">{text.failed(run.failure)}</p>
  {:else if run.status === 'stopped'}
    <p class="muted small" role="status">
      {text.stopped(playedSeeds, run.settings.seeds)}
      <button class="link" type="button" onclick={() => start(entrants)}>{text.resume}</button>
    </p>
  {/if}
  {#if own && !isSameProgram(own.program, draft)}<p class="muted small">{text.outdated}</p>{/if}

  {#each problems as { entrant, problem, isRanked } (`${entrant.kind}/${entrant.name}`)}
    {const { part, line } = $derived(problem)}
    <p class="caution small problem">
      <strong><bdi>{text.nameOf(entrant)}</bdi> {isRanked ? text.hadError : text.notRanked}</strong>
      {#if entrant.kind === 'own' && part !== null}
        {problem.message}
        <button class="link" type="button" onclick={() => ongoto(part, line)}>{text.goTo(part, line)}</button>
      {:else}
        {describeProblem(entrant, problem)}
      {/if}
    </p>
  {/each}

  {#if standings.length > 0}
    <ContestVerdict {standings} {earlier} />
    <ContestChart {standings} />
    {#if !isRunning}
      <div class="replay small">
        <p class="muted">{Object.keys(own?.files ?? {}).length > 0 ? text.replayDraft : text.replay}</p>
        <p class="command"><code>{command}</code><CopyButton text={command} what={text.command} /></p>
      </div>
      <p><button class="button" type="button" onclick={download}>{text.download}</button></p>
    {/if}
  {/if}

  <details class="small">
    <summary>{text.workshop}</summary>
    <div class="flow">
      <p class="muted">{text.filesNote(MAX_ENTRANTS, MAX_AGENT_FILE_BYTES / 1000)}</p>
      <label class="button">
        {text.rankFiles}<input
          class="visually-hidden"
          type="file"
          multiple
          onchange={event => rankFiles(pickedFiles(event.currentTarget))}
        />
      </label>
    </div>
  </details>
  {#if refusal !== ''}<p class="error" role="alert">{refusal}</p>{/if}
</section>

<style>
  .start {
    min-width: 9rem;
  }
  select {
    width: auto;
  }
  .problem,
  code {
    overflow-wrap: anywhere;
  }
  .command {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: center;
  }
</style>
