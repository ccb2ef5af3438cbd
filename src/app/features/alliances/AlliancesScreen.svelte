<script lang="ts">
  import type { AllySuggestion } from '../../../bridge/alliances'
  import { allianceText } from '../../i18n/alliances'
  import { useApp } from '../../shell/appContext'
  import { isOverdue } from './overdue'
  import { DEFAULT_ALLIANCE_TERMS } from './defaultTerms'
  import AgentLabel from '../../ui/AgentLabel.svelte'
  import NodeNeeded from '../room/NodeNeeded.svelte'
  import AllianceLists from './AllianceLists.svelte'
  import ConflictList from './ConflictList.svelte'
  import DramaCard from './DramaCard.svelte'
  import FindCompanyCard from './FindCompanyCard.svelte'
  import InfluenceCard from './InfluenceCard.svelte'
  import ProposeAllianceDialog from './ProposeAllianceDialog.svelte'
  import SuggestionCard from './SuggestionCard.svelte'
  import TrustCard from './TrustCard.svelte'
  import '../../ui/cards.css'

  /** The Allies screen, which shows suggested allies, alliances, disputes, influence and trust. */
  const { session } = useApp()
  const text = allianceText
  /**
   * The maximum number of agents that a light node lists as possible allies. It is enough for a
   * school class.
   */
  const MAX_AGENTS_SHOWN = 32
  const social = $derived(session.node.social)
  $effect(() => session.tab.social.subscribe())
  /**
   * Whether an offer is waiting for this agent's signature. If so, the alliance list is shown
   * first.
   */
  const hasPendingOffer = $derived(
    social?.alliances.some(({ mine, status, signedByMe }) => mine && status === 'offered' && !signedByMe) ?? false
  )
  const height = $derived(session.node.status?.height ?? 0)
  /** Why the user needs more agents in the room, or null if there is still one to ask. */
  const companyReason = $derived.by(() => {
    const online = new Set(session.node.others.flatMap(agent => (agent.online ? agent.publicKey : [])))
    if (online.size === 0) return text.company.alone
    if (social === null || social.suggestions.some(({ publicKey }) => online.has(publicKey))) return null
    const isUnanswered = social.alliances.some(
      ({ status, signedByMe, offeredAt }) => status === 'offered' && signedByMe && isOverdue(offeredAt, height)
    )
    return isUnanswered ? text.company.unanswered : text.company.noneLeft
  })
  let proposing = $state.raw<Pick<AllySuggestion, 'publicKey' | 'terms'> | null>(null)
  /** A light node cannot calculate suggestions, so it lists the online agents instead. */
  const others = $derived(
    session.full ? [] : session.node.agents.filter(({ mine, online }) => !mine && online).slice(0, MAX_AGENTS_SHOWN)
  )
</script>

<div>
  <h1 tabindex="-1">{text.heading}</h1>
  <p class="muted">{text.lead}</p>
</div>
{#if !session.live}
  <NodeNeeded needsNode={text.needsNode} />
{:else if social === null}
  <p class="muted">{text.loading}</p>
{:else if !session.full}
  <AllianceLists alliances={social.alliances} disputable={[]} />
  <section class="card stack wide" aria-labelledby="ask">
    <h2 id="ask">{text.suggestions.ask}</h2>
    <p class="flow">
      {#each others as { publicKey, name } (publicKey)}
        <button class="button" type="button" onclick={() => (proposing = { publicKey, terms: DEFAULT_ALLIANCE_TERMS })}
          ><AgentLabel {publicKey} {name} /></button
        >
      {:else}<span class="muted">{text.suggestions.noAgents}</span>{/each}
    </p>
    <p class="muted small">{text.suggestions.light}</p>
  </section>
  {#if others.length === 0}<FindCompanyCard reason={text.company.alone} />{/if}
{:else}
  <div class="cards" style:--first="1.15fr">
    <div class="column">
      {#if hasPendingOffer}<AllianceLists alliances={social.alliances} disputable={social.disputable} />{/if}
      <section class="stack wide" aria-labelledby="suggestions">
        <h2 id="suggestions">{text.suggestions.heading}</h2>
        {#if session.node.me === null}<p class="card muted">{text.suggestions.unregistered}</p>
        {:else if companyReason !== null}<FindCompanyCard reason={companyReason} />{/if}
        {#if social.suggestions.length > 0}
          <ul>
            {#each social.suggestions as suggestion (suggestion.publicKey)}<SuggestionCard
                {suggestion}
                onchange={() => (proposing = suggestion)}
              />{/each}
          </ul>
          <p class="muted small">{text.suggestions.why}</p>
        {/if}
      </section>
      {#if !hasPendingOffer}<AllianceLists alliances={social.alliances} disputable={social.disputable} />{/if}
      <ConflictList conflicts={social.conflicts} disputable={social.disputable} />
    </div>
    <div class="column">
      <InfluenceCard influence={social.influence} />
      <TrustCard trust={social.trust} />
      <DramaCard drama={social.drama} />
    </div>
  </div>
{/if}
{#if proposing}<ProposeAllianceDialog suggestion={proposing} onclose={() => (proposing = null)} />{/if}

<style>
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(17rem, 100%), 1fr));
    gap: var(--gap-3);
  }
</style>
