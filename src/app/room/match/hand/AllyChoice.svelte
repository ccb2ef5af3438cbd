<script lang="ts">
  import type { MatchLevel } from '#agent/script/tasteMap'
  import { handText } from '#app/i18n/agent/handPlay'
  import type { Candidate } from './courtship.ts'

  /** Chooses whom to ask with the next move. */
  let {
    candidates,
    names,
    level,
    disabled,
    wanted = $bindable()
  }: {
    candidates: readonly Candidate[]
    names: readonly string[]
    level: MatchLevel
    disabled: boolean
    wanted: number | null
  } = $props()
  const text = handText.ally
  const hasAlly = $derived(candidates.some(({ standing }) => standing === 'ally'))

  function labelOf({ entry, standing, lends }: Candidate): string {
    const name = names[entry]!
    if (standing === 'former') return text.former(name)
    // On level 2, an alliance lasts until another has been accepted.
    const action = text[standing === 'other' && hasAlly && level === 1 ? 'swap' : standing](name)
    return lends === null ? action : text.lending(action, lends)
  }
</script>

<select aria-label={text.label} bind:value={wanted} {disabled}>
  <option value={null}>{wanted === null && !hasAlly ? text.choose : text.none}</option>
  {#each candidates as candidate (candidate.entry)}
    <option value={candidate.entry} disabled={candidate.standing === 'former'}>{labelOf(candidate)}</option>
  {/each}
</select>
