<script lang="ts">
  import { statusLineText } from '#app/i18n/class/statusLine'
  import { statusLine } from './statusLine.ts'
  import type { Student } from './student.svelte.ts'

  /** What is left of the class's card while a student works on a phone. Its button shows and hides the rest. */
  let { student, isOpen = $bindable() }: { student: Student; isOpen: boolean } = $props()
  // The node's problems have their own banner.
  const line = $derived(statusLine(student, 'fine'))
  const button = $derived(isOpen ? statusLineText.buttons.hide : line.button)
</script>

<div data-tone={line.tone}>
  <p role="status">{line.text}</p>
  <button
    class="button"
    type="button"
    aria-label={button.name}
    aria-expanded={isOpen}
    onclick={() => (isOpen = !isOpen)}
  >
    {button.label}
  </button>
</div>

<style>
  div {
    display: flex;
    align-items: center;
    gap: var(--gap-2);
  }
  p {
    flex: 1;
    font-size: 0.875rem;
    font-weight: 650;
    line-height: 1.3;
  }
  [data-tone='warn'] p {
    padding: var(--gap-1) var(--gap-2);
    border-radius: var(--radius-small);
    background: var(--warn-soft);
  }
  button {
    flex: none;
    padding-inline: var(--gap-3);
    font-size: 0.875rem;
  }
</style>
