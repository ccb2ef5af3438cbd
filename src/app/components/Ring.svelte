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
   * Draws the nodes in a ring around the clock, with the proposals for the next block in the
   * centre.
   * - `onjoin`: if set, the ring has a free slot, and pressing it calls this function.
   * - `showsMessages`: animates every message between nodes. Otherwise, only proposals and votes
   *   move to the centre.
   * - `firstHalfCount`: the number of nodes in the first half of a partition, or null if there is
   *   no partition.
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

  /** The space per node on the ring: a 44 px touch target plus a gap. */
  const TILE_PX = 48
  /** With more nodes than this, avatars are smaller. */
  const FEW = 8
  /** The most proposals that fit in the centre of the ring. */
  const MAKERS = 6
  const DROPPED_SHOWN_MS = 3000
  /** Loading that takes longer than this shows an explanation. */
  const SLOW_MS = 5000
  /**
   * For this fraction of the block interval, the last winner celebrates and all avatars look
   * towards the chain.
   */
  const PLEASED = 0.45
  /** The largest ratio of width to height at which the layout still looks like a ring. */
  const STRETCH = 1.3
  /**
   * With a shorter block interval, proposals and votes appear without animation, which would
   * otherwise run half of the time. Only the chain still slides.
   */
  const UNHURRIED_MS = 3000
  /**
   * How long the clock's update at the start of a round waits to share a paint with the round's
   * data. A node reports a new round within this time.
   */
  const STRIKE_MS = 450
  /** These animations are short enough to finish before the next event. */
  const TOSS_MS = 200
  const SIT_DOWN_MS = 260

  const seen = new Seen()
  /** In a wide window the ring is beside the chain, which then enters from the left. */
  const wide = matchMedia('(min-width: 960px)')
  const reduced = matchMedia('(prefers-reduced-motion: reduce)')
  let isBeside = $state(wide.matches)
  let size = $state(0)
  let across = $state(0)
  let dropped = $state(0)
  /** The time until the next block. `share` is the elapsed fraction of the interval. */
  let remaining = $state(0)
  let share = $state(0)
  let slow = $state(false)

  const isCrowd = $derived(nodes.length > RING_CROWD)
  const radius = $derived(Math.max(0, size / 2 - (isCrowd ? 30 : 46)))
  const fits = $derived(Math.max(5, Math.min(RING_NODES, Math.floor((2 * Math.PI * radius) / TILE_PX) - (onseat ? 1 : 0))))
  const onRing = $derived(nodes.slice(0, fits))
  /**
   * A phone has more space at the sides than above, so stretching keeps the names clear of the
   * clock. The message animation needs a circle.
   */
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

  /**
   * The latest speech bubble of each agent. Reading `share` re-evaluates this several times per
   * round, so that old bubbles expire.
   */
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
    // Update the time in the same paint as the new round, or as soon as the ring becomes visible.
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

  /**
   * A node that has dropped out is drawn asleep. A node that was deliberately cut off or switched
   * off has crossed eyes.
   */
  const eyesOf = (node: RingNode) => (node.cut || (!node.online && node.index !== null) ? 'crossed' : node.online ? 'open' : 'closed')
  /**
   * Avatars look at the centre or, just after a block has won, at the point where the chain enters.
   */
  const lookOf = ({ x, y }: Place): readonly [number, number] => {
    if (pleased === null) return [-x, -y]
    const [right, down] = isBeside ? [-1 - x, -y] : [-x, -1 - y]
    const far = Math.hypot(right, down) || 1
    return [right / far, down / far]
  }
  /** Moves a proposal from its proposer's position to the centre, once. */
  const toss = (block: HTMLElement) =>
    untrack(() => {
      const from = placeByKey.get(block.dataset.maker!)
      if (from && !isHurried()) glide(block, left => ({ transform: `translate(${left * from.x * radius}px, ${left * from.y * radius}px)` }), TOSS_MS)
    })
  let isSettled = false
  /**
   * Drops a node into its position if it joined after the first render or is this tab's own node.
   */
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
  /*
   * The clock's text changes every second. Containment stops that from affecting the rest of the
   * layout.
   */
  .centre {
    contain: strict;
    position: absolute;
    inset: 0;
    display: grid;
    align-content: center;
    justify-items: center;
    pointer-events: none;
  }
  /* The text has the dial's background colour, so that messages pass behind it. */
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
  /* Each proposal is drawn as a small block. */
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
  /*
   * The halves of a partition move apart: right and left, or up and down when the ring is beside
   * the chain.
   */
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
  /* A node that is present but does not vote yet. */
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
  /* A small ring has no space for these labels between the upper nodes. */
  @container (max-width: 280px) {
    .when,
    .votes {
      display: none;
    }
  }
</style>
