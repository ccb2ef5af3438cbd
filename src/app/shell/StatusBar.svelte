<script lang="ts">
  import { commonText } from '../i18n/index.ts'
  import { useApp } from '../session/appContext.ts'
  import { showsSimulation } from '../session/navigation/sections.ts'
  import { scheduledChangeText } from '../ui/familyText.ts'
  import { openClass } from '../session/openClass.svelte.ts'
  import { thisRoom } from '../session/thisRoom.svelte.ts'
  import { isFinalising } from '../room/live/roomProgress.ts'
  import { describeTurn } from '../room/joining/committeeTurn.ts'
  import { INACTIVE_REASONS, isReturning, isVoting } from '../room/why/isVoting.ts'
  import WhyButton from '../room/why/WhyButton.svelte'

  /**
   * Says which kind of place the screen shows: a room, a testnet or a simulation. In a room and a
   * testnet, it adds the connection, the height and whether this node votes.
   */
  const { session, router } = useApp()
  const text = commonText.statusBar

  const { tab, settings } = session
  const status = $derived(session.live ? session.view.status : null)
  const peers = $derived(new Set(session.node.peers.flatMap(({ peerId, cut }) => (cut ? [] : [peerId]))).size)
  /** The chain's own name for its room is the same in all of a server's rooms. */
  const title = $derived(status?.networkId === tab.server?.networkId ? thisRoom.info?.title : null)
  const place = $derived(settings.isInTestnet ? 'testnet' : 'room')
</script>

<section class="status" aria-label={text.label}>
  {#if showsSimulation(router.route) || tab.phase === 'simulation'}
    <ul>
      <li class="place simulation">{text.simulation}</li>
      {#if tab.phase === 'live'}
        <li><a href="#/">{text.backTo[place]}</a></li>
      {:else if tab.phase === 'starting'}
        <li><a href="#/">{text.joining[place]}</a></li>
      {:else if router.route.screen === 'now'}
        <li class="wide">{text.notJoined}</li>
      {:else}
        <li><a href="#/">{text.join}</a></li>
      {/if}
    </ul>
  {:else if tab.isUnresponsive || tab.divergence === 'rules'}
    <ul>
      <li class="place">{tab.isUnresponsive ? text.unresponsive : text.outdated}</li>
    </ul>
  {:else if status}
    {const idle = $derived(
      status.reasonCode === 'penalised' ? 'excluded' : isReturning(status) ? 'returning' : 'votesNot'
    )}
    {const part = $derived(
      openClass.isRemoved ? 'removed' : status.role === 'light' ? 'checks' : isVoting(status) ? 'votes' : idle
    )}
    {const turn = $derived(
      part === 'votesNot' && !INACTIVE_REASONS.has(status.reasonCode) ? describeTurn(status) : null
    )}
    {const { name, scheduled } = $derived(status.room)}
    <ul class={{ brief: !scheduled }}>
      <li class={['place', peers > 0 && isFinalising(status) && 'up']}>
        {#if place === 'testnet'}
          <a href="#/testnet">{text.testnet(settings.isInChaosRoom)}</a>
        {:else}
          <a href="#/chain?open=room">{text.room(title ?? name)}</a>
        {/if}
      </li>
      <li class="wide">{text.peers(peers)}</li>
      <li>
        <span class="visually-hidden">{text.heightLabel}</span><span translate="no">{text.height(status.height)}</span>
      </li>
      <!-- A healthy chain is final up to its newest block or the one before. -->
      {#if status.height > status.finalHeight + 1}<li translate="no">{text.final(status.finalHeight)}</li>{/if}
      {#if scheduled}
        <li>
          <a href="#/chain?open=room">{scheduledChangeText(status.family, scheduled)}</a>
        </li>
      {/if}
    </ul>
    <p>
      <span class={part === 'votes' ? 'good' : part === 'excluded' || part === 'removed' ? 'warn' : undefined}>
        {turn?.label ?? text[part]}
      </span>
      <WhyButton about={{ about: 'me' }} />
    </p>
  {:else if tab.phase === 'failed' && tab.hasCrashed}
    <ul>
      <li class="place">{commonText.start.crashed}</li>
      {#if router.route.screen !== 'now'}
        <li><a href="#/">{text.whyStopped}</a></li>
      {/if}
    </ul>
  {:else}
    {const starting = $derived(tab.isRestarting && place === 'room' ? text.restarting : text.joining[place])}
    <ul>
      <li class="place">{tab.phase === 'failed' ? text.failed : starting}</li>
    </ul>
  {/if}
</section>

<style>
  .status {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: 0 var(--gap-4);
    min-width: 0;
    min-height: 28px;
    font-size: 0.875rem;
    line-height: 24px;
    font-variant-numeric: tabular-nums;
  }
  ul {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 var(--gap-2);
  }
  p {
    gap: var(--gap-1);
    height: 24px;
  }
  p,
  li,
  li a {
    display: flex;
    align-items: center;
  }
  li + li::before {
    content: '·';
    margin-inline-end: var(--gap-2);
    color: var(--muted);
  }
  .place,
  p {
    font-weight: 650;
  }
  .place::before {
    content: '';
    flex: none;
    width: 0.65em;
    height: 0.65em;
    margin-inline-end: 0.5em;
    border: 2px solid var(--warn);
    border-radius: 50%;
  }
  .place.up::before {
    border-color: var(--good);
    background: var(--good);
  }
  .place.simulation::before {
    border-color: var(--accent);
    background: var(--accent);
  }
  /* The link must be a touch target at least 24 px high. */
  li a {
    min-height: 24px;
  }
  .place a {
    display: block;
    max-width: min(18em, 48vw);
    color: inherit;
    white-space: nowrap;
    text-overflow: ellipsis;
    overflow: hidden;
  }
  .good {
    color: var(--good);
  }
  .warn {
    color: var(--warn);
  }
  /* The final height comes and goes. The room's name makes way for it, because a second line would move the page. */
  @media (max-width: 899px) {
    .status:has(.brief),
    .brief {
      flex: 1;
      flex-wrap: nowrap;
      column-gap: var(--gap-2);
      white-space: nowrap;
    }
    .brief .place {
      flex: 1 0 auto;
      width: 3rem;
      max-width: max-content;
    }
    .brief + p {
      min-width: 0;
    }
    .brief + p > span {
      overflow: hidden;
      text-overflow: ellipsis;
    }
  }
  @media (max-width: 719px) {
    .status {
      font-size: var(--step-small);
    }
    .wide {
      display: none;
    }
  }
</style>
