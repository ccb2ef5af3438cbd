<script lang="ts">
  import type { AllySuggestion } from '../../../bridge/alliances'
  import { allianceText } from '../../i18n/alliances'
  import { useApp } from '../../shell/appContext'
  import { groupAlliances, hasEnded } from './groupAlliances'
  import { isOverdue } from './overdue'
  import { DEFAULT_ALLIANCE_TERMS } from './defaultTerms'
  import AgentLabel from '../../ui/AgentLabel.svelte'
  import Disclosure from '../../ui/Disclosure.svelte'
  import DisclosureList from '../../ui/DisclosureList.svelte'
  import NodeNeeded from '../room/NodeNeeded.svelte'
  import AllianceList from './AllianceList.svelte'
  import ConflictList from './ConflictList.svelte'
  import DramaCard from './DramaCard.svelte'
  import FindCompanyCard from './FindCompanyCard.svelte'
  import { revealWhenLinked } from './links'
  import OtherAlliances from './OtherAlliances.svelte'
  import ProposeAllianceDialog from './ProposeAllianceDialog.svelte'
  import StandingsCard from './StandingsCard.svelte'
  import SuggestionCard from './SuggestionCard.svelte'
  import SuggestionReasons from './SuggestionReasons.svelte'
  import TrustCard from './TrustCard.svelte'
  import '../../ui/cards.css'

  /** The Allies screen, which leads with the offers to answer and the agents to ask, beside the standings. */
  const { session, router, announcer } = useApp()
  const text = allianceText
  /**
   * The maximum number of agents that a light node lists as possible allies. It is enough for a
   * school class.
   */
  const MAX_AGENTS_SHOWN = 32
  const social = $derived(session.node.social)
  $effect(() => session.tab.social.subscribe())
  let endedEarlier: ReadonlySet<string> | undefined
  const groups = $derived.by(() => {
    if (social === null) return null
    endedEarlier ??= new Set(social.alliances.filter(hasEnded).map(({ id }) => id))
    return groupAlliances(social.alliances, endedEarlier)
  })
  /** The user's offers that were still open at the last update, whose answers are announced. */
  let openOffers: string[] = []
  $effect(() => {
    const own = groups?.own ?? []
    const answered = own.find(({ id, status }) => status !== 'offered' && openOffers.includes(id))
    openOffers = own.flatMap(({ id, status }) => (status === 'offered' ? id : []))
    if (answered === undefined) return
    const names = answered.members.flatMap(({ publicKey, name }) =>
      publicKey === session.node.me?.publicKey ? [] : name
    )
    announcer.announceNow(text.answered(text.listed(names, 0), answered.status === 'active'))
  })
  const disputable = $derived(session.full ? (social?.disputable ?? []) : [])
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
{:else if social === null || groups === null}
  <p class="muted">{text.loading}</p>
{:else}
  {#if groups.toAnswer.length > 0}
    <section class="card stack wide offers" aria-labelledby="offers">
      <h2 id="offers">{text.lists.toAnswer(groups.toAnswer.length)}</h2>
      <AllianceList alliances={groups.toAnswer} {disputable} />
    </section>
  {/if}
  <div class="cards">
    <div class="column">
      <section class="card stack wide" aria-labelledby="suggestions">
        <h2 id="suggestions" tabindex="-1" {@attach revealWhenLinked(router, 'suggestions')}>
          {text.suggestions.heading}
        </h2>
        {#if !session.full}
          {#if others.length === 0}<FindCompanyCard reason={text.suggestions.noAgents} />{:else}
            <p class="flow">
              {#each others as { publicKey, name } (publicKey)}
                <button
                  class="button"
                  type="button"
                  onclick={() => (proposing = { publicKey, terms: DEFAULT_ALLIANCE_TERMS })}
                  ><AgentLabel {publicKey} {name} /></button
                >
              {/each}
            </p>
          {/if}
          <p class="muted small">{text.suggestions.light}</p>
        {:else}
          {#if session.node.me === null}<p class="muted">{text.suggestions.unregistered}</p>
          {:else if companyReason !== null}<FindCompanyCard reason={companyReason} />{/if}
          {#if social.suggestions.length > 0}
            <ul class="stack wide">
              {#each social.suggestions as suggestion, i (suggestion.publicKey)}<SuggestionCard
                  {suggestion}
                  isBest={i === 0 && groups.toAnswer.length === 0}
                  onchange={() => (proposing = suggestion)}
                />{/each}
            </ul>
          {/if}
        {/if}
      </section>
      <section class="card stack wide" aria-labelledby="own-alliances">
        <h2 id="own-alliances">{text.lists.own}</h2>
        {#if groups.own.length > 0}<AllianceList alliances={groups.own} {disputable} />
        {:else}<p class="muted">{text.lists.ownEmpty}</p>{/if}
      </section>
    </div>
    <div class="column">
      <StandingsCard standings={social.standings} />
      <DisclosureList>
        <OtherAlliances alliances={groups.others} {disputable} />
        {#if session.full}
          <ConflictList conflicts={social.conflicts} {disputable} />
          <TrustCard trust={social.trust} />
          <DramaCard drama={social.drama} />
          <SuggestionReasons suggestions={social.suggestions} />
        {/if}
        <Disclosure id="answers" title={text.rule.heading} summary={text.rule.summary}>
          {#each text.rule.paragraphs as paragraph (paragraph)}<p class="small">{paragraph}</p>{/each}
        </Disclosure>
      </DisclosureList>
    </div>
  </div>
{/if}
{#if proposing}<ProposeAllianceDialog suggestion={proposing} onclose={() => (proposing = null)} />{/if}

<style>
  h2:focus-visible {
    outline: none;
  }
  .offers {
    border-color: var(--accent);
  }
</style>
