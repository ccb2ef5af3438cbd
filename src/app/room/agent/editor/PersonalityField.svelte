<script lang="ts">
  import type { ConfigKey } from '#agent/config/schema'
  import { capitalise } from '#agent/config/toml'
  import { PERSONALITY_TYPES, personalityOf, type Personality } from '#core/opinions/personalities'
  import { agentText } from '#app/i18n/agent/agent'
  import NumberInput from '#app/ui/NumberInput.svelte'
  import { SHARE } from '#app/ui/parseNumber'
  import type { AgentEditor } from '../agentEditor.svelte.ts'

  /**
   * Lets the user choose one of the nine personality types, the personality derived from the
   * agent's key, or custom weights.
   */
  let {
    editor,
    key,
    id,
    describedBy,
    onset,
    onerror
  }: {
    editor: AgentEditor
    key: ConfigKey
    id: string
    describedBy: string
    onset: (next: Personality | null) => void
    onerror: (message: string) => void
  } = $props()

  const CUSTOM = 'custom'
  const WEIGHTS = ['technical', 'social', 'meme', 'extra'] as const
  const value = $derived(key.get(editor.config) as Personality | null)
  /** Holds custom weights until they add up to 1 and can be written to the configuration. */
  let incomplete = $state.raw<Personality | null>(null)
  const customPersonality = $derived(incomplete ?? (value?.type === CUSTOM ? value : null))

  function choose(chosen: string) {
    incomplete = null
    if (chosen === CUSTOM) set({ ...(value ?? personalityOf('neutral')), type: CUSTOM })
    else
      set(
        PERSONALITY_TYPES.find(type => type === chosen) === undefined
          ? null
          : personalityOf(chosen as (typeof PERSONALITY_TYPES)[number])
      )
  }

  function set(next: Personality | null) {
    const sum = next === null ? 1000 : WEIGHTS.reduce((all, field) => all + next.weights[field], 0)
    incomplete = sum === 1000 ? null : next
    if (sum === 1000) return onset(next)
    editor.revertEdit(key)
    onerror(agentText.weightsSum(String(sum / 1000)))
  }

  function change(field: (typeof WEIGHTS)[number] | 'threshold' | 'chaos', permille: number | null) {
    if (permille === null) return editor.revertEdit(key)
    if (customPersonality === null) return
    set(
      field === 'threshold' || field === 'chaos'
        ? { ...customPersonality, [field]: permille }
        : { ...customPersonality, weights: { ...customPersonality.weights, [field]: permille } }
    )
  }
</script>

<select
  {id}
  value={customPersonality === null ? (value?.type ?? '') : CUSTOM}
  aria-describedby={describedBy}
  onchange={event => choose(event.currentTarget.value)}
>
  <option value="">{agentText.ofKey}</option>
  {#each PERSONALITY_TYPES as type (type)}<option value={type}>{capitalise(type)}</option>{/each}
  <option value={CUSTOM}>{agentText.custom}</option>
</select>
{#if customPersonality !== null}
  <div class="vector">
    {#each [...WEIGHTS, 'threshold' as const, 'chaos' as const] as field (field)}
      <label>
        <span class="small muted">{agentText.weights[field]}</span><NumberInput
          rule={SHARE}
          value={
            field === 'threshold' || field === 'chaos' ? customPersonality[field] : customPersonality.weights[field]
          }
          onvalue={permille => change(field, permille)}
        />
      </label>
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
