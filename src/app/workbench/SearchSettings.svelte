<script lang="ts">
  import { untrack } from 'svelte'
  import { SvelteSet } from 'svelte/reactivity'
  import { BEYOND_MODEL, DEFAULT_RUNS, MODEL_ATTACKS, WORKBENCH_LIMITS } from '#shared/workbench/workbench'
  import type { Attack, CheckOptions, FaultModel } from '#shared/workbench/workbench'
  import { workbenchText as text } from '#app/i18n/lab/workbench'
  import Disclosure from '#app/ui/Disclosure.svelte'
  import NumberInput from '#app/ui/NumberInput.svelte'
  import { wholeNumber } from '#app/ui/parseNumber'

  /** The folded section in which the user chooses the runs, the seed and the attacks of a search. */
  let { model, firstSeed = 1 }: { model: FaultModel; firstSeed?: number | undefined } = $props()

  /** Seeds have 32 bits. */
  const MAX_SEED = 2 ** 32 - 1

  let runs = $state<number | null>(DEFAULT_RUNS)
  let seed = $state<number | null>(untrack(() => firstSeed))
  let open = $state(false)
  let form: HTMLFormElement
  const switchedOff = new SvelteSet(BEYOND_MODEL)
  const within = $derived(MODEL_ATTACKS[model].filter(attack => !switchedOff.has(attack)))
  const beyond = $derived(BEYOND_MODEL.filter(attack => !switchedOff.has(attack)))
  const offCount = $derived(MODEL_ATTACKS[model].length - within.length)

  /** @returns null if a field is invalid, which then gets the focus */
  export function chosenOptions(): CheckOptions | null {
    if (runs !== null && seed !== null)
      return offCount + beyond.length === 0 ? { runs, seed } : { runs, seed, attacks: [...within, ...beyond] }
    open = true
    requestAnimationFrame(() => form.reportValidity())
    return null
  }
</script>

{#snippet choices(legend: string, offered: readonly Attack[])}
  <fieldset>
    <legend class="muted small">{legend}</legend>
    {#each offered as attack (attack)}
      <label class="check">
        <input
          type="checkbox"
          checked={!switchedOff.has(attack)}
          onchange={() => switchedOff.delete(attack) || switchedOff.add(attack)}
        />
        {text.attacks[attack].option}
      </label>
    {/each}
  </fieldset>
{/snippet}

<Disclosure
  id="search"
  title={text.settings}
  summary={
    runs === null || seed === null ? text.invalidSettings : text.settingsSummary(runs, seed, offCount, beyond.length)
  }
  needsAttention={runs === null || seed === null}
  bind:open
>
  <form class="stack wide" bind:this={form} onsubmit={event => event.preventDefault()}>
    <div class="numbers">
      <label>
        {text.runs}
        <NumberInput rule={wholeNumber(1, WORKBENCH_LIMITS.runs)} value={runs} onvalue={value => (runs = value)} />
      </label>
      <label>
        {text.seed}
        <NumberInput rule={wholeNumber(0, MAX_SEED)} value={seed} onvalue={value => (seed = value)} />
      </label>
    </div>
    <p class="muted small">{text.seedNote}</p>
    {@render choices(text.attacksLegend, MODEL_ATTACKS[model])}
    {@render choices(text.beyondLegend, BEYOND_MODEL)}
  </form>
</Disclosure>

<style>
  .numbers {
    display: grid;
    grid-template-columns: 1fr 1fr;
    gap: var(--gap-3);
  }
</style>
