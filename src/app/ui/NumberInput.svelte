<script lang="ts">
  import type { HTMLInputAttributes } from 'svelte/elements'
  import { formatForInput, parseNumber, type NumberRule } from './parseNumber.ts'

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
  const typedText = $derived(typed !== null && typed.value === value ? typed.text : null)
  const error = $derived(typedText === null ? '' : errorOf(typedText))

  $effect(() => input?.setCustomValidity(error))

  const isOmitted = (text: string) => optional && text.trim() === ''
  function errorOf(text: string): string {
    const parsed = parseNumber(text, rule)
    return parsed.ok || isOmitted(text) ? '' : parsed.message
  }

  /** Suppresses the browser's validation bubble, which would cover the error below the field. */
  function focusFirstInvalid(event: Event & { currentTarget: HTMLInputElement }) {
    event.preventDefault()
    const { currentTarget } = event
    if (currentTarget.form?.querySelector('input:invalid') === currentTarget) currentTarget.focus()
  }

  function handleInput(text: string) {
    const parsed = parseNumber(text, rule)
    onvalue(parsed.ok ? Number(parsed.value) : null)
    typed = { text, value }
  }
</script>

<input
  {...rest}
  bind:this={input}
  inputmode="decimal"
  autocomplete="off"
  value={typedText ?? (value === null ? '' : formatForInput(BigInt(value), rule.places))}
  aria-invalid={error !== ''}
  aria-describedby={[rest['aria-describedby'], error === '' ? '' : errorId].filter(Boolean).join(' ') || undefined}
  oninvalid={focusFirstInvalid}
  oninput={event => handleInput(event.currentTarget.value)}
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
