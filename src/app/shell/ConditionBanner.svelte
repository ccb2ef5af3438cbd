<script lang="ts">
  import { commonText } from '../i18n/index.ts'
  import { conditionText as text } from '../i18n/shell/problemBanner.ts'
  import { pauseText } from '../i18n/class/pausedRoom.ts'
  import { linkProblemText, serverLinkText } from '../i18n/class/serverLink.ts'
  import { anchorText } from '../i18n/room/anchor.ts'
  import { whyText } from '../i18n/room/why.ts'
  import { useApp } from '../session/appContext.ts'
  import { newAgentHref } from '../session/navigation/newAgentLink.ts'
  import { sectionOf, showsSimulation } from '../session/navigation/sections.ts'
  import { hearsNoVotes } from '../room/joining/committeeTurn.ts'
  import { absentAuthority, presentAndMissing } from '../room/joining/governance.ts'
  import type { Condition } from '../room/nodeCondition.ts'
  import { losslessAdvice, remediesFor, type Remedy } from './remedies.ts'
  import { unfinishedRecoveryText } from '../room/why/explainRoom.ts'
  import WhyButton from '../room/why/WhyButton.svelte'

  /**
   * Shows the live node's most important problem, with buttons for any remedies. Storage problems
   * appear only on the screens of the "You" section.
   */
  let { condition }: { condition: Condition } = $props()
  const { session, clock, overlay, router } = useApp()
  /** The node problems for which the "Why?" panel can explain the state of the room. */
  const ROOM_CONDITIONS = new Set<Condition['kind']>([
    'paused',
    'no-quorum',
    'called',
    'standstill',
    'cut',
    'handed-over'
  ])
  const hasAnswer = $derived(
    ROOM_CONDITIONS.has(condition.kind) || (condition.kind === 'no-server-link' && condition.isAnchorAwaited)
  )

  /** The most names listed. Without a limit, a whole class leaving would fill the screen. */
  const MAX_NAMES = 4
  const missingAgents = $derived(presentAndMissing(session.node.agents).missing)
  const missing = $derived(missingAgents.map(agent => agent.name))
  const awaitedAuthority = $derived(
    session.node.status === null
      ? null
      : absentAuthority(session.node.status.room, session.node.agents, session.tab.ownNetwork)
  )
  const remedies = $derived(
    session.node.status === null
      ? []
      : remediesFor(condition, {
          status: session.node.status,
          agents: session.node.agents,
          ownNetwork: session.tab.ownNetwork
        })
  )
  const advice = $derived(
    session.node.status === null ? null : losslessAdvice(condition, session.node.status, session.tab.ownNetwork)
  )
  /** The link target or click handler of each remedy. */
  const REMEDY_ACTIONS: Record<Remedy, string | (() => unknown)> = {
    reload: () => location.reload(),
    reconnect: () => session.tab.cut([]),
    'force-restart': () => (overlay.open = 'forceRestart'),
    'open-tab': newAgentHref('#/'),
    'new-room': () => (overlay.open = 'newRoom'),
    invite: () => (overlay.open = 'invite'),
    'save-key': '#/node',
    storage: '#/node?open=storage',
    check: '#/check'
  }
  const DIALOG_REMEDIES = new Set<Remedy>(['force-restart', 'new-room', 'invite'])
  const isAnchorSeated = $derived(session.node.status?.anchor === 'seated')
  const waitingText = $derived.by(() => {
    const anchor = session.node.status?.room.authority?.publicKey
    const isAnchorMissing = missingAgents.some(({ publicKey }) => publicKey === anchor)
    if (missing.length === 0) return ''
    if (isAnchorSeated && !isAnchorMissing) return anchorText.replaces
    return whyText.room.waitingFor(missing.slice(0, MAX_NAMES), missing.length - MAX_NAMES)
  })
  const since = $derived.by(() => {
    const stalledSince = session.node.status?.stalledSince ?? null
    return stalledSince === null ? null : whyText.time(stalledSince, clock.seconds)
  })

  const isShown = $derived.by(() => {
    const { screen } = router.route
    // The connection check says the same in more detail.
    if (screen === 'check' && remedies.includes('check')) return false
    return (
      condition.kind !== 'fine' && (!condition.kind.startsWith('storage') || sectionOf(router.route)?.name === 'you')
    )
  })

  const recoveryText = (): string =>
    unfinishedRecoveryText({
      status: session.node.status!,
      agents: session.node.agents,
      ownNetwork: session.tab.ownNetwork
    })

  function describePause({ cause, missing: names }: Extract<Condition, { kind: 'paused' }>): string {
    if (cause === 'anchor') return `${anchorText.waits} ${anchorText.kept}`
    const { quorum, reasonCode, room } = session.node.status!
    if (cause === 'restored')
      return room.authority?.mine === true
        ? `${pauseText.heading} ${anchorText.restored} ${anchorText.restoredHelp}`
        : `${pauseText.heading} ${anchorText.serverRestored}`
    if (reasonCode === 'called') return `${pauseText.heading} ${recoveryText()}`
    if (isAnchorSeated) return `${whyText.room.nothingFinal(since)}. ${anchorText.replaces}`
    const start = `${pauseText.heading} ${whyText.room.nothingFinal(since)}.`
    if (advice === null) return `${start} ${pauseText.resumesWhenVoting}`
    // While enough are online, the names change from moment to moment, and none of them is the cause.
    return quorum.present < quorum.needed ? `${start} ${pauseText.missing(names)}` : start
  }

  function describeCondition(c: Condition): string {
    switch (c.kind) {
      case 'fine':
        return ''
      case 'state-mismatch':
        return text.stateMismatch(c.height)
      case 'offline':
        return text.offline(c.sinceMs)
      case 'connecting':
        return serverLinkText.connecting
      case 'no-server-link':
        if (c.isAnchorAwaited) return `${anchorText.waits} ${anchorText.kept}`
        return `${c.isIsolated ? serverLinkText.isolated : serverLinkText.directOnly} ${linkProblemText[c.problem].cause}`
      case 'asleep':
        return text.asleep(c.sleptMs, c.behind)
      case 'syncing':
        return text.syncing(c.behind)
      case 'fetching':
        return text.fetching(c.sync)
      case 'paused':
        return describePause(c)
      case 'ahead-of-peers':
        return session.node.status!.reason
      case 'handed-over':
        return anchorText.handedOver
      case 'server-disk-full':
        return `${pauseText.heading} ${pauseText.diskFull} ${pauseText.tellOperator}`
      case 'no-quorum':
        return `${whyText.room.banner(since, c.needed - c.present, c.needed, c.weight)} ${waitingText}`
      case 'called':
        return recoveryText()
      case 'standstill':
        return `${whyText.room.standstill(since ?? '')} ${awaitedAuthority === null ? '' : whyText.room.waitingFor([awaitedAuthority], 0)}`
      case 'cut':
        return text.cut(c.peers)
      case 'alone':
        return hearsNoVotes(session.node.status!) ? text.aloneLight : text.alone
      case 'clock':
        return text.clock(c.roomAheadMs, matchMedia('(pointer: coarse)').matches)
      case 'storage-denied':
        return text.storageDenied
      case 'storage-full':
        return text.storageFull(c.usedBytes, c.quotaBytes)
    }
  }
