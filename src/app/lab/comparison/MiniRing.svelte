<script lang="ts">
  import { useAvatars } from '#app/session/appContext'
  import Avatar from '#app/ui/avatars/Avatar.svelte'
  import type { Moment } from '../moment.ts'

  /**
   * A small ring that shows each node's progress at one moment: an arc for its share of the votes,
   * a green arc for its commit votes, and a double green line once its block is final.
   */
  let { moment, size }: { moment: Moment; size: number } = $props()
  const avatarOf = useAvatars()

  /** Smaller nodes than this are drawn as dots, and smaller ones than the second have no eyes. */
  const MIN_AVATAR_PX = 11
  const MIN_EYES_PX = 24
  /** A ring of at least this size has room for the block in its centre. */
  const CENTRE_PX = 150

  const count = $derived(moment.nodeStates.length)
  /** The radius of a node's halo, at which neighbouring halos almost touch. */
  const halo = $derived.by(() => {
    const sine = Math.sin(Math.PI / count)
    return Math.min(size * (size < CENTRE_PX ? 0.16 : 0.125), (0.46 * size * sine) / (1 + sine))
  })
  const avatarSize = $derived(halo * 1.25)
  const stroke = $derived(Math.max(1.5, halo / 6))
  const nodes = $derived(
    moment.nodeStates.map((state, node) => {
      const [angle, radius] = [Math.PI * (1 + (2 * node) / count), size / 2 - halo - 2]
      const share = (state.isNotarised ? state.finalVotes : state.votes).length / count
      return { ...state, share, x: size / 2 + Math.cos(angle) * radius, y: size / 2 + Math.sin(angle) * radius }
    })
  )
  const cuts = $derived(
    nodes.flatMap((_, node) => {
      const { partition } = moment
      if (partition === null || partition.includes(node) === partition.includes((node + 1) % count)) return []
      const angle = Math.PI * (1 + (2 * node + 1) / count)
      return [`M${size / 2} ${size / 2}l${(Math.cos(angle) * size) / 2} ${(Math.sin(angle) * size) / 2}`]
    })
  )
</script>

<div class="ring" style:width="{size}px" style:height="{size}px" aria-hidden="true">
  <svg viewBox="0 0 {size} {size}">
    <path class="cut" d={cuts.join('')} />
    {#each nodes as { x, y, share, isDown, isFinal, isNotarised }, node (node)}
      {#if avatarSize < MIN_AVATAR_PX}
        <circle cx={x} cy={y} r={halo * 0.7} opacity={isDown ? 0.2 : 1} style:fill={avatarOf(String(node)).fill} />
      {/if}
      {#if isFinal && !isDown}
        <circle class="good" cx={x} cy={y} r={halo} stroke-width="1.3" />
        {#if avatarSize >= MIN_AVATAR_PX}<circle class="good" cx={x} cy={y} r={halo - stroke} stroke-width="1.3" />{/if}
      {:else if !isDown && moment.timeline !== null}
        <circle class="empty" cx={x} cy={y} r={halo - stroke / 2} />
        <circle
          class={isNotarised ? 'good' : 'votes'}
          cx={x}
          cy={y}
          r={halo - stroke / 2}
          stroke-width={stroke}
          pathLength="1"
          stroke-dasharray="{share} 1"
          transform="rotate(-90 {x} {y})"
        />
      {/if}
    {/each}
  </svg>
  {#if avatarSize >= MIN_AVATAR_PX}
    {#each nodes as { x, y, isDown }, node (node)}
      <span class={{ down: isDown }} style:left="{x}px" style:top="{y}px">
        <Avatar
          publicKey={String(node)}
          size="{avatarSize}px"
          eyes={isDown ? 'crossed' : avatarSize < MIN_EYES_PX ? 'none' : 'open'}
        />
      </span>
    {/each}
  {/if}
  {#if size >= CENTRE_PX && moment.timeline !== null}
    <b class={{ notarised: nodes.some(each => each.isNotarised), final: nodes.some(each => each.isFinal) }}>
      #{moment.timeline.height}
    </b>
  {/if}
</div>

<style>
  .ring {
    position: relative;
  }
  .ring > svg {
    display: block;
    fill: none;
  }
  .good {
    stroke: var(--good);
  }
  .votes {
    stroke: var(--accent);
  }
  .empty {
    stroke: var(--edge);
    stroke-width: 0.8;
  }
  .cut {
    stroke: var(--bad);
    stroke-width: 2;
    stroke-dasharray: 4 3;
  }
  span,
  b {
    position: absolute;
    display: flex;
    translate: -50% -50%;
  }
  .down {
    opacity: 0.5;
  }
  b {
    top: 50%;
    left: 50%;
    padding: 3px 10px;
    border: 2px dashed var(--edge);
    border-radius: 10px;
    background: var(--card);
  }
  .notarised {
    border: 2px solid var(--accent);
  }
  .final {
    border: 4px double var(--good);
  }
</style>
