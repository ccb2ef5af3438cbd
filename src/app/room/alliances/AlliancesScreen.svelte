<script lang="ts">
  import { commonText } from '../../i18n/index.ts'
  import { allianceText as text } from '../../i18n/social/alliances.ts'
  import { backingText } from '../../i18n/social/backing.ts'
  import { useApp } from '../../session/appContext.ts'
  import DisclosureList from '../../ui/DisclosureList.svelte'
  import ChanceTable from '../backing/ChanceTable.svelte'
  import { hasBacking } from '../backing/hasBacking.ts'
  import OwnChance from '../backing/OwnChance.svelte'
  import { hasOpinions } from '../live/turnSummary.ts'
  import NodeNeeded from '../joining/NodeNeeded.svelte'
  import AllianceCard from './AllianceCard.svelte'
  import { candidatesOf, isOpen, nextAllyRows, type AllyRow } from './allyRows.ts'
  import ConflictList from './ConflictList.svelte'
  import { settleCrossedOffers, withoutCrossedOffers } from './crossedOffers.svelte.ts'
  import FindCompanyCard from './FindCompanyCard.svelte'
  import HoldBackVote from './HoldBackVote.svelte'
  import InfluenceChanges from './InfluenceChanges.svelte'
  import { revealWhenLinked } from './links.ts'
  import { suggestedOffer } from './offers.ts'
  import OtherAlliances from './OtherAlliances.svelte'
  import ProposeAllianceDialog from './ProposeAllianceDialog.svelte'
  import StandingsCard from './StandingsCard.svelte'
  import TrustCard from './TrustCard.svelte'
  import '../../ui/cards.css'

  /** The Allies screen: the user's alliances and the agents to ask, beside the one ranking that counts in this room. */
  const { session, router, announcer } = useApp()
  /** The most agents that are offered as allies. A room that is larger than a class has a search. */
  const MAX_CANDIDATES = 32

  const { social, me, status } = $derived(session.node)
  $effect(() => session.tab.social.subscribe())
  settleCrossedOffers(session)
  const isBacked = $derived(hasBacking(status))
  const online = $derived(session.node.others.filter(agent => agent.online))
  const isOnline = (publicKey: string): boolean => session.node.agentOf(publicKey)?.online === true
  const candidates = $derived(
    me === null && session.full ? [] : candidatesOf(social?.suggestions ?? [], online).slice(0, MAX_CANDIDATES)
  )
  const alliances = $derived(withoutCrossedOffers(social?.alliances ?? []))
  let isSearching = $state(false)
  let shownRows: AllyRow[] = []
  const rows = $derived.by(() =>
    social === null ? [] : (shownRows = nextAllyRows(shownRows, alliances, candidates, status?.publicKey, isOnline))
  )
  const isAnyoneLeft = $derived(rows.some(({ key, alliance }) => !isOpen(alliance) && isOnline(key)))
  const offerMs = $derived(
    suggestedOffer(session.node, candidates[0]?.publicKey ?? '').terms.durationBlocks *
      (status?.room.blockIntervalMs ?? 0)
  )
  /** A proposer stays listed after the user has cleared its box, so that the box does not vanish. */
  let shownHeldBack: string[] = []
  const heldBack = $derived.by(() => (shownHeldBack = [...new Set([...shownHeldBack, ...session.tab.agent.heldBack])]))

  /** The rows whose offers were still open at the last update, and whose answers are announced. */
  let openOffers: string[] = []
  $effect(() => {
    const answered = rows.find(
      ({ key, alliance }) => alliance?.status !== 'offered' && openOffers.includes(key)
    )?.alliance
    openOffers = rows.flatMap(({ key, alliance }) => (alliance?.status === 'offered' ? key : []))
    if (answered == null) return
    const names = answered.members.flatMap(({ publicKey, name }) => (publicKey === me?.publicKey ? [] : name))
    announcer.announceNow(text.answered(names, answered.status === 'active'), { isOnScreen: true })
  })
</script>

<h1 class="visually-hidden" tabindex="-1">{commonText.nav.tabs.allies}</h1>
{#if !session.live}
  <NodeNeeded needsNode={text.needsNode} />
{:else if social === null}
  <p class="muted">{text.loading}</p>
{:else}
  {#if isBacked}
    <div class="card chance"><OwnChance /></div>
  {/if}
  <div class="cards">
    <section class="card stack" aria-labelledby="allies">
      <h2 id="allies" tabindex="-1" {@attach revealWhenLinked(router, 'suggestions', 'reasons', 'answers')}>
        {text.heading}
      </h2>
      <p class="small muted">{isBacked ? backingText.allies.lead : text.lead(hasOpinions(status))}</p>
      <ul>
        {#each rows as { key, alliance, candidate } (key)}<AllianceCard {alliance} {candidate} />{/each}
      </ul>
      {#if session.node.others.length > MAX_CANDIDATES}
        <p>
          <button class="button" type="button" aria-haspopup="dialog" onclick={() => (isSearching = true)}>
            {text.findByName}
          </button>
        </p>
      {/if}
      {#each heldBack as publicKey (publicKey)}<HoldBackVote {publicKey} isExplained={false} />{/each}
      {#if session.full && me === null}
        <p class="muted">{text.unregistered}</p>
      {:else if isAnyoneLeft}
        <p class="small muted">{(isBacked ? backingText.allies : text).aboutOffers(offerMs)}</p>
      {:else}
        <FindCompanyCard reason={online.length === 0 ? text.company.alone : text.company.noneLeft} />
      {/if}
    </section>
    <div class="standings">
      {#if isBacked}<ChanceTable />{:else}<StandingsCard standings={social.standings} />{/if}
    </div>
    <DisclosureList>
      {#if social.standings !== null}<InfluenceChanges standings={social.standings} />{/if}
      <OtherAlliances
        alliances={alliances.filter(each => !rows.some(({ alliance }) => alliance === each))}
        drama={social.drama}
      />
      {#if session.full}
        <TrustCard trust={social.trust} />
        <ConflictList conflicts={social.conflicts} disputable={social.disputable} />
      {/if}
    </DisclosureList>
  </div>
  {#if isSearching}<ProposeAllianceDialog publicKey={null} onclose={() => (isSearching = false)} />{/if}
{/if}

<style>
  /* The chance arrives late, and its sentences change as people do. */
  .chance {
    align-content: center;
    min-height: 5rem;
  }
  @media (max-width: 599px) {
    .chance {
      min-height: 7.25rem;
    }
  }
  h2:focus-visible {
    outline: none;
  }
  @media (min-width: 960px) {
    .cards {
      grid-template-rows: auto 1fr;
    }
    .standings {
      grid-row: span 2;
    }
  }
</style>
