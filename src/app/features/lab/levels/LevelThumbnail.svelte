<script lang="ts">
  import Avatar from '../../../ui/avatars/Avatar.svelte'
  import { layoutOf, type Point } from '../diagram/layout'
  import { firstNodes } from '../scriptedFaults'
  import { GOAL_ICONS } from './goalIcons'
  import type { Level } from './levels'

  /**
   * A level's ring of nodes with the faults that it starts with, around an icon for its goal. All
   * coordinates are percentages of the picture's width.
   */
  let { level }: { level: Level } = $props()

  /** The distance of the nodes from the centre. */
  const RING_RADIUS = 33
  /** The size of a desktop diagram, whose arrangement of the nodes the thumbnail repeats. */
  const DIAGRAM = { width: 1200, height: 400 }

  const faults = $derived(level.script.acts.filter(act => !level.isHidden || act.do === 'off'))
  const places = $derived.by(() => {
    const { nodes, centre, radius } = layoutOf(DIAGRAM.width, DIAGRAM.height, level.script.nodes)
    const scale = RING_RADIUS / radius
    return nodes.map(({ x, y }) => ({ x: 50 + (x - centre.x) * scale, y: 50 + (y - centre.y) * scale }))
  })
  const has = (node: number, kind: 'off' | 'slow' | 'lie') => faults.some(act => act.do === kind && act.node === node)

  /** Returns the point of the ring, or of a larger circle, midway between some nodes. */
  function between(nodes: readonly number[], radius: number): Point & { degrees: number } {
    const sum = (axis: keyof Point) => nodes.reduce((all, node) => all + places[node]![axis] - 50, 0)
    const angle = Math.atan2(sum('y'), sum('x'))
    return { x: 50 + radius * Math.cos(angle), y: 50 + radius * Math.sin(angle), degrees: (angle * 180) / Math.PI }
  }
</script>

<span class="thumbnail {level.chapter}" aria-hidden="true">
  <svg viewBox="0 0 100 100">
    {#each faults as act, i (i)}
      {#if act.do === 'split'}
        <path
          class="partition"
          transform="rotate({between(act.left, 0).degrees} 50 50)"
          d="M56 1l6 8-6 8 7 8-3 8 7 8-3 9 3 9-7 8 3 8-7 8 6 8-6 8"
        />
      {:else if act.do === 'lose'}
        {@const { x, y } = between([act.message.from, act.message.to], RING_RADIUS)}
        <path class="fault" d="M{x - 4} {y - 4}l8 8m0-8l-8 8" />
      {:else if act.do === 'slow'}
        {@const { x, y } = places[act.node]!}
        <path class="slow" d="M{x + 3} {y + 15}h9m-6 5h9" />
      {:else if act.do === 'lie'}
        {@const { x, y } = places[act.node]!}
        <path class="fault" d="M{x - 5} {y - 12}l-2-5m12 5l2-5" />
      {/if}
    {/each}
    <path class="goal" transform="translate(35.6 35.6) scale(1.2)" d={GOAL_ICONS[level.name]} />
  </svg>
  {#each firstNodes(level.script.nodes) as node (node)}
    <i class={{ down: has(node, 'off') }} style:left="{places[node]!.x}%" style:top="{places[node]!.y}%">
      <Avatar
        publicKey={String(node)}
        size="100%"
        eyes={has(node, 'off') ? 'crossed' : has(node, 'lie') ? 'closed' : 'open'}
      />
    </i>
  {/each}
</span>

<style>
  .thumbnail {
    --goal: var(--accent);
    position: absolute;
    inset: 0;
  }
  .break {
    --goal: var(--bad);
  }
  .repair {
    --goal: var(--good);
  }
  .design {
    --goal: var(--warn);
  }
  svg {
    display: block;
    fill: none;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
  .goal {
    stroke: var(--goal);
    stroke-width: 2.2;
  }
  .partition {
    stroke: var(--text);
    stroke-width: 3.5;
  }
  .fault {
    stroke: var(--bad);
    stroke-width: 2.8;
  }
  .slow {
    stroke: var(--muted);
    stroke-width: 2.5;
  }
  i {
    position: absolute;
    width: 24%;
    height: 24%;
    line-height: 0;
    translate: -50% -50%;
  }
  .down {
    opacity: 0.35;
  }
</style>
