<script lang="ts">
  import { commonText } from '../../i18n/index.ts'
  import { useApp } from '../../session/appContext.ts'
  import type { Question } from '../../session/question.ts'

  /** A "Why?" button to place next to its subject. All such buttons open the same panel. */
  let { about }: { about: Question } = $props()
  const { overlay } = useApp()
</script>

<button type="button" onclick={() => Object.assign(overlay, { question: about, open: 'why' })} aria-haspopup="dialog">
  {commonText.why}
</button>

<style>
  button {
    min-width: var(--target);
    min-height: var(--target);
    margin-block: -0.6rem;
    padding: 0;
    border: 0;
    background: none;
    color: var(--accent);
    font-weight: 700;
    text-decoration: underline;
    text-underline-offset: 0.2em;
  }
</style>
