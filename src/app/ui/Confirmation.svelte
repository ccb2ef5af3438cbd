<script lang="ts">
  import { onDestroy } from 'svelte'
  import type { Snippet } from 'svelte'
  import { returnFocus } from './returnFocus.ts'

  interface Props {
    /** Names the step for a screen reader. */
    name: string
    labels: { yes: string; no: string }
    /** Whether the step deletes something. */
    isDestructive?: boolean
    onyes: () => unknown
    onno: () => void
    children: Snippet
  }
  /** Asks the user to confirm a step. It takes the focus, and gives it back to the control that opened it. */
  let { name, labels, isDestructive = false, onyes, onno, children }: Props = $props()
  const opener = document.activeElement
  let box: HTMLElement
  onDestroy(() => {
    if (opener instanceof HTMLElement) returnFocus(opener, box, { preventScroll: true })
  })
</script>

<div class="caution stack" role="alert" aria-label={name} tabindex="-1" bind:this={box} {@attach self => self.focus()}>
  {@render children()}
  <div class="actions">
    <button class={['button', { danger: isDestructive }]} type="button" onclick={() => onyes()}>{labels.yes}</button>
    <button class="button" type="button" onclick={onno}>{labels.no}</button>
  </div>
</div>

<style>
  .caution {
    flex: 1 1 100%;
    padding-block: var(--gap-3);
    outline: none;
    overflow-wrap: anywhere;
  }
</style>
