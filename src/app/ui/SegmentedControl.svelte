<script lang="ts" generics="Value extends string">
  /**
   * Selects one of a few options. It uses native radio buttons, so the arrow keys change the
   * selection and Tab leaves the group.
   */
  let {
    label,
    options,
    value = $bindable()
  }: { label: string; options: readonly (readonly [Value, string])[]; value: Value } = $props()
  const name = $props.id()
</script>

<fieldset>
  <legend class="visually-hidden">{label}</legend>
  {#each options as [option, text] (option)}
    <label class={{ chosen: value === option }}>
      <input class="visually-hidden" type="radio" {name} value={option} bind:group={value} />
      {text}
    </label>
  {/each}
</fieldset>

<style>
  fieldset {
    display: inline-flex;
    flex-wrap: wrap;
    max-width: 100%;
    border: 1px solid var(--edge);
    border-radius: calc(var(--target) / 2);
    background: var(--ground);
    overflow: hidden;
  }
  label {
    display: grid;
    place-items: center;
    min-width: var(--target);
    min-height: var(--target);
    padding: 0 var(--gap-3);
    font-size: var(--step-small);
    font-weight: 550;
    color: var(--muted);
  }
  @media (max-width: 479px) {
    label {
      padding-inline: var(--gap-2);
    }
  }
  @media (max-width: 359px) {
    label {
      padding-inline: var(--gap-1);
    }
  }
  label.chosen {
    background: var(--accent-soft);
    color: var(--text);
    box-shadow: inset 0 -3px 0 var(--accent);
  }
  label:has(:focus-visible) {
    outline-offset: -3px;
    border-radius: 99px;
  }
</style>
