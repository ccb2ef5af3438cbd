<script lang="ts">
  import type { HTMLInputAttributes } from 'svelte/elements'
  import { plainNumber, readNumber, type NumberRule } from '../logic/typedNumber'

  /**
   * A number field for forms. It shows its error below the input and blocks submission through the
   * browser's form validation. While the text is invalid it reports null, because a valid prefix is
   * not the number that the user typed.
   */
  let {
    rule,
    value,
    onvalue,
    optional = false,
    ...rest
  }: {
    rule: NumberRule
    /** The value in units of the last decimal place, or null if the field is empty. */
    value: number | null
    onvalue: (value: number | null) => void
    /** Whether the field may be left empty. */
    optional?: boolean
  } & Omit<HTMLInputAttributes, 'value'> = $props()
  const errorId = $props.id()

  let input = $state<HTMLInputElement>()
  /**
   * The typed text and the value that resulted from it. The text is shown only while `value` still
   * matches.
   */
  let typed = $state.raw<{ text: string; value: number | null } | null>(null)
  const own = $derived(typed !== null && typed.value === value ? typed.text : null)
  const error = $derived(own === null ? '' : errorOf(own))

  $effect(() => input?.setCustomValidity(error))

  const isLeftOut = (text: string) => optional && text.trim() === ''
  function errorOf(text: string): string {
    const read = readNumber(text, rule)
    return read.ok || isLeftOut(text) ? '' : read.message
  }

  /** Suppresses the browser's validation bubble, which would cover the error below the field. */
  function point(event: Event & { currentTarget: HTMLInputElement }) {
    event.preventDefault()
    const { currentTarget } = event
    if (currentTarget.form?.querySelector('input:invalid') === currentTarget) currentTarget.focus()
  }

  function take(text: string) {
    const read = readNumber(text, rule)
    onvalue(read.ok ? Number(read.value) : null)
    typed = { text, value }
  }
</script>

<input
  {...rest}
  bind:this={input}
  inputmode="decimal"
  autocomplete="off"
  value={own ?? (value === null ? '' : plainNumber(BigInt(value), rule.places))}
  aria-invalid={error !== ''}
  aria-describedby={[rest['aria-describedby'], error === '' ? '' : errorId].filter(Boolean).join(' ') || undefined}
  oninvalid={point}
  oninput={event => take(event.currentTarget.value)}
  onblur={() => error === '' && (typed = null)}
/>
{#if error !== ''}<span id={errorId} class="error small" role="alert">{error}</span>{/if}

<style>
  .error {
    /* Give the error its own line, even when the field is in a row. */
    flex: 1 0 100%;
  }
  [aria-invalid='true'] {
    border-color: var(--bad);
  }
</style>
