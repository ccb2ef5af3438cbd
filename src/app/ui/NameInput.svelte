<script lang="ts">
  import type { Snippet } from 'svelte'
  import type { HTMLInputAttributes } from 'svelte/elements'
  import { nameProblem } from './nameFeedback.ts'

  /**
   * A field for a name in any script, which reports a problem as the user types. It never changes
   * or cuts the text, because that would break an input method (IME) in the middle of a word.
   */
  let {
    value = $bindable(),
    rejection = $bindable(''),
    note = '',
    children,
    ...attributes
  }: Omit<HTMLInputAttributes, 'value' | 'children'> & {
    value: string
    /** Why the form did not accept the name. It is cleared when the user edits the name. */
    rejection?: string
    /** Shown below the field while there is no error. */
    note?: string
    /** Buttons to place beside the field. */
    children?: Snippet
  } = $props()
  const id = $props.id()

  /** The problem from before an input method began a word, whose drafts are not judged. */
  let heldProblem = $state<string | null>(null)
  const problem = $derived(value.trim() === '' ? '' : nameProblem(value))
  const error = $derived(rejection || (problem && (heldProblem ?? problem)))
</script>

<div class="stack">
  <div class="actions">
    <input
      dir="auto"
      autocomplete="off"
      autocorrect="off"
      spellcheck="false"
      {...attributes}
      aria-invalid={error !== ''}
      aria-describedby={error || note ? id : undefined}
      bind:value
      oninput={() => (rejection = '')}
      oncompositionstart={() => (heldProblem = problem)}
      oncompositionend={() => (heldProblem = null)}
    />
    {@render children?.()}
  </div>
  {#if error}<p {id} class="error" role="alert">{error}</p>{:else if note}<p {id} class="small muted">{note}</p>{/if}
</div>

<style>
  input {
    flex: 1 1 10rem;
    width: auto;
    min-width: 0;
  }
  p {
    overflow-wrap: anywhere;
  }
</style>
