<script lang="ts">
  import { whatIfText as text } from '../i18n/lab/whatIf.ts'
  import type { Lab } from './labState.svelte.ts'
  import { trackLastChange } from './whatIf/lastChange.svelte.ts'

  /** States the effect of the user's last change, and offers to compare the runs. */
  let { lab, oncompare }: { lab: Lab; oncompare: () => void } = $props()

  const change = trackLastChange(() => lab)
</script>

<section aria-label={text.summary}>
  <b>{change.effect?.headline ?? text.measuring}</b>
  <button class="button primary" type="button" onclick={oncompare}>{text.open}</button>
</section>

<style>
  section {
    display: flex;
    flex: 1 1 24rem;
    align-items: center;
    justify-content: flex-end;
    gap: var(--gap-3);
    line-height: 1.25;
  }
  button {
    flex: none;
  }
</style>
