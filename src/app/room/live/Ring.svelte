<script lang="ts">
  import { untrack, type Snippet } from 'svelte'
  import { commonText } from '../../i18n/index.ts'
  import { useApp } from '../../session/appContext.ts'
  import { familyText } from '../../ui/familyText.ts'
  import { countdown } from '../../i18n/format.ts'
  import {
    RING_CROWD_THRESHOLD,
    MAX_RING_NODES,
    OCCUPIED_RADIANS,
    ringAngles,
    ringPosition,
    stateText,
    type RingGeometry,
    type RingPosition,
    type RingNode
  } from './ringLayout.ts'
  import type { RingPlacement } from './ringPlacement.svelte.ts'
  import { decidedHead } from '../chain/winnerStory.ts'
  import { hasCountdown } from './roomProgress.ts'
  import { speechBubbles } from './feedEvents.ts'
  import { readFollowerDial, RAPID_INTERVAL_MS, readDial } from './dialReading.ts'
  import { glide, batchChange, scheduleChange } from '../../session/motion.ts'
  import type { NodeState } from '../../session/nodeState.svelte.ts'
  import { ElementVisibility } from '../../ui/elementVisibility.svelte.ts'
  import Dial from './Dial.svelte'
  import Avatar from '../../ui/avatars/Avatar.svelte'
  import VoteDots from './VoteDots.svelte'
  import { isolate } from '#core/text/direction'

  /**
   * Draws the nodes in a ring around the clock, with the proposals for the next block in the
   * centre.
   * - `isCommittee`: the nodes are a committee, which is shown whole however small that makes them.
   * - `onjoin`: if set, the ring has a free slot, and pressing it calls this function.
   * - `lines` is drawn between the nodes, and `mark` on each of them.
   * - `face` takes the place of the proposals on the dial, and `captionOf` that of a node's role.
   * - `placement` is for a live room, which has no free slot.
   */
  let {
    view,
    nodes,
    onpick,
    isCommittee = false,
    onjoin = null,
    lines,
    mark,
    face,
    captionOf,
    placement
  }: {
    view: NodeState
    nodes: readonly RingNode[]
    onpick: (node: RingNode) => void
    isCommittee?: boolean
    onjoin?: (() => void) | null
    lines?: Snippet<[RingGeometry]> | undefined
    mark?: Snippet<[node: RingNode, isCrowd: boolean]> | undefined
    face?: Snippet | undefined
    captionOf?: ((publicKey: string, geometry: RingGeometry) => string | undefined) | undefined
    placement?: RingPlacement | undefined
  } = $props()
  const { session } = useApp()

  /** The space per node on the ring. A mouse needs less than a 44 px touch target and a gap. */
  const TILE_PX = matchMedia('(pointer: fine)').matches ? 40 : 48
  /** The least space per member of a committee at which a mouse can still pick one. */
  const MIN_SEAT_PX = TILE_PX < 44 ? 30 : TILE_PX
  /** With more nodes than this, avatars are smaller. */
  const MAX_LARGE_AVATARS = 8
  /** The most proposals that fit in the centre of the ring. */
  const MAX_PROPOSERS_SHOWN = 6
  /** If loading takes longer than this, the ring shows a message that explains the delay. */
  const SLOW_MS = 5000
  /**
   * For this fraction of the block interval, the avatar of the last winning proposer celebrates and
   * all avatars look towards the chain.
   */
  const CELEBRATION_FRACTION = 0.45
  /** The largest ratio of width to height at which the layout still looks like a ring. */
  const MAX_STRETCH = 1.8
  /**
   * The shortest block interval at which proposals and votes are animated. With a shorter interval,
   * the animations would run half of the time, so only the chain's slide is animated.
   */
  const MIN_ANIMATED_INTERVAL_MS = 3000
  /**
   * How long the clock delays its repaint at the start of a round. The node reports the new round
   * within this time, so the clock and the round's data are painted together.
   */
  const ROUND_START_GRACE_MS = 450
  /**
   * The durations of the proposal and join animations, which are short enough to finish before the
   * next event.
   */
  const PROPOSAL_ANIMATION_MS = 200
  const JOIN_ANIMATION_MS = 260

  const seen = new ElementVisibility()
  /** In a wide window the ring is beside the chain, which then enters from the left. */
  const wide = matchMedia('(min-width: 60em)')
  const reduced = matchMedia('(prefers-reduced-motion: reduce)')
  let isBesideChain = $state(wide.matches)
  let size = $state(0)
  let availableWidth = $state(0)
  /** The time until the next block. `share` is the elapsed fraction of the interval. */
  let remainingMs = $state(0)
  let share = $state(0)
  let slow = $state(false)

  const isCrowd = $derived(nodes.length > RING_CROWD_THRESHOLD)
  const radius = $derived(Math.max(0, size / 2 - (isCrowd ? (isCommittee ? 20 : 30) : 46)))
  const capacity = $derived(
    isCommittee
      ? MAX_RING_NODES
      : Math.max(5, Math.min(MAX_RING_NODES, Math.floor((2 * Math.PI * radius) / TILE_PX) - (onjoin ? 1 : 0)))
  )
  const onRing = $derived(nodes.slice(0, capacity))
  /**
   * The factor by which the ring is widened. A phone has more room at the sides than above, so
   * widening keeps the names clear of the clock.
   */
  const stretch = $derived(isBesideChain ? 1 : Math.min(MAX_STRETCH, Math.max(1, (availableWidth / 2 - 46) / radius)))
  const angles = $derived(placement?.angles(onRing, TILE_PX / radius) ?? ringAngles(onRing.length + (onjoin ? 1 : 0)))
  const positions = $derived(angles.map(angle => ringPosition(angle, isBesideChain ? 'left' : 'top', stretch)))
  const positionByKey = $derived(new Map(onRing.map((node, i) => [node.publicKey, positions[i]!])))
  const geometry = $derived({ positions: positionByKey, radius, size, isCrowd, width: availableWidth })
  const seatPx = $derived(isCommittee && isCrowd ? (OCCUPIED_RADIANS * radius) / (onRing.length - 1) : Infinity)
  /** The seats are too small to press, and the list of nodes takes their place. */
  const isTight = $derived(seatPx < MIN_SEAT_PX)
  const avatarSize = $derived(
    isCrowd
      ? `${Math.min(30, Math.floor(seatPx) - 1)}px`
      : nodes.length > MAX_LARGE_AVATARS
        ? '38px'
        : 'clamp(40px, 9cqi, 56px)'
  )
  const head = $derived(view.chain ? decidedHead(view.chain.blocks, view.chain.headHash) : null)
  const round = $derived(view.round)
  const intervalMs = $derived(view.status?.room.blockIntervalMs ?? 0)
  /** When the newest block was due, by this device's clock. */
  const lastBlockDueAt = $derived(head === null ? 0 : head.timestamp - (view.status?.roomAheadMs ?? 0))
  const text = $derived(familyText(round?.rules ?? view.rules))
  const isStatic = () => reduced.matches || (round?.blockIntervalMs ?? 0) <= RAPID_INTERVAL_MS
  const skipsAnimation = () => reduced.matches || (round?.blockIntervalMs ?? 0) < MIN_ANIMATED_INTERVAL_MS
  const proposals = $derived(
    [...(round?.candidates ?? [])].filter(c => c.hash !== null).sort((a, b) => a.rank - b.rank)
  )
  const leadingVotes = $derived(Math.max(0, ...(round?.candidates.map(c => c.votes) ?? [])))
  const isHalted = $derived(view.status !== null && !hasCountdown(view.status))
  const isBetweenRounds = $derived(leadingVotes === 0 && remainingMs > 0)
  const finalHeight = $derived(view.status?.finalHeight ?? 0)
  const finalisedBy = $derived(view.status?.finalisedBy)
  /** Names the room's authority if it made the newest final block final by itself. */
  const loneDecider = $derived.by(() => {
    const authority = view.status?.room.authority
    if (!authority || !finalisedBy?.isAuthorityAlone) return null
    return view.servers.has(authority.publicKey) ? commonText.now.alone.server : commonText.now.alone.authority
  })
  const celebratingWinner = $derived(
    !isCrowd &&
      head !== null &&
      head.height > 0 &&
      head.status === 'final' &&
      share < CELEBRATION_FRACTION &&
      !isStatic()
      ? head.proposer
      : null
  )

  /**
   * The latest speech bubble of each agent. The expression reads `share` (the elapsed fraction of
   * the block interval) only to be re-evaluated several times per round, so that old bubbles
   * expire.
   */
  const bubbles = $derived(share >= 0 && !isCrowd ? speechBubbles(view.events, view.now()) : null)

  $effect(() => {
    const dialIntervalMs = round?.blockIntervalMs ?? intervalMs
    if ((!round && lastBlockDueAt === 0) || dialIntervalMs === 0 || !seen.isVisible) return
    let cancel = (): void => undefined
    const read = (at: number): void => {
      const reading = round
        ? readDial(round.startAt - at, dialIntervalMs)
        : readFollowerDial(lastBlockDueAt, dialIntervalMs, at)
      remainingMs = reading.remainingMs
      share = reading.share
      if (reading.nextMs === Infinity) return
      const next = at + reading.nextMs
      const startsRound = round && next >= round.startAt
      cancel = scheduleChange(
        (next - view.now()) / view.speed,
        () => read(Math.max(next, view.now())),
        startsRound ? ROUND_START_GRACE_MS : undefined
      )
    }
    // Update the time in the same paint as the new round, or as soon as the ring becomes visible.
    batchChange(() => read(view.now()))
    return () => cancel()
  })
  $effect(() => {
    const updateLayout = () => (isBesideChain = wide.matches)
    wide.addEventListener('change', updateLayout)
    return () => wide.removeEventListener('change', updateLayout)
  })
  $effect(() => {
    if (nodes.length > 0) return
    const timer = setTimeout(() => (slow = true), SLOW_MS)
    return () => clearTimeout(timer)
  })

  /** A node that has dropped out is drawn asleep, and one that was switched off has crossed eyes. */
  const eyesOf = (node: RingNode) => (node.online || node.cut ? 'open' : node.index === null ? 'closed' : 'crossed')
  const isOwn = (node: RingNode) => node.mine && session.live
  const roleOf = (node: RingNode) => (isOwn(node) ? commonText.you : node.kind && commonText.now.kind[node.kind])
  /** A caption leaves no room for another node's role. */
  function subtitleOf(node: RingNode): string {
    if (node.cut) return commonText.now.state.cut
    const role = roleOf(node)
    const caption = captionOf?.(node.publicKey, geometry)
    if (caption === undefined) return role ?? ''
    return isOwn(node) ? `${role} · ${caption}` : caption
  }
  /**
   * Returns the direction in which an avatar looks. Avatars normally look at the centre of the
   * ring. Just after a block has won, they look towards the chain.
   */
  const gazeOf = ({ x, y }: RingPosition): readonly [number, number] => {
    if (celebratingWinner === null) return [-x, -y]
    const [right, down] = isBesideChain ? [-1 - x, -y] : [-x, -1 - y]
    const distance = Math.hypot(right, down) || 1
    return [right / distance, down / distance]
  }
  /** Moves a proposal from its proposer's position to the centre, once. */
  const animateProposal = (block: HTMLElement) =>
    untrack(() => {
      const from = positionByKey.get(block.dataset.proposer!)
      if (from && !skipsAnimation())
        glide(
          block,
          fraction => ({ transform: `translate(${fraction * from.x * radius}px, ${fraction * from.y * radius}px)` }),
          PROPOSAL_ANIMATION_MS
        )
    })
  let isSettled = false
  /**
   * Drops a node into its position if it joined after the first render or is this tab's own node.
   */
  const animateJoin = (element: Element) => {
    if (isSettled || element.classList.contains('mine'))
      glide(
        element,
        fraction => ({ transform: `translateY(${-1.5 * fraction}rem)`, opacity: 1 - fraction }),
        JOIN_ANIMATION_MS
      )
  }
  $effect(() => void (isSettled = nodes.length > 0))
  const stateOf = (node: RingNode) =>
    node.cut || node.standing ? stateText(node) : commonText.now.nodeState(node.online, node.headHeight)
