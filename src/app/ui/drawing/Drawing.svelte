<script lang="ts">
  import Avatar from '../avatars/Avatar.svelte'
  import { COLOUR, flatten, HEIGHT, WIDTH } from './marks.ts'
  import type { Mark, Marks } from './marks.ts'

  /** Draws marks so that they fill their container. The container describes them to a screen reader. */
  let { marks, width = WIDTH, height = HEIGHT }: { marks: Marks; width?: number; height?: number } = $props()
</script>

{#snippet draw(list: Mark[])}
  {#each list as mark, i (i)}
    {#if mark.kind === 'path'}
      <path
        d={mark.path}
        style:fill={mark.fill ?? 'none'}
        style:stroke={mark.stroke}
        fill-opacity={mark.tint}
        stroke-width={mark.width ?? 1.5}
        stroke-dasharray={mark.isDashed ? '3 5' : undefined}
      />
    {:else if mark.kind === 'text'}
      <text
        x={mark.at[0]}
        y={mark.at[1]}
        dy="0.35em"
        style:fill={mark.colour ?? COLOUR.text}
        font-size={mark.size ?? 13}
        font-weight={mark.isBold ? 700 : 500}
        text-anchor={mark.anchor ?? 'middle'}
      >
        {mark.text}
      </text>
    {:else if mark.kind === 'face'}
      <!-- Browsers disagree on whether CSS sizes a nested svg element, so the avatar fills one that has attributes. -->
      <svg x={mark.at[0] - mark.size / 2} y={mark.at[1] - mark.size / 2} width={mark.size} height={mark.size}>
        <Avatar known={mark.avatar} eyes={mark.eyes} size="100%" />
      </svg>
    {:else}
      <g transform="translate({mark.at.join()}) scale({mark.scale})" opacity={mark.opacity}>
        {@render draw(mark.marks)}
      </g>
    {/if}
  {/each}
{/snippet}

<svg class="drawing" viewBox="0 0 {width} {height}" aria-hidden="true">{@render draw(flatten(marks))}</svg>

<style>
  svg {
    overflow: visible;
  }
  .drawing {
    display: block;
    width: 100%;
    height: 100%;
    font-variant-numeric: tabular-nums;
    stroke-linecap: round;
    stroke-linejoin: round;
    user-select: none;
  }
</style>
