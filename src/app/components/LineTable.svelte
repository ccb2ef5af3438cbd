<script lang="ts">
  import type { Candidate, FamilyRules } from '../../bridge/views'
  import { t } from '../i18n'
  import { familyText } from '../logic/families'
  import { knownBeforehand } from '../logic/line'
  import Agent from './Agent.svelte'
  import Sideways from './Sideways.svelte'

  /** Lists the candidate proposers for one height, best rank first, with the outcome for each. */
  let { candidates, rules, winner, decided }: { candidates: readonly Candidate[]; rules: FamilyRules; winner: string | null; decided: boolean } = $props()

  /** A longer ranking is truncated, because only the top ranks decide the winner. */
  const PLACES_SHOWN = 100
  const line = $derived([...candidates].sort((a, b) => a.rank - b.rank).slice(0, PLACES_SHOWN))

  const words = $derived(familyText(rules, candidates))
  const ticketed = $derived(knownBeforehand(candidates))

  function outcome(candidate: Candidate): string {
    if (candidate.proposer === winner) return t.outcome.won
    if (candidate.disqualified) return t.outcome.disqualified
    if (candidate.hash !== null) return decided ? t.outcome.waiting : ''
    return decided ? t.outcome.missing : ''
  }
</script>

<Sideways label={t.inLine}>
  <table>
    <thead>
      <tr>
        <th scope="col">{t.now.column.place}</th><th scope="col">{t.now.column.node}</th>{#if ticketed}<th scope="col">{words.ticket}</th>{/if}<th scope="col"
          >{t.now.column.votes}</th
        ><th scope="col"><span class="visually-hidden">{t.now.column.state}</span></th>
      </tr>
    </thead>
    <tbody>
      {#each line as candidate, place (candidate.proposer)}
        <tr class={{ won: candidate.proposer === winner }}>
          <td>{place + 1}</td>
          <td><Agent publicKey={candidate.proposer} name={candidate.name} /></td>
          {#if ticketed}<td><code>{candidate.ticket}</code></td>{/if}
          <td>{candidate.votes}</td>
          <td class="small">{outcome(candidate)}</td>
        </tr>
      {:else}
        <tr><td class="muted" colspan="5">{words.emptyLine}</td></tr>
      {/each}
    </tbody>
  </table>
</Sideways>

<style>
  .won {
    background: var(--accent-soft);
  }
  .won .small {
    font-weight: 650;
  }
</style>
