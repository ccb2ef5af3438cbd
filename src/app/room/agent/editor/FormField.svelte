<script lang="ts">
  import { configKeyPath, type ConfigKey, type Effect } from '#agent/config/schema'
  import { capitalise } from '#agent/config/toml'
  import { agentText } from '#app/i18n/agent/agent'
  import type { AgentEditor } from '../agentEditor.svelte.ts'
  import NumberInput from '#app/ui/NumberInput.svelte'
  import { SHARE, type NumberRule } from '#app/ui/parseNumber'
  import { VERBATIM } from '#app/ui/verbatim'
  import PersonalityField from './PersonalityField.svelte'

  /**
   * The form control for one configuration key. It shows when a change takes effect if that differs
   * from `groupEffect`. Invalid input stays in the control with an error message and is not written
   * to the configuration.
   */
  let { editor, key, groupEffect }: { editor: AgentEditor; key: ConfigKey; groupEffect: Effect } = $props()
  const id = $props.id()

  const { kind } = $derived(key)
  const value = $derived(key.get(editor.config))
  let error = $state('')
  /** The text that the user typed if it was rejected, or null to show the configured value. */
  let rejectedInput = $state<string | null>(null)
  const describedBy = $derived(`${id}-doc${error === '' ? '' : ` ${id}-error`}`)

  function set(next: unknown, typed: string | null = null) {
    error = editor.set(key, next) ?? ''
    rejectedInput = error === '' ? null : typed
  }

  function toggle(option: string, on: boolean) {
    const chosen = value as string[]
    set(on ? [...chosen, option] : chosen.filter(other => other !== option))
  }
</script>

{#snippet number(rule: NumberRule)}
  <NumberInput
    id="{id}-input"
    class="number"
    {rule}
    value={value as number}
    aria-describedby={describedBy}
    onvalue={typed => (typed === null ? editor.revertEdit(key) : set(typed))}
  />
{/snippet}

<div class="field" data-setting={configKeyPath(key)} onfocusin={() => editor.beginEdit()}>
  <div class="head">
    {#if kind.type === 'choices'}
      <span id="{id}-label" class="name">{agentText.field[configKeyPath(key)]}</span>
    {:else}
      <label class="name" for="{id}-input">{agentText.field[configKeyPath(key)]}</label>
    {/if}
    {#if key.effect !== groupEffect}<span class="muted small">{agentText.effect[key.effect]}</span>{/if}
  </div>

  {#if kind.type === 'toggle'}
    <div class="check">
      <input
        id="{id}-input"
        type="checkbox"
        checked={value as boolean}
        aria-describedby={describedBy}
        onchange={event => set(event.currentTarget.checked)}
      />
      <span class="muted" aria-hidden="true">{agentText.toggle[value === true ? 'on' : 'off']}</span>
    </div>
  {:else if kind.type === 'milli' && kind.unit === ''}
    <div class="check">
      <input
        type="range"
        min={kind.min}
        max={kind.max}
        step="10"
        value={value as number}
        aria-label={agentText.field[configKeyPath(key)]}
        oninput={event => set(Number(event.currentTarget.value))}
      />
      {@render number(SHARE)}
    </div>
  {:else if kind.type === 'milli' || kind.type === 'integer'}
    <div class="check">
      {@render number({
        places: kind.type === 'milli' ? SHARE.places : 0,
        min: BigInt(kind.min),
        max: BigInt(kind.max)
      })}
      <span class="muted">{agentText.unit[kind.unit]}</span>
    </div>
  {:else if kind.type === 'choice'}
    <select
      id="{id}-input"
      value={value as string}
      aria-describedby={describedBy}
      onchange={event => set(event.currentTarget.value)}
    >
      {#each kind.options as option (option)}<option value={option}>{capitalise(option)}</option>{/each}
    </select>
  {:else if kind.type === 'choices'}
    <div class="actions" role="group" aria-labelledby="{id}-label" aria-describedby={describedBy}>
      {#each kind.options as option (option)}
        {const on = $derived((value as string[]).includes(option))}
        <label class={{ chip: true, on }}>
          <input
            class="visually-hidden"
            type="checkbox"
            checked={on}
            onchange={event => toggle(option, event.currentTarget.checked)}
          />{capitalise(option)}
        </label>
      {/each}
    </div>
  {:else if kind.type === 'addresses'}
    <textarea
      id="{id}-input"
      class="mono small"
      rows="2"
      value={rejectedInput ?? (value as string[]).join('\n')}
      placeholder={agentText.onePerLine}
      {...VERBATIM}
      aria-describedby={describedBy}
      onchange={({ currentTarget: { value: text } }) =>
        set(
          text
            .split('\n')
            .map(line => line.trim())
            .filter(line => line !== ''),
          text
        )
      }
    ></textarea>
  {:else if kind.type === 'personality'}
    <PersonalityField {editor} {key} id="{id}-input" {describedBy} onset={set} onerror={message => (error = message)} />
  {/if}
  <p id="{id}-doc" class="muted small">{key.doc}</p>
  {#if error !== ''}<p id="{id}-error" class="error small" role="alert">{error}</p>{/if}
</div>

<style>
  .field {
    display: grid;
    gap: var(--gap-1);
    align-content: start;
    min-width: 0;
  }
  .head {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    justify-content: space-between;
    gap: 0 var(--gap-3);
  }
  .name {
    font-weight: 600;
  }
  .check {
    flex-wrap: wrap;
  }
  /* Place the error message after the field's unit label. */
  .check :global(.error) {
    order: 1;
  }
  .field :global(.number) {
    flex: none;
    width: 8rem;
    font-variant-numeric: tabular-nums;
  }
  input[type='range'] {
    flex: 1;
    min-width: 0;
    padding: 0;
    accent-color: var(--accent);
  }
  .chip {
    display: inline-grid;
    place-items: center;
    min-height: 36px;
    padding: 0 var(--gap-3);
    border: 1px solid var(--edge);
    border-radius: 99px;
    font-size: var(--step-small);
  }
  .chip.on {
    border-color: var(--accent);
    background: var(--accent-soft);
    font-weight: 650;
  }
</style>
