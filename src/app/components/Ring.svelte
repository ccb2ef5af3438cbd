<script lang="ts">
  import { untrack } from 'svelte'
  import { t } from '../i18n'
  import { useApp } from '../context'
  import { familyText } from '../logic/families'
  import { countdown } from '../logic/format'
  import { RING_CROWD, RING_NODES, ringPlaces, type Place, type RingNode } from '../logic/ring'
  import { decidedHead } from '../logic/winner'
  import { sayings } from '../logic/feed'
  import { followDial, RAPID_MS, readDial } from '../logic/dial'
  import { glide, show, showAround } from '../motion'
  import type { NodeState } from '../state/nodeState.svelte'
  import { Seen } from '../state/seen.svelte'
  import Dial from './Dial.svelte'
  import Mark from './Mark.svelte'
  import RingCanvas from './RingCanvas.svelte'
  import Tear from './Tear.svelte'
  import Votes from './Votes.svelte'

  /**
   * Whoever is here sits round the clock, and the next block lies on the table. `onseat`: there is a free seat, and this is what taking it does. `open`: what the nodes say to each other is
   * seen, message by message; else blocks and votes fly to the table. `torn`: the room is in two parts that cannot hear each other, with so many of the nodes in the first.
   */
  let {
    view,
    nodes,
    onpick,
    onseat = null,
    open = false,
    torn = null
  }: {
    view: NodeState
    nodes: readonly RingNode[]
    onpick: (node: RingNode) => void
    onseat?: (() => void) | null
    open?: boolean
    torn?: number | null
  } = $props()
  const { session } = useApp()

  /** A finger hits 44 px. */
  const TILE_PX = 48
  /** From here on, faces are smaller. */
  const FEW = 8
  /** Makers whose blocks lie on the table; more have no room there. */
  const MAKERS = 6
  const DROPPED_SHOWN_MS = 3000
  /** Waiting longer than this, one is told why. */
  const SLOW_MS = 5000
  /** For this share of the time to the next block the winner of the last one is pleased, and everybody looks at the chain. */
  const PLEASED = 0.45
  /** How much wider than high the ring is at most: beyond that it is no ring. */
  const STRETCH = 1.3
  /** Where blocks come faster, each one and its votes are simply there: half of the time something would fly. Only the chain moves on. */
  const UNHURRIED_MS = 3000
  /** So long the stroke of midnight waits to be shown with what it brings: a node tells of a round within this time. */
  const STRIKE_MS = 450
  /** Each is over before the next thing happens. */
  const TOSS_MS = 200
  const SIT_DOWN_MS = 260

  const seen = new Seen()
  /** Beside the chain there is room for it to come from the left. */
  const wide = matchMedia('(min-width: 960px)')
  const reduced = matchMedia('(prefers-reduced-motion: reduce)')
  let isBeside = $state(wide.matches)
  let size = $state(0)
  let across = $state(0)
  let dropped = $state(0)
  /** Until the next block, and the share of the interval that has passed. */
  let remaining = $state(0)
  let share = $state(0)
  let slow = $state(false)

  const isCrowd = $derived(nodes.length > RING_CROWD)
  const radius = $derived(Math.max(0, size / 2 - (isCrowd ? 30 : 46)))
  const fits = $derived(Math.max(5, Math.min(RING_NODES, Math.floor((2 * Math.PI * radius) / TILE_PX) - (onseat ? 1 : 0))))
  const onRing = $derived(nodes.slice(0, fits))
  /** On a phone there is more room at the sides than above: names keep clear of the clock. Messages need a circle. */
  const stretch = $derived(isBeside || open ? 1 : Math.min(STRETCH, Math.max(1, (across / 2 - 46) / radius)))
  const places = $derived(ringPlaces(onRing.length + (onseat ? 1 : 0), isBeside ? 'left' : 'top').map(({ x, y }) => ({ x: x * stretch, y })))
  const placeByKey = $derived(new Map(onRing.map((node, i) => [node.publicKey, places[i]!])))
  const faceSize = $derived(isCrowd ? '30px' : nodes.length > FEW ? '38px' : 'clamp(40px, 9cqi, 56px)')
  const head = $derived(view.chain ? decidedHead(view.chain.blocks, view.chain.headHash) : null)
  const round = $derived(view.round)
  const intervalMs = $derived(view.status?.room.blockIntervalMs ?? 0)
  /** When the newest block was due, by this device's clock. */
  const last = $derived(head === null ? 0 : head.timestamp - (view.status?.roomAheadMs ?? 0))
  const words = $derived(familyText(round?.rules ?? view.rules))
  const still = () => reduced.matches || (round?.blockIntervalMs ?? 0) <= RAPID_MS
  const isHurried = () => reduced.matches || (round?.blockIntervalMs ?? 0) < UNHURRIED_MS
  const arrived = $derived([...(round?.candidates ?? [])].filter(c => c.hash !== null).sort((a, b) => a.rank - b.rank))
  const leading = $derived(Math.max(0, ...(round?.candidates.map(c => c.votes) ?? [])))
  const pleased = $derived(!isCrowd && head !== null && head.height > 0 && head.status !== 'tentative' && share < PLEASED && !still() ? head.proposer : null)

  /** What people said to each other a moment ago, by who said it. The dial looks again several times a round. */
  const said = $derived(share >= 0 && !isCrowd ? sayings(view.events, view.now()) : new Map<string, string>())

  $effect(() => {
    const pace = round?.blockIntervalMs ?? intervalMs
    if ((!round && last === 0) || pace === 0 || !seen.now) return
    let forget = (): void => undefined
    const read = (at: number): void => {
      const reading = round ? readDial(round.startAt - at, pace) : followDial(last, pace, at)
      remaining = reading.remainingMs
      share = reading.share
      if (reading.nextMs === Infinity) return
      const next = at + reading.nextMs
      const strikes = round && next >= round.startAt
      forget = showAround((next - view.now()) / view.pace, () => read(Math.max(next, view.now())), strikes ? STRIKE_MS : undefined)
    }
    // Who looks anew, or at a new round, sees the time with it.
    show(() => read(view.now()))
    return () => forget()
  })
  $effect(() => {
    const look = () => (isBeside = wide.matches)
    wide.addEventListener('change', look)
    return () => wide.removeEventListener('change', look)
  })
  $effect(() => {
    if (nodes.length > 0) return
    const timer = setTimeout(() => (slow = true), SLOW_MS)
    return () => clearTimeout(timer)
  })
  $effect(() => {
    if (dropped === 0) return
    const timer = setTimeout(() => (dropped = 0), DROPPED_SHOWN_MS)
    return () => clearTimeout(timer)
  })

  /** Whoever closes a laptop sleeps; a node that was cut off or switched off on purpose is out. */
  const eyesOf = (node: RingNode) => (node.cut || (!node.online && node.index !== null) ? 'crossed' : node.online ? 'open' : 'closed')
  /** At the table; after a block has won, at where the chain begins. */
  const lookOf = ({ x, y }: Place): readonly [number, number] => {
    if (pleased === null) return [-x, -y]
    const [right, down] = isBeside ? [-1 - x, -y] : [-x, -1 - y]
    const far = Math.hypot(right, down) || 1
    return [right / far, down / far]
  }
  /** A block comes from the seat of its maker, once. */
  const toss = (block: HTMLElement) =>
    untrack(() => {
      const from = placeByKey.get(block.dataset.maker!)
      if (from && !isHurried()) glide(block, left => ({ transform: `translate(${left * from.x * radius}px, ${left * from.y * radius}px)` }), TOSS_MS)
    })
  let isSettled = false
  /** Whoever comes later drops into the seat, and oneself. */
  const sitDown = (seat: Element) => {
    if (isSettled || seat.classList.contains('mine')) glide(seat, left => ({ transform: `translateY(${-1.5 * left}rem)`, opacity: 1 - left }), SIT_DOWN_MS)
  }
  $effect(() => void (isSettled = nodes.length > 0))
  const stateOf = (node: RingNode) => `${t.now.nodeState(node.online, node.headHeight)}${node.mine && session.live ? `, ${t.you}` : ''}`
