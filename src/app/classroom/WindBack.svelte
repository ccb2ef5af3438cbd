<script lang="ts">
  import { classText as c } from '../i18n/classroom'
  import { saveFile } from '../saveFile'
  import type { Past } from './past.svelte'

  /**
   * A slider over the last minutes of the class. `at` is the selected time, or null for the
   * present.
   */
  let {
    past,
    at,
    onwind,
    now,
    openable = false
  }: { past: Past; at: number | null; onwind: (at: number | null) => void; now: number; openable?: boolean } = $props()
  const first = $derived(past.frames[0]?.at ?? now)
  const last = $derived(past.frames.at(-1)?.at ?? now)
  const STEP_MS = 1000
  /** The slider stops only at whole steps, so its end is rounded up to include the latest frame. */
  const end = $derived(first + STEP_MS * Math.ceil((last - first) / STEP_MS))
  let refused = $state(false)

  async function open(event: Event & { currentTarget: HTMLInputElement }) {
    const file = event.currentTarget.files?.[0]
    event.currentTarget.value = ''
    if (file === undefined) return
    refused = !(await past.open(file))
    if (!refused) onwind(past.frames[0]!.at)
  }
</script>

<div class="wind">
  {#if past.frames.length > 1}
    <div class="track">
      <input
        type="range"
        aria-label={c.windBack}
        aria-valuetext={c.ago(last - (at ?? last))}
        min={first}
        max={end}
        step={STEP_MS}
        value={at ?? end}
        oninput={event => onwind(event.currentTarget.valueAsNumber >= last - STEP_MS ? null : event.currentTarget.valueAsNumber)}
      />
      <div class="turns" aria-hidden="true">
        {#each past.turns as turn (turn)}<span style:left="{(100 * (turn - first)) / Math.max(1, last - first)}%"></span>{/each}
      </div>
      <p class="small muted"><span>{c.ago(last - first)}</span><span>{c.ago(last - (at ?? last))}</span></p>
    </div>
  {/if}
  <div class="actions">
    {#if past.frames.length > 0}<button class="button" type="button" onclick={() => saveFile('quorumble-class.json', past.text)}>{c.saveClass}</button>{/if}
    {#if openable}<label class="button">{c.openFile}<input class="visually-hidden" type="file" accept=".json,application/json" onchange={open} /></label>{/if}
  </div>
  {#if refused}<p class="error" role="alert">{c.notAClass}</p>{/if}
</div>

<style>
  .wind {
    display: grid;
    gap: var(--gap-2);
  }
  .track {
    position: relative;
  }
  input[type='range'] {
    padding: 0;
    border: 0;
    background: none;
    accent-color: var(--accent);
  }
  .turns {
    position: absolute;
    inset: 6px 10px auto;
    height: 32px;
    pointer-events: none;
  }
  .turns span {
    position: absolute;
    width: 3px;
    height: 100%;
    border-radius: 2px;
    background: var(--text);
    opacity: 0.55;
  }
  p {
    display: flex;
    justify-content: space-between;
  }
</style>
