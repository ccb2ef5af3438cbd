<script lang="ts">
  import type { HTMLAttributes } from 'svelte/elements'

  /**
   * A bar that shows a fraction from 0 to 1. It is hidden from screen readers unless it has a role,
   * because the number beside it gives the same information.
   */
  let {
    share,
    tone = 'accent',
    ...rest
  }: { share: number; tone?: 'accent' | 'good' | 'warn' | 'bad' } & HTMLAttributes<HTMLSpanElement> = $props()
</script>

<span class="bar" aria-hidden={rest.role === undefined ? 'true' : undefined} {...rest}>
  <span
    class={{ started: share > 0 }}
    style:width="{100 * Math.max(0, Math.min(1, share))}%"
    style:background="var(--{tone})"
  ></span>
</span>

<style>
  .bar {
    display: block;
    height: 10px;
    border-radius: 99px;
    background: var(--raised);
    overflow: hidden;
  }
  .bar span {
    display: block;
    height: 100%;
    border-radius: 99px;
    transition: width var(--quick);
  }
  .started {
    min-width: 3px;
  }
</style>
