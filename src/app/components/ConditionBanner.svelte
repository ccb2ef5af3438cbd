<script lang="ts">
  import { conditionText as text } from '../i18n/conditions'
  import { pauseText } from '../i18n/pause'
  import { whyText } from '../i18n/why'
  import { useApp } from '../context'
  import { absentAuthority, presentAndMissing } from '../logic/governance'
  import { conditionOf, type Condition } from '../logic/condition'
  import { missingInPause } from '../logic/pause'
  import { waysOut, type WayOut } from '../logic/wayOut'
  import Why from './Why.svelte'

  /**
   * Shows the live node's most important problem, with buttons for any remedies. Storage problems
   * appear only on the screens of the "You" section.
   */
  const { session, clock, overlay, router } = useApp()
  /** The screens of the "You" section. */
  const YOURS = new Set(['agent', 'alliances', 'miner', 'node'])
  /** The conditions that the "Why?" panel for the room explains. */
  const ABOUT_ROOM = new Set<Condition['kind']>(['paused', 'no-quorum', 'called', 'standstill', 'cut'])
  let browserOnline = $state(navigator.onLine)

  const condition = $derived.by((): Condition => {
    const { status, agents, chain, peers, storage, info, lastPeerAt } = session.node
    if (!session.live || !status || session.tab.left !== null) return { kind: 'fine' }
    const lonelyMs = lastPeerAt === 0 ? 0 : Math.max(0, clock.seconds - lastPeerAt)
    return conditionOf({
      status,
      chain,
      peers,
      storage,
      validation: info?.validation ?? null,
      browserOnline,
      lonelyMs,
      sleptMs: clock.sleptMs,
      missingInPause: missingInPause(status, agents, clock.seconds)
    })
  })
  $effect(() => {
    if (clock.sleptMs > 0 && condition.kind !== 'asleep') clock.awake()
  })

  /** The most names listed. Without a limit, a whole class leaving would fill the screen. */
  const NAMED = 4
  const missing = $derived(presentAndMissing(session.node.agents).missing.map(agent => agent.name))
  const awaited = $derived(session.node.status === null ? null : absentAuthority(session.node.status.room, session.node.agents, session.tab.ownNetwork))
  const ways = $derived(
    session.node.status === null ? [] : waysOut(condition, { status: session.node.status, agents: session.node.agents, ownNetwork: session.tab.ownNetwork })
  )
  /** The link target or click handler of each remedy. */
  const ACTS: Record<WayOut, string | (() => unknown)> = {
    reload: () => location.reload(),
    reconnect: () => session.tab.cut([]),
    'force-restart': () => (overlay.open = 'reanchor'),
    'open-tab': `${location.pathname}${location.search}#/`,
    'new-room': () => (overlay.open = 'newRoom'),
    invite: () => (overlay.open = 'invite'),
    'save-key': '#/node',
    storage: '#/node'
  }
  const DIALOGS = new Set<WayOut>(['force-restart', 'new-room', 'invite'])
  const waiting = $derived(missing.length === 0 ? '' : whyText.room.waitingFor(missing.slice(0, NAMED), missing.length - NAMED))
  const since = $derived.by(() => {
    const stalledSince = session.node.status?.stalledSince ?? null
    return stalledSince === null ? null : whyText.time(stalledSince, clock.seconds)
  })

  function sentence(c: Condition): string {
    switch (c.kind) {
      case 'fine':
        return ''
      case 'state-mismatch':
        return text.stateMismatch(c.height)
      case 'offline':
        return text.offline(c.sinceMs)
      case 'asleep':
        return text.asleep(c.sleptMs, c.behind)
      case 'syncing':
        return text.syncing(c.behind)
      case 'fetching':
        return text.fetching(c.sync)
      case 'paused': {
        const { reason, reasonCode } = session.node.status!
        if (reasonCode === 'called') return `${pauseText.heading} ${reason}`
        return `${pauseText.heading} ${whyText.room.nothingFinal(since)}. ${pauseText.missing(c.missing)} ${pauseText.resumes}`
      }
      case 'no-quorum':
        return `${whyText.room.banner(since, c.needed - c.present, c.needed, c.weight)} ${waiting}`
      case 'called':
        return c.reason
      case 'standstill':
        return `${whyText.room.standstill(since ?? '')} ${awaited === null ? '' : whyText.room.waitingFor([awaited], 0)}`
      case 'cut':
        return text.cut(c.peers)
      case 'alone':
        return session.node.status?.role === 'light' ? text.aloneLight : text.alone
      case 'clock':
        return text.clock(c.roomAheadMs, matchMedia('(pointer: coarse)').matches)
      case 'storage-denied':
        return text.storageDenied
      case 'storage-full':
        return text.storageFull(c.usedBytes, c.quotaBytes)
    }
  }
</script>

<svelte:window ononline={() => (browserOnline = true)} onoffline={() => (browserOnline = false)} />

{#if condition.kind !== 'fine' && (!condition.kind.startsWith('storage') || YOURS.has(router.route.screen))}
  <div class="banner">
    <p>
      <span aria-hidden="true">◔</span>
      {sentence(condition)}
      {#if ABOUT_ROOM.has(condition.kind)}<Why about={{ about: 'room' }} />{/if}
    </p>
    {#if condition.kind === 'fetching' && condition.sync.total > 0}
      <progress value={condition.sync.done} max={condition.sync.total} aria-label={text.fetched}></progress>
    {/if}
    {#if ways.length > 0}
      <span class="actions">
        {#each ways as way, i (way)}
          {@const act = ACTS[way]}
          {#if typeof act === 'string'}
            <a class="button" href={act} target={way === 'open-tab' ? '_blank' : null} rel={way === 'open-tab' ? 'noopener' : null}>{text.ways[way]}</a>
          {:else}
            <button
              class={['button', i === 0 && condition.kind !== 'paused' && 'primary']}
              type="button"
              onclick={act}
              aria-haspopup={DIALOGS.has(way) ? 'dialog' : null}>{text.ways[way]}</button
            >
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
  p span {
    color: var(--warn);
  }
  progress {
    flex: 1 1 8rem;
    max-width: 16rem;
    accent-color: var(--warn);
  }
</style>
