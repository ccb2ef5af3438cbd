<script lang="ts">
  import type { FamilyRules } from '#shared/views/room'
  import { familyChoiceText } from '../i18n/ui/familyChoice.ts'
  import { familyText, modeName } from './familyText.ts'
  import { capitalise } from '../i18n/format.ts'

  /**
   * Lets the user select a consensus family and, if it has several variants (modes), one of them.
   * Each is described in plain words first, and named second. The caller supplies the choices.
   */
  let {
    families,
    rules,
    onchoose
  }: {
    families: readonly { name: string; modes: readonly string[] }[]
    rules: FamilyRules
    onchoose: (rules: FamilyRules) => void
  } = $props()
  const id = $props.id()

  const modes = $derived(families.find(each => each.name === rules.family)?.modes ?? [])
  const firstMode = (family: string) => families.find(each => each.name === family)?.modes[0] ?? ''

  /** Leaves out a summary that the family's own label already shows. */
  function modeLabel(mode: string): string {
    const each = { family: rules.family, mode }
    const { summary } = familyText(each)
    if (modes.length < 2) return familyChoiceText.onlyMode
    const isRepeated = summary === familyText({ ...each, mode: '' }).summary
    return isRepeated ? capitalise(modeName(each)) : `${summary} (${modeName(each)})`
  }
</script>

<div class="choice">
  <fieldset>
    <legend class="visually-hidden">{familyChoiceText.family}</legend>
    {#each families as { name: family } (family)}
      {const { summary, name } = $derived(familyText({ family, mode: '' }))}
      <label class="family">
        <input
          type="radio"
          name={id}
          value={family}
          checked={family === rules.family}
          onchange={() => onchoose({ family, mode: firstMode(family) })}
        />
        <span>
          {summary}
          <span class="small muted below">{name}</span>
        </span>
      </label>
    {/each}
  </fieldset>
  <div class="mode">
    <label class="small muted" for="{id}-mode">{familyChoiceText.mode}</label>
    <select
      id="{id}-mode"
      disabled={modes.length < 2}
      value={modes.includes(rules.mode) ? rules.mode : modes[0]}
      onchange={event => onchoose({ family: rules.family, mode: event.currentTarget.value })}
    >
      {#each modes as mode (mode)}
        <option value={mode}>{modeLabel(mode)}</option>
      {/each}
    </select>
  </div>
</div>

<style>
  .choice {
    display: flex;
    flex: 1 1 100%;
    flex-wrap: wrap;
    gap: var(--gap-2) var(--gap-4);
  }
  fieldset {
    display: grid;
    flex: 4 1 40rem;
    grid-template-columns: repeat(auto-fit, minmax(7.5rem, 1fr));
    gap: var(--gap-2);
  }
  .family {
    display: flex;
    align-items: center;
    gap: var(--gap-2);
    min-height: var(--target);
    padding: var(--gap-1) var(--gap-2);
    border: 1px solid var(--edge);
    border-radius: var(--radius-small);
    font-size: 0.875rem;
    font-weight: 600;
    line-height: 1.25;
  }
  .family:has(:checked) {
    border-color: var(--accent);
    background: var(--accent-soft);
  }
  .mode {
    display: flex;
    flex: 1 1 20rem;
    align-items: center;
    gap: var(--gap-2);
    min-width: 0;
  }
  /* A single mode is no choice. Its place stays empty, so that nothing around it moves. */
  .mode:has(:disabled) {
    visibility: hidden;
  }
</style>
