<script lang="ts">
  import type { LabAction, LabMessageId } from '#shared/lab/lab'
  import NumberInput from '../ui/NumberInput.svelte'
  import { labText } from '../i18n/lab/lab.ts'
  import type { Lab } from './labState.svelte.ts'

  /**
   * Lists the faults in a run of either protocol and lets the user retime or remove them. `sentAt`
   * returns null for a message that the run does not contain.
   */
  let {
    lab,
    nameOf,
    sentAt,
    hidden = []
  }: {
    lab: Pick<Lab, 'script' | 'goTo' | 'setFaults'>
    nameOf: (node: number) => string
    sentAt: (message: LabMessageId) => number | null
    hidden?: readonly LabAction[]
  } = $props()

  const acts = $derived(
    lab.script.acts.flatMap((act, i) =>
      hidden.includes(act)
        ? []
        : [{ i, act, at: 'message' in act ? sentAt(act.message) : act.at, text: labText.act(act, nameOf) }]
    )
  )

  /**
   * The input format for virtual time: seconds with three decimals, up to the lab's limit of one
   * hour.
   */
  const SECONDS = { places: 3, min: 0n, max: 3_600_000n }
  /** The index of the fault whose timing form is open. */
  let editedIndex = $state<number | null>(null)
  /**
   * Times typed but not yet applied. They apply when the field loses focus, because every change
   * reruns the simulation.
   */
  let pendingTimes: { at?: number | null; until?: number | null; ms?: number | null } = {}
  function applyTimes(i: number) {
    const times = Object.fromEntries(
      Object.entries(pendingTimes).filter(([name, time]) => time !== null || name === 'until')
    )
    pendingTimes = {}
    void lab.setFaults(lab.script.acts.map((act, other) => (other === i ? ({ ...act, ...times } as LabAction) : act)))
  }
</script>

<ol aria-label={labText.acts}>
  {#each acts as { i, act, at, text } (i)}
    <li>
      <button
        type="button"
        class="go"
        title={labText.goToAct}
        aria-expanded={editedIndex === i}
        onclick={() => {
          if (at !== null) lab.goTo(at)
          editedIndex = editedIndex === i ? null : i
        }}
      >
        {#if at !== null}<small>{labText.time(at)}</small>{/if}
        {text}
      </button>
      <button
        type="button"
        onclick={() => lab.setFaults(lab.script.acts.filter((_, other) => other !== i))}
        aria-label={labText.removeAct(text)}
      >
        ✕
      </button>
      {#if editedIndex === i && (!('message' in act) || act.do === 'late')}
        <div class="times" role="group" onchange={() => applyTimes(i)} aria-label={labText.edit.change(text)}>
          {#if 'ms' in act}
            <label>
              {labText.edit.late}
              <NumberInput rule={SECONDS} value={act.ms} onvalue={ms => (pendingTimes.ms = ms)} />
              {labText.edit.unit}
            </label>
          {/if}
          {#if 'at' in act}
            <label>
              {labText.edit.from}
              <NumberInput rule={SECONDS} value={act.at} onvalue={from => (pendingTimes.at = from)} />
              {labText.edit.unit}
            </label>
          {/if}
          {#if 'until' in act}
            <label>
              {labText.edit.until}
              <NumberInput
                rule={SECONDS}
                optional
                value={act.until}
                placeholder={labText.edit.open}
                onvalue={until => (pendingTimes.until = until)}
              />
              {labText.edit.unit}
            </label>
          {/if}
        </div>
      {/if}
    </li>
  {/each}
</ol>

<style>
  ol {
    display: flex;
    flex-wrap: wrap;
    gap: var(--gap-2);
  }
  .times {
    display: flex;
    flex-wrap: wrap;
    gap: var(--gap-2);
    padding: 0 var(--gap-3) var(--gap-2);
  }
  .times label {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--gap-1);
  }
  .times :global(input) {
    width: 6.5rem;
  }
  li {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    max-width: 100%;
    border-radius: 22px;
    background: var(--warn-soft);
    font-size: var(--step-small);
    font-weight: 700;
  }
  button {
    min-width: var(--target);
    min-height: var(--target);
    padding: 0;
    border: 0;
    border-radius: 22px;
    background: none;
  }
  .go {
    padding-inline-start: var(--gap-4);
    text-align: start;
    overflow-wrap: anywhere;
  }
  small {
    color: var(--warn);
    font-size: inherit;
    font-variant-numeric: tabular-nums;
  }
</style>
