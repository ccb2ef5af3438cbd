<script lang="ts">
  import { untrack } from 'svelte'
  import { CONFIG_KEYS, configKeyPath, type ConfigKey, type Effect } from '#agent/config/schema'
  import { agentText } from '#app/i18n/agent/agent'
  import type { AgentEditor } from '../agentEditor.svelte.ts'
  import FormField from './FormField.svelte'

  /** Shows the configuration keys as form controls, grouped by the tables of the TOML file. */
  let { editor }: { editor: AgentEditor } = $props()
  const tables = [...new Set(CONFIG_KEYS.map(({ table }) => table))]
  /**
   * A change to a configuration key takes effect at a time that depends on the key. Returns the
   * most common such time among these keys, so that the form can state it once per group.
   */
  function mostCommonEffect(keys: readonly ConfigKey[]): Effect {
    const count = (effect: Effect) => keys.filter(key => key.effect === effect).length
    return keys.reduce(
      (groupEffect, { effect }) => (count(effect) > count(groupEffect) ? effect : groupEffect),
      keys[0]!.effect
    )
  }
  /**
   * The name is chosen when the user takes part, and no setting can change it afterwards. Relays are for
   * operators, so the form shows them only if the TOML has any, as a shared agent's may.
   */
  const hasRelays = untrack(() => editor.config.peers.length > 0)
  const isShown = ({ key }: ConfigKey) =>
    key !== 'name' && (key !== 'peers' || hasRelays || editor.config.peers.length > 0)
  const keysOf = (table: ConfigKey['table']) => CONFIG_KEYS.filter(key => key.table === table && isShown(key))
</script>

{#if !editor.isValid}<p class="notice" role="status">{agentText.editor.broken}</p>{/if}
{#each tables as table (table)}
  {const groupEffect = $derived(mostCommonEffect(keysOf(table)))}
  <fieldset disabled={!editor.isValid}>
    <legend>{agentText.group[table]} <span class="muted small">{agentText.effect[groupEffect]}</span></legend>
    {#each keysOf(table) as key (configKeyPath(key))}<FormField {editor} {key} {groupEffect} />{/each}
  </fieldset>
{/each}

<style>
  fieldset {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 17rem), 1fr));
    gap: var(--gap-4) var(--gap-5);
    margin: 0 0 var(--gap-5);
  }
  /*
   * Do not set `width: 100%`. WebKit would keep the old width when the window narrows, which makes
   * the page overflow.
   */
  legend {
    margin-bottom: var(--gap-3);
    font-size: var(--step-1);
    font-weight: 700;
  }
  legend .small {
    font-weight: 400;
  }
  .notice {
    margin-bottom: var(--gap-4);
    padding: var(--gap-2) var(--gap-3);
    border-radius: var(--radius-small);
    background: var(--warn-soft);
    color: var(--warn);
  }
</style>
