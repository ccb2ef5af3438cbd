<script lang="ts">
  import { CONFLICT_RULES, type ConflictRule } from '#shared/views/room'
  import { conflictRuleText as text } from '../i18n/social/conflictRule.ts'

  /** Lets the founder of a room or testnet choose how its disputes are decided. */
  let { rule = $bindable() }: { rule: ConflictRule } = $props()
  const id = $props.id()
</script>

<div class="flow">
  <label for={id}><strong>{text.label}</strong></label>
  <select {id} aria-describedby="{id}-note" bind:value={rule}>
    {#each CONFLICT_RULES as each (each)}<option value={each}>{text.names[each]}</option>{/each}
  </select>
  <p class="notes muted small" id="{id}-note">
    {#each CONFLICT_RULES as each (each)}<span class={{ other: each !== rule }}>{text.notes[each]}</span>{/each}
  </p>
</div>

<style>
  select {
    width: auto;
  }
  /* All notes share one cell, so that a choice moves nothing. */
  .notes {
    display: grid;
    line-height: 1.25;
  }
  span {
    grid-area: 1 / 1;
  }
  .other {
    visibility: hidden;
  }
</style>
