<script lang="ts">
  import { useAvatars } from '../../session/appContext.ts'
  import type { Avatar as AvatarData } from '../../session/avatars/avatars.ts'

  /**
   * A node's avatar. Eyes need a size of at least 28 px, so callers omit them on smaller avatars.
   */
  let {
    publicKey = '',
    known,
    size = '1.15em',
    eyes = 'none',
    gaze = [0, 0.3]
  }: {
    publicKey?: string
    /** The avatar to draw, for pages that have no node to look it up by public key. */
    known?: AvatarData
    size?: string
    /**
     * Open eyes mean online, closed eyes mean asleep, and crossed eyes mean cut off or switched
     * off.
     */
    eyes?: 'none' | 'open' | 'closed' | 'crossed'
    /** The offset of the pupils to the right and down, where 1 is the rim of the eye. */
    gaze?: readonly [x: number, y: number]
  } = $props()
  // svelte-ignore state_referenced_locally
  const avatarOf = known ? null : useAvatars()
  const avatar = $derived(known ?? avatarOf!(publicKey))
  const [centreX, y, eyeOffset, radius] = $derived(avatar.outline.eyes)
</script>

<svg viewBox="0 0 24 24" aria-hidden="true" style:width={size} style:height={size} style:--fill={avatar.fill}>
  <path class="body" d={avatar.outline.path} />
  {#if eyes !== 'none'}
    {#each [centreX - eyeOffset, centreX + eyeOffset] as x (x)}
      {#if eyes === 'open'}
        <circle class="white" cx={x} cy={y} r={radius} />
        <circle cx={x + gaze[0] * radius * 0.4} cy={y + gaze[1] * radius * 0.4} r={radius * 0.55} />
      {:else if eyes === 'closed'}
        <path class="line" d="M{x - radius * 0.85} {y}q{radius * 0.85} {radius * 0.9} {radius * 1.7} 0" />
      {:else}
        <path
          class="line"
          d="M{x - radius * 0.7} {y - radius * 0.7}l{radius * 1.4} {radius * 1.4}m0 {-radius * 1.4}l{-radius *
          1.4} {radius * 1.4}"
        />
      {/if}
    {/each}
  {/if}
  {#if avatar.mouth}<circle cx={centreX} cy={y + radius + 2.2} r="1.3" />{/if}
</svg>

<style>
  svg {
    flex: none;
    overflow: visible;
    vertical-align: -0.2em;
    fill: var(--ink);
  }
  .body {
    fill: var(--fill);
    stroke: light-dark(var(--ink), var(--fill));
    stroke-width: 1.3;
    stroke-linejoin: round;
  }
  .white {
    fill: var(--paper);
    stroke: var(--ink);
    stroke-width: 0.5;
  }
  .line {
    fill: none;
    stroke: var(--ink);
    stroke-width: 0.9;
    stroke-linecap: round;
  }
</style>
