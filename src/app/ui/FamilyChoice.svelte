<script lang="ts">
  import type { FamilyRules, RoomRules } from '../../bridge/views/room'
  import { t } from '../i18n'
  import { familyName, modeName } from './familyText'
  import SegmentedControl from './SegmentedControl.svelte'

  /**
   * Lets the user select a consensus family and, if it has several variants (modes), one of them.
   * The caller supplies the choices.
   */
  let {
    families,
    rules,
    onchoose
  }: { families: RoomRules['families']; rules: FamilyRules; onchoose: (rules: FamilyRules) => void } = $props()
  const id = $props.id()

  const modes = $derived(families.find(each => each.name === rules.family)?.modes ?? [])
  const mode = $derived(modes.includes(rules.mode) ? rules.mode : modes[0])
  const firstMode = (family: string) => families.find(each => each.name === family)?.modes[0] ?? ''
</script>

<div class="choice">
  <SegmentedControl
    label={t.picker.family}
    options={families.map(({ name }) => [name, familyName(name)] as const)}
    bind:value={() => rules.family, family => onchoose({ family, mode: firstMode(family) })}
  />
  {#if modes.length > 1}
    <div class="mode">
      <label for="{id}-mode">{t.picker.mode}</label>
      <select
        id="{id}-mode"
        value={mode}
        onchange={event => onchoose({ family: rules.family, mode: event.currentTarget.value })}
      >
        {#each modes as each (each)}<option value={each}>{modeName({ family: rules.family, mode: each })}</option
          >{/each}
      </select>
    </div>
  {/if}
</div>

<style>
  /* Reserve the height while the choices are still loading. */
  .choice {
    display: flex;
    flex-wrap: wrap;
    gap: var(--gap-2) var(--gap-4);
    min-height: calc(var(--target) + 2px);
  }
  .mode {
    display: flex;
    align-items: center;
    gap: var(--gap-2);
  }
  label {
    color: var(--muted);
    font-size: var(--step-small);
    font-weight: 550;
  }
  select {
    width: auto;
  }
</style>
