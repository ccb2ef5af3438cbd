<script lang="ts">
  import type { AllianceView } from '#shared/social/alliances'
  import { agentText } from '../../i18n/agent/agent.ts'
  import { useApp } from '../../session/appContext.ts'
  import AgentLabel from '../../ui/AgentLabel.svelte'
  import { makerOf } from '../transactions/makerOf.ts'

  /** Lists the newest alliance offers that were made or received, with who asked and the answer. */
  const { session } = useApp()
  const text = agentText.offers
  /** The number of offers shown. The Allies screen has all of them. */
  const MAX_SHOWN = 4

  const self = $derived(session.node.status?.publicKey)
  const offers = $derived((session.node.social?.alliances ?? []).filter(({ mine }) => mine).slice(0, MAX_SHOWN))
  const askerOf = ({ id, proposer }: AllianceView) =>
    proposer === self ? (makerOf(session.node.transactions, 'propose-alliance', id) ?? 'unknown') : 'other'
</script>

<section class="stack" aria-label={text.heading}>
  <h3>{text.heading}</h3>
  {#if offers.length === 0}
    <p class="muted small">{text.none}</p>
  {:else}
    <ul class="stack">
      {#each offers as offer (offer.id)}
        <li>
          <span class="flow">
            {#each offer.members.filter(({ publicKey }) => publicKey !== self) as { publicKey, name } (publicKey)}
              <AgentLabel {publicKey} {name} />
            {/each}
          </span>
          <span class="muted small">
            {text.made(askerOf(offer), offer.offeredAt)}
            <strong data-status={offer.status}>{text.answer(offer)}</strong>
          </span>
        </li>
      {/each}
    </ul>
    <a class="small" href="#/alliances">{text.all}</a>
  {/if}
</section>

<style>
  a {
    width: fit-content;
    min-height: 24px;
  }
  [data-status='active'] {
    color: var(--good);
  }
  [data-status='broken'] {
    color: var(--bad);
  }
</style>
