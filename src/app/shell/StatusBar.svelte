<script lang="ts">
  import { t } from '../i18n'
  import { useApp } from './appContext'
  import { familyName } from '../ui/familyText'
  import { showsOtherChain } from '../features/live/feedEvents'
  import { isVoting } from '../features/why/isVoting'
  import WhyButton from '../features/why/WhyButton.svelte'

  /**
   * The status bar on every screen. It shows the connection, the height, the final height and
   * whether this node votes.
   */
  const { session, router } = useApp()

  const status = $derived(session.view.status)
  const peers = $derived(new Set(session.node.peers.flatMap(({ peerId, cut }) => (cut ? [] : [peerId]))).size)
  const scheduled = $derived(session.live ? status?.room.scheduled : null)
</script>

<section
  class={['status', session.tab.phase === 'simulation' && ['practice', router.route.screen === 'lab' && 'aside']]}
  aria-label={t.statusBar.label}
>
  <ul>
    {#if session.tab.phase === 'live' && status}
      <li class={['link', peers > 0 && 'up']}>
        {#if showsOtherChain(router.route.screen)}{t.inRealRoom}{/if}
        {t.statusBar.peers(peers)}
      </li>
    {:else if session.tab.phase === 'starting'}
      <li class="link">{t.statusBar.joining}</li>
    {:else if session.tab.phase === 'failed'}
      <li class="link">{t.statusBar.failed}</li>
    {:else}
      <li class={['link', session.sim.nodes.length > 0 && 'sim']}>
        {session.sim.nodes.length > 0 ? t.statusBar.simulation(session.sim.nodes.length) : t.statusBar.notRunning}
      </li>
    {/if}
    {#if status && (session.tab.phase === 'live' || session.tab.phase === 'simulation')}
      <li>
        <span class="visually-hidden">{t.statusBar.heightLabel} </span><span translate="no"
          >{t.statusBar.height(status.height)}</span
        >
      </li>
      <li class="narrow" translate="no">{t.statusBar.final(status.finalHeight)}</li>
      {#if session.tab.phase === 'live'}<li class={scheduled ? undefined : 'wide'}>
          <a href="#/node?open=room"
            >{scheduled ? t.statusBar.change(familyName(scheduled.family), scheduled.fromHeight) : t.statusBar.rules}</a
          >
        </li>{/if}
    {/if}
  </ul>
  {#if session.live && status}
    {@const idle = status.reasonCode === 'penalised' ? 'excluded' : 'votesNot'}
    {@const part = status.role === 'light' ? 'checks' : isVoting(status) ? 'votes' : idle}
    <p>
      <span class={part === idle ? 'warn' : 'good'}>{t.statusBar[part]}</span>
      <WhyButton about={{ about: 'me' }} />
    </p>
  {/if}
</section>

<style>
  .status {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: 0 var(--gap-4);
    max-width: var(--page);
    margin-inline: auto;
    padding-inline: var(--gap-4);
    font-size: var(--step-small);
    font-variant-numeric: tabular-nums;
  }
  /*
   * The status bar is hidden in the lab. Users would mistake its numbers for those of the lab's own
   * simulation.
   */
  .aside {
    visibility: hidden;
  }
  ul {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 var(--gap-3);
  }
  li + li::before {
    content: '·';
    margin-inline-end: var(--gap-3);
    color: var(--muted);
  }
  .link::before {
    content: '';
    display: inline-block;
    width: 0.6em;
    height: 0.6em;
    margin-inline-end: 0.5em;
    border: 2px solid var(--warn);
    border-radius: 50%;
  }
  .link.up::before {
    border-color: var(--good);
    background: var(--good);
  }
  .link.sim::before {
    border-color: var(--accent);
    background: var(--accent);
  }
  p {
    font-weight: 600;
  }
  .good {
    color: var(--good);
  }
  /* The link must be a touch target at least 24 px high. */
  li a {
    display: inline-grid;
    align-content: center;
    min-height: 24px;
    color: inherit;
  }
  @media (max-width: 719px) {
    /* On a small screen, the room overview already shows these details and needs the space. */
    .wide,
    .narrow,
    .practice {
      display: none;
    }
  }
  .warn {
    color: var(--warn);
  }
</style>
