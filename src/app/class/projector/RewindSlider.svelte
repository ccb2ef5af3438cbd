<script lang="ts">
  import type { ClassBoard } from '#shared/classroom/classroom'
  import { notUnicodeMessage } from '#shared/text/fileText'
  import { classText } from '#app/i18n/class/classroom'
  import { teacherText } from '#app/i18n/class/teacherScreen'
  import { saveFile } from '#app/ui/saveFile'
  import type { ClassHistory } from '../classHistory.svelte.ts'

  /**
   * A slider over the last minutes of the class. `at` is the selected time, or null for the
   * present.
   */
  let {
    classHistory,
    at,
    onseek,
    now,
    named,
    openable = false
  }: {
    classHistory: ClassHistory
    at: number | null
    onseek: (at: number | null) => void
    now: number
    /** The board whose names a saved file gets. */
    named?: ClassBoard
    openable?: boolean
  } = $props()
  const first = $derived(classHistory.frames[0]?.at ?? now)
  const last = $derived(classHistory.frames.at(-1)?.at ?? now)
  const STEP_MS = 1000
  /**
   * The slider stops only at whole steps, so its end is rounded up to include the latest snapshot
   * of the class.
   */
  const end = $derived(first + STEP_MS * Math.ceil((last - first) / STEP_MS))
  const { experiments } = $derived(classHistory)
  const shareOf = (ms: number) => `${(100 * ms) / Math.max(1, end - first)}%`
  let problem = $state<string | null>(null)

  async function openFile(event: Event & { currentTarget: HTMLInputElement }) {
    const file = event.currentTarget.files?.[0]
    event.currentTarget.value = ''
    if (file === undefined) return
    const outcome = await classHistory.open(file)
    problem = { opened: null, 'not-a-class': classText.notAClass, 'not-unicode': notUnicodeMessage(file.name) }[outcome]
    if (outcome === 'opened') onseek(classHistory.frames[0]!.at)
  }
</script>

<div class="wind">
  {#if classHistory.frames.length > 1}
    <div>
      <input
        type="range"
        aria-label={classText.rewind}
        aria-valuetext={classText.ago(last - (at ?? last))}
        min={first}
        max={end}
        step={STEP_MS}
        value={at ?? end}
        oninput={event =>
          onseek(event.currentTarget.valueAsNumber >= last - STEP_MS ? null : event.currentTarget.valueAsNumber)
        }
      />
      <div class="marks" aria-hidden="true">
        {#each experiments as { from, to }, i (from)}
          <span style:left={shareOf(from - first)} style:width={shareOf(to - from)}>{i + 1}</span>
        {/each}
      </div>
      <p class="small muted">
        <span>{classText.ago(last - first)}</span><span>{classText.ago(last - (at ?? last))}</span>
      </p>
    </div>
  {/if}
  <div class="actions">
    <!-- An experiment's last moment shows the most, such as all blocks of each half. -->
    {#each experiments as { name, from, to }, i (from)}
      <button class="button" type="button" onclick={() => onseek(to)}>
        {teacherText.replay.experiment(i + 1, classText.experiments[name].name)}
      </button>
    {/each}
    {#if classHistory.frames.length > 0}
      <button class="button" type="button" onclick={() => saveFile('quorumble-class.json', classHistory.toText(named))}>
        {classText.saveClass}
      </button>
    {/if}
    {#if openable}
      <label class="button">
        {classText.openFile}<input
          class="visually-hidden"
          type="file"
          accept=".json,application/json"
          onchange={openFile}
        />
      </label>
    {/if}
  </div>
  {#if problem !== null}<p class="error" role="alert">{problem}</p>{/if}
</div>

<style>
  .wind {
    display: grid;
    gap: var(--gap-2);
  }
  input[type='range'] {
    padding: 0;
    border: 0;
    background: none;
    accent-color: var(--accent);
  }
  .marks {
    position: relative;
    height: 1.6em;
    margin-inline: 8px;
    font-size: var(--step-small);
  }
  .marks span {
    position: absolute;
    min-width: 1ch;
    border-top: 4px solid var(--accent);
    font-weight: 650;
    text-align: center;
  }
  p {
    display: flex;
    justify-content: space-between;
  }
</style>