</script>

{#if isShown}
  <div class={['banner', { calm: condition.kind === 'handed-over' }]}>
    <p>
      {#if condition.kind !== 'handed-over'}<span aria-hidden="true">◔</span>{/if}
      {#if showsSimulation(router.route)}{commonText.inPlace[session.settings.isInTestnet ? 'testnet' : 'room']}{/if}
      {describeCondition(condition)}
      {#if hasAnswer}<WhyButton about={{ about: 'room' }} />{/if}
      {#if condition.kind === 'no-server-link'}
        {const { cause, remedy } = $derived(linkProblemText[condition.problem])}
        <span class="remedy below">{condition.isAnchorAwaited ? cause : `${remedy} ${serverLinkText.retries}`}</span>
      {:else if advice !== null}
        <span class="remedy below">{advice}</span>
      {/if}
    </p>
    {#if condition.kind === 'fetching' && condition.sync.total > 0}
      <progress value={condition.sync.done} max={condition.sync.total} aria-label={text.fetched}></progress>
    {/if}
    {#if remedies.length > 0}
      <span class="actions">
        {#each remedies as remedy, i (remedy)}
          {const action = $derived(REMEDY_ACTIONS[remedy])}
          {#if typeof action === 'string'}
            <a
              class="button"
              href={action}
              target={remedy === 'open-tab' ? '_blank' : null}
              rel={remedy === 'open-tab' ? 'noopener' : null}
            >
              {text.ways[remedy]}
            </a>
          {:else}
            <button
              class={['button', i === 0 && condition.kind !== 'paused' && 'primary']}
              type="button"
              onclick={action}
              aria-haspopup={DIALOG_REMEDIES.has(remedy) ? 'dialog' : null}
            >
              {text.ways[remedy]}
            </button>
          {/if}
        {/each}
      </span>
    {/if}
  </div>
{/if}

<style>
  .banner {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: var(--gap-2) var(--gap-4);
    padding: var(--gap-2) var(--gap-4);
    border: 1px solid var(--warn);
    border-radius: var(--radius);
    background: var(--warn-soft);
  }
  p {
    min-height: var(--target);
    align-content: center;
    font-weight: 550;
  }
  .calm {
    padding-block: var(--gap-1);
    border-color: var(--accent);
    background: var(--accent-soft);
  }
  .calm p {
    font-weight: 400;
  }
  p span {
    color: var(--warn);
  }
  p .remedy {
    color: inherit;
    font-weight: 400;
  }
  progress {
    flex: 1 1 8rem;
    max-width: 16rem;
    accent-color: var(--warn);
  }
</style>