</script>

<section aria-label={commonText.now.nodes} bind:clientWidth={availableWidth} {@attach placement?.watch}>
  <div class="ring" data-measured bind:clientWidth={size} {@attach seen.watch}>
    {#if size > 0}
      <Dial {radius} {size} share={isHalted ? 0 : share} />
      {@render lines?.(geometry)}
      <VoteDots {view} positions={positionByKey} {radius} isStatic={() => skipsAnimation() || !seen.isVisible} />
      <div class={['centre', { pictured: face }]}>
        {#if nodes.length === 0}
          <p class="label wait">{slow ? commonText.now.loadingSlow : commonText.now.loading}</p>
        {:else}
          <p class="label when">{isHalted ? commonText.now.noCountdown : text.clock[remainingMs > 0 ? 0 : 1]}</p>
          <p class="time" translate="no">{isHalted ? '–:––' : countdown(remainingMs)}</p>
          {#if round}
            {#if face}
              <div class="face">{@render face()}</div>
            {:else}
              <p class="label height">{commonText.now.forBlock(round.height)}</p>
              <p class="proposers" aria-hidden="true">
                {#each proposals.slice(0, MAX_PROPOSERS_SHOWN) as { proposer, votes } (proposer)}
                  <span class={{ behind: votes < leadingVotes }} data-proposer={proposer} {@attach animateProposal}>
                    <Avatar publicKey={proposer} size="16px" />
                  </span>
                {/each}
              </p>
            {/if}
            {#if isBetweenRounds && loneDecider !== null && head?.height === finalHeight}
              <p class="label votes">{loneDecider}</p>
              <p class="label votes">{commonText.now.madeFinal(finalHeight)}</p>
            {:else if isBetweenRounds && head?.status === 'final' && 3 * head.finalisedWeight > 2 * head.totalWeight}
              <p class="label votes">{commonText.now.votes(head.finalisedWeight, head.totalWeight)}</p>
              <p class="label votes">{commonText.now.madeFinal(head.height)}</p>
            {:else}
              <p class="label votes">{commonText.now.votes(leadingVotes, round.totalWeight)}</p>
              <p class="label votes">{commonText.now.needed(round.neededWeight)}</p>
            {/if}
          {:else if finalisedBy}
            {#if loneDecider !== null}
              <p class="label votes">{loneDecider}</p>
            {:else}
              <p class="label signed">{commonText.now.signers(finalisedBy.signers, finalisedBy.validators)}</p>
            {/if}
            <p class="label votes">{commonText.now.madeFinal(finalHeight)}</p>
          {/if}
        {/if}
      </div>
      <ul class={{ dense: isCrowd, committee: isCommittee, tight: isTight }} style:--face={avatarSize} inert={isTight}>
        {#each onRing as node, i (node.publicKey)}
          {const bubble = $derived(bubbles?.get(node.publicKey))}
          {const role = $derived(roleOf(node))}
          {const subtitle = $derived(subtitleOf(node))}
          <li
            class={{ own: isOwn(node) }}
            style:--label-shift={placement?.labelShift(positions[i]!, radius)}
            style:left="{size / 2 + positions[i]!.x * radius}px"
            style:top="{size / 2 + positions[i]!.y * radius}px"
          >
            {#if bubble ?? (!session.live && celebratingWinner === node.publicKey)}
              <span class={['bubble', bubble?.mine && 'personal']} aria-hidden="true">
                {bubble?.says ?? commonText.now.mineWon}
              </span>
            {/if}
            <button
              type="button"
              class={{ off: !node.online || node.cut, mine: isOwn(node), observer: !node.validator }}
              onclick={() => onpick(node)}
              title={node.name}
              aria-label="{isolate(node.name)}, {stateOf(node)}{role ? `, ${role}` : ''}"
              {@attach animateJoin}
            >
              <Avatar publicKey={node.publicKey} size="var(--face)" eyes={eyesOf(node)} gaze={gazeOf(positions[i]!)} />
            </button>
            <span class="name" aria-hidden="true" translate="no" dir="auto">{node.name}</span>
            {#key subtitle}
              {#if subtitle}<span class="kind" aria-hidden="true">{subtitle}</span>{/if}
            {/key}
            {@render mark?.(node, isCrowd)}
          </li>
        {/each}
        {#if onjoin && nodes.length > 0}
          {const position = $derived(positions.at(-1)!)}
          <li
            class="seat"
            style:left="{size / 2 + position.x * radius}px"
            style:top="{size / 2 + position.y * radius}px"
          >
            <button type="button" onclick={onjoin} aria-label={commonText.now.takeFreeSlot}></button>
            <span class="name" aria-hidden="true">{commonText.now.freeSlot}</span>
          </li>
        {/if}
      </ul>
    {/if}
  </div>
  {#if nodes.length > onRing.length}
    <p class="more muted small">{commonText.now.nodesMore(nodes.length - onRing.length)}</p>
  {/if}
</section>

<style>
  section {
    display: grid;
    place-items: center;
    height: 100%;
  }
  .more {
    position: absolute;
    inset: auto 0 0 auto;
  }
  .ring {
    container-type: inline-size;
    position: relative;
    width: 100cqmin;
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
    line-height: 1.25;
  }
  .proposers {
    display: flex;
    gap: 3px;
    height: 22px;
  }
  /* Each proposal is drawn as a small block. */
  .proposers span {
    display: grid;
    place-items: center;
    width: 22px;
    border: 1px solid var(--edge);
    border-radius: 5px;
    background: var(--card);
  }
  .proposers .behind {
    opacity: 0.35;
  }
  .wait {
    max-width: 14rem;
    text-align: center;
  }
  .votes {
    font-variant-numeric: tabular-nums;
  }
  .signed {
    color: var(--good);
    font-weight: 650;
  }
  .time {
    font: 700 clamp(1.75rem, 11cqi, 3.5rem) / 1.1 var(--sans);
    font-variant-numeric: tabular-nums;
    letter-spacing: -0.02em;
  }
  .pictured .time {
    font-size: clamp(0.875rem, 5.5cqi, 1.5rem);
  }
  .face {
    width: max(28cqi, 4.5rem);
    aspect-ratio: 3 / 2;
  }
  li {
    position: absolute;
    translate: -50% calc(-1 * max(24px, var(--face) / 2));
    display: grid;
    justify-items: center;
    width: min(6.5rem, 30vw);
    pointer-events: none;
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
  .seat .name,
  .own :is(.name, .kind) {
    color: var(--accent);
    font-weight: 700;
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
  /* The page's colour behind the labels keeps them legible where a line passes. */
  .name,
  .kind {
    border-radius: 99px;
    background: var(--ground);
  }
  ul:not(.dense) :is(.name, .kind) {
    translate: var(--label-shift);
  }
  .kind {
    margin-top: -0.2em;
    padding-inline: 0.3em;
    color: var(--muted);
    font-size: 0.75rem;
    line-height: 1.1;
    white-space: nowrap;
  }
  .bubble {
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
  .personal {
    background: var(--accent);
    color: var(--on-accent);
  }
  /* A node has one bubble: a remark to the user, or else its stance on the block, or else any remark. */
  li:has(.personal) :global(.stance),
  li:has(:global(.stance)) .bubble:not(.personal) {
    display: none;
  }
  @media (pointer: fine) {
    ul.dense button {
      min-width: 32px;
      min-height: 32px;
      margin-top: 6px;
    }
  }
  ul.tight li {
    translate: -50% calc(var(--face) / -2 - 2px);
  }
  ul.tight li button {
    min-width: 0;
    min-height: 0;
    margin: 0;
  }
  /* The user's seat can be anywhere on the ring, where a name or a halo would cover a neighbour. */
  ul.dense.committee button.mine {
    box-shadow: 0 0 0 2px var(--accent);
  }
  ul.dense.committee .own .name {
    display: none;
  }
  /* In a crowd only the user is named, above the avatar and away from its neighbour. */
  ul.dense .own .name {
    position: absolute;
    bottom: 100%;
    left: 40%;
  }
  @media (min-width: 960px) {
    ul.dense .own .name {
      inset-inline: auto 50%;
    }
  }
  ul.dense li:not(.own) {
    width: 48px;
  }
  ul.dense li:not(.own) .name,
  ul.dense .kind {
    display: none;
  }
  @container (max-width: 400px) {
    .height,
    .pictured .when {
      display: none;
    }
  }
  @container (max-width: 340px) {
    .pictured .votes {
      display: none;
    }
  }
  /* On the smallest ring, a second line below a name would reach the next face. */
  @container (max-width: 224px) {
    ul:has(> :nth-child(4)) .kind {
      display: none;
    }
    /* A remark stands in for the speaker's name, because above the face it would cover a neighbour's. */
    ul:not(.dense):has(> :nth-child(4)) .bubble {
      bottom: -2px;
    }
  }
  /* A small ring has no space for these labels between the upper nodes. */
  @container (max-width: 280px) {
    .when,
    .votes {
      display: none;
    }
    .centre .signed {
      max-width: 6.5em;
      background: none;
      font-size: 0.75rem;
      line-height: 1.1;
      text-align: center;
    }
    /* A stance's second line would cover the name of the node above. Activity gives the reasons. */
    li :global(.stance) {
      bottom: calc(100% - 4px);
      box-sizing: content-box;
      max-height: 1lh;
      padding-block: 0;
      overflow: hidden;
      line-height: 1.4;
    }
    .centre .time {
      background: none;
    }
  }
</style>
