<script lang="ts">
  import { MAX_TESTNET_WORKERS, type TestnetChoice } from '#shared/testnet'
  import { commonText } from '../i18n/index.ts'
  import { testnetText } from '../i18n/node/testnet.ts'
  import { keptFields } from '../session/drafts/keptFields.svelte.ts'
  import ConflictRuleChoice from '../ui/ConflictRuleChoice.svelte'
  import FamilyChoice from '../ui/FamilyChoice.svelte'
  import { familyText } from '../ui/familyText.ts'
  import { DEFAULT_TESTNET } from './testnetPlan.ts'

  /**
   * Lets the user choose the rules, the size and the company of a new testnet, and start it. The first form that a
   * user sees leaves out what means nothing yet: the families' names, and how disputes are decided.
   */
  let { isFirst = false, onstart }: { isFirst?: boolean; onstart: (choice: TestnetChoice) => void } = $props()
  const text = testnetText.create

  const FAMILIES = Object.entries(commonText.families).map(([name, { modes = {} }]) => ({
    name,
    modes: Object.keys(modes)
  }))
  const SIZES = Array.from({ length: MAX_TESTNET_WORKERS }, (_, index) => index + 2)
  const fields = keptFields('testnet', { ...DEFAULT_TESTNET, hasBots: false })
  const { rules, size, hasBots, conflicts } = $derived(fields)
  const isJudged = $derived(rules.family === 'chaos')
  /** A quorum is more than two thirds of the votes. */
  const needed = $derived(Math.floor((2 * size) / 3) + 1)

  function start(event: SubmitEvent) {
    event.preventDefault()
    onstart({ size, rules: $state.snapshot(rules), hasBots, conflicts })
  }
</script>

<form class="stack" onsubmit={start}>
  <div class="stack">
    <h3>{text.rules}</h3>
    <FamilyChoice families={FAMILIES} {rules} onchoose={chosen => (fields.rules = chosen)} />
    <p class="muted small">{testnetText.proposers(familyText(rules).rule, isJudged)}</p>
  </div>
  <div class="flow">
    <label class="flow">
      <strong>{text.size}</strong>
      <select bind:value={fields.size}>
        {#each SIZES as each (each)}<option value={each}>{each}</option>{/each}
      </select>
    </label>
    <p class="tolerance muted small">{text.tolerance(size, needed)}</p>
  </div>
  {#if !isFirst}<ConflictRuleChoice bind:rule={fields.conflicts} />{/if}
  <label class="check">
    <input type="checkbox" bind:checked={fields.hasBots} />
    <span>{text.bots} <span class="muted small below">{text.botsNote(isJudged)}</span></span>
  </label>
  <p><button class="button primary" type="submit">{text.start(size)}</button></p>
</form>

<style>
  .tolerance {
    flex: 1 1 7rem;
    line-height: 1.25;
  }
  select {
    width: auto;
  }
</style>
