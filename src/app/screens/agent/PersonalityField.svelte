<script lang="ts">
  import type { ConfigKey } from '../../../agent/config/schema'
  import { capital } from '../../../agent/config/toml'
  import { PERSONALITY_TYPES, personalityOf, type Personality } from '../../../core/taste/personalities'
  import { agentText } from '../../i18n/agent'
  import NumberInput from '../../components/NumberInput.svelte'
  import { SHARE } from '../../logic/typedNumber'
  import type { Workbench } from '../../state/workbench.svelte'

  /**
   * Lets the user choose one of the nine personality types, the personality derived from the
   * agent's key, or custom weights.
   */
  let {
    work,
    key,
    id,
    described,
    onset,
    onerror
  }: {
    work: Workbench
    key: ConfigKey
    id: string
    described: string
    onset: (next: Personality | null) => void
    onerror: (message: string) => void
  } = $props()

  const CUSTOM = 'custom'
  const WEIGHTS = ['technical', 'social', 'meme', 'extra'] as const
  const value = $derived(key.get(work.config) as Personality | null)
  /** Holds custom weights until they add up to 1 and can be written to the configuration. */
  let unfinished = $state.raw<Personality | null>(null)
  const vector = $derived(unfinished ?? (value?.type === CUSTOM ? value : null))

  function choose(chosen: string) {
    unfinished = null
    if (chosen === CUSTOM) set({ ...(value ?? personalityOf('neutral')), type: CUSTOM })
    else set(PERSONALITY_TYPES.find(type => type === chosen) === undefined ? null : personalityOf(chosen as (typeof PERSONALITY_TYPES)[number]))
  }

  function set(next: Personality | null) {
    const sum = next === null ? 1000 : WEIGHTS.reduce((all, side) => all + next.weights[side], 0)
    unfinished = sum === 1000 ? null : next
    if (sum === 1000) return onset(next)
    work.takeBack(key)
    onerror(agentText.weightsSum(String(sum / 1000)))
  }

  function change(side: (typeof WEIGHTS)[number] | 'threshold' | 'chaos', milli: number | null) {
    if (milli === null) return work.takeBack(key)
    if (vector === null) return
    set(side === 'threshold' || side === 'chaos' ? { ...vector, [side]: milli } : { ...vector, weights: { ...vector.weights, [side]: milli } })
  }
</script>

<select {id} value={vector === null ? (value?.type ?? '') : CUSTOM} aria-describedby={described} onchange={event => choose(event.currentTarget.value)}>
  <option value="">{agentText.ofKey}</option>
  {#each PERSONALITY_TYPES as type (type)}<option value={type}>{capital(type)}</option>{/each}
  <option value={CUSTOM}>{agentText.custom}</option>
</select>
{#if vector !== null}
  <div class="vector">
    {#each [...WEIGHTS, 'threshold' as const, 'chaos' as const] as side (side)}
      <label
        ><span class="small muted">{agentText.weights[side]}</span><NumberInput
          rule={SHARE}
          value={side === 'threshold' || side === 'chaos' ? vector[side] : vector.weights[side]}
          onvalue={milli => change(side, milli)}
        /></label
      >
    {/each}
  </div>
{/if}

<style>
  .vector {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(5.5rem, 1fr));
    gap: var(--gap-2);
  }
  label {
    display: grid;
    align-content: start;
  }
</style>