</script>

<section aria-label={t.now.nodes} bind:clientWidth={across}>
  <div class="ring" bind:clientWidth={size} {@attach seen.watch}>
    {#if size > 0}
      <Dial {radius} {size} {share} />
      {#if torn !== null}
        <Tear {places} {radius} {size} {torn} fromLeft={isBeside} />
      {/if}
      {#if open}
        <RingCanvas {view} places={placeByKey} {radius} seen={seen.now} {still} ondropped={count => (dropped += count)} />
      {:else}
        <Votes {view} places={placeByKey} {radius} isStill={() => isHurried() || !seen.now} />
      {/if}
      <div class="centre">
        {#if nodes.length === 0}
          <p class="label wait">{slow ? t.now.loadingSlow : t.now.loading}</p>
        {:else}
          <p class="label when">{words.clock[remaining > 0 ? 0 : 1]}</p>
          <p class="time" translate="no">{countdown(remaining)}</p>
          {#if round}
            <p class="label">{t.now.forBlock(round.height)}</p>
            <p class="makers" aria-hidden="true">
              {#each arrived.slice(0, MAKERS) as { proposer, votes } (proposer)}<span class={{ behind: votes < leading }} data-maker={proposer} {@attach toss}
                  ><Mark publicKey={proposer} size="16px" /></span
                >{/each}
            </p>
            <p class="label votes">{t.now.votes(leading, round.neededWeight)}</p>
          {/if}
        {/if}
      </div>
      <ul class={{ dense: isCrowd }} style:--face={faceSize}>
        {#each onRing as node, i (node.publicKey)}
          <li
            class={torn === null ? undefined : i < torn ? 'first' : 'second'}
            style:left="{size / 2 + places[i]!.x * radius}px"
            style:top="{size / 2 + places[i]!.y * radius}px"
          >
            {#if said.get(node.publicKey) ?? pleased === node.publicKey}<span class="says" aria-hidden="true">{said.get(node.publicKey) ?? t.now.mineWon}</span
              >{/if}
            <button
              type="button"
              class={{ off: !node.online || node.cut, mine: node.mine && session.live, observer: !node.validator }}
              onclick={() => onpick(node)}
              title={node.name}
              aria-label="{node.name}, {stateOf(node)}"
              {@attach sitDown}
            >
              <Mark publicKey={node.publicKey} size="var(--face)" eyes={eyesOf(node)} look={lookOf(places[i]!)} />
            </button>
            <span class="name" aria-hidden="true" translate="no">{node.name}</span>
          </li>
        {/each}
        {#if onseat && nodes.length > 0}
          {@const place = places.at(-1)!}
          <li class="seat" style:left="{size / 2 + place.x * radius}px" style:top="{size / 2 + place.y * radius}px">
            <button type="button" onclick={onseat} aria-label={t.now.takeSeat}></button>
            <span class="name" aria-hidden="true">{t.now.seat}</span>
          </li>
        {/if}
      </ul>
    {/if}
  </div>
  {#if nodes.length > onRing.length}<p class="muted small">{t.now.nodesMore(nodes.length - onRing.length)}</p>{/if}
  {#if dropped > 0}<p class="muted small">{t.now.messagesDropped(dropped)}</p>{/if}
</section>

<style>
  /* After a resize the places of the nodes follow a frame later; until then they may not widen the page. */
  section {
    display: grid;
    justify-items: center;
    gap: var(--gap-2);
  }
  .ring {
    container-type: inline-size;
    position: relative;
    width: var(--ring, 100%);
    aspect-ratio: 1;
  }
  /* What the clock says changes each second: it moves nothing else. */
  .centre {
    contain: strict;
    position: absolute;
    inset: 0;
    display: grid;
    align-content: center;
    justify-items: center;
    pointer-events: none;
  }
  /* Of the dial's colour: messages fly past behind the words. */
  .centre p {
    padding: 0 0.3em;
    border-radius: 99px;
    background: var(--card);
  }
  .label {
    color: var(--muted);
    font-size: var(--step-small);
  }
  .makers {
    display: flex;
    gap: 3px;
    height: 22px;
  }
  /* A small block each; the one that wins stays. */
  .makers span {
    display: grid;
    place-items: center;
    width: 22px;
    border: 1px solid var(--edge);
    border-radius: 5px;
    background: var(--card);
  }
  .makers .behind {
    opacity: 0.35;
  }
  .wait {
    max-width: 14rem;
    text-align: center;
  }
  .votes {
    font-variant-numeric: tabular-nums;
  }
  .time {
    font: 700 clamp(1.75rem, 11cqi, 3.5rem) / 1.1 var(--sans);
    font-variant-numeric: tabular-nums;
    letter-spacing: -0.02em;
  }
  li {
    position: absolute;
    translate: -50% calc(-1 * max(24px, var(--face) / 2));
    display: grid;
    justify-items: center;
    width: 6.5rem;
    pointer-events: none;
    transition: transform 0.4s;
  }
  /* The halves of a torn room, right and left; beside the chain above and below. */
  .first {
    transform: translateX(13px);
  }
  .second {
    transform: translateX(-13px);
  }
  @media (min-width: 960px) {
    .first {
      transform: translateY(-13px);
    }
    .second {
      transform: translateY(13px);
    }
  }
  li button {
    display: grid;
    place-items: center;
    box-sizing: content-box;
    min-width: 44px;
    min-height: 44px;
    width: var(--face);
    height: var(--face);
    padding: 0;
    border: 2px solid transparent;
    border-radius: 50%;
    background: none;
    pointer-events: auto;
  }
  li button:hover {
    background: var(--raised);
  }
  li button:focus-visible {
    border-radius: 50%;
  }
  li button.mine {
    background: var(--accent-soft);
    box-shadow: 0 0 0 6px var(--accent-soft);
  }
  /* It is here, and has no vote yet. */
  li button.observer:not(.mine) {
    border: 2px dotted var(--edge);
  }
  li button.off :global(svg) {
    opacity: 0.5;
  }
  .seat button {
    border: 3px dashed var(--accent);
    background: var(--accent-soft);
  }
  .seat .name {
    color: var(--accent);
  }
  .name {
    max-width: 100%;
    padding: 0 0.4em;
    overflow: hidden;
    font-size: var(--step-small);
    font-weight: 650;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .says {
    position: absolute;
    bottom: calc(100% + 2px);
    z-index: 1;
    padding: 0.15em 0.7em;
    border-radius: 99px;
    background: var(--text);
    color: var(--ground);
    font-size: var(--step-small);
    font-weight: 650;
    white-space: nowrap;
  }
  ul.dense li {
    width: 48px;
  }
  ul.dense .name {
    display: none;
  }
  /* No room for more between the upper nodes. */
  @container (max-width: 280px) {
    .when,
    .votes {
      display: none;
    }
  }
</style>
