<script lang="ts" generics="Kind extends string">
  import type { Snippet } from 'svelte'
  import type { TransactionIntent } from '../../../bridge/api'
  import { nodeText } from '../../i18n/node'
  import { useApp } from '../../shell/appContext'
  import { formatAmount } from '../../ui/formatAmount'
  import { shortHash } from '../../ui/format'
  import { AMOUNT, parseNumber } from '../../ui/parseNumber'

  /** A form that submits a transaction for an amount, and then shows an error or a confirmation. */
  let {
    id,
    actions,
    intent,
    describeSent,
    children
  }: {
    id: string
    /** The buttons in display order. Enter triggers the first one that is enabled. */
    actions: readonly { kind: Kind; text: string; disabled?: boolean }[]
    /**
     * Builds the transaction request.
     * @param amount The amount in thousandths of a unit, or an empty string if the input is
     *   invalid.
     * @returns The request, or an error message about the form's other fields.
     */
    intent: (kind: Kind, amount: string) => TransactionIntent | string
    /**
     * Describes the submitted transaction for the confirmation message.
     * @param amount The amount, formatted for display.
     */
    describeSent: (sent: TransactionIntent, amount: string) => string
    children?: Snippet<[errorId: string]>
  } = $props()
  const { session } = useApp()

  let amount = $state('')
  let error = $state('')
  let sent = $state('')

  async function send(kind: Kind | undefined) {
    sent = error = ''
    if (kind === undefined) return
    const parsed = parseNumber(amount, AMOUNT)
    const thousandths = parsed.ok ? String(parsed.value) : ''
    const request = intent(kind, thousandths)
    if (typeof request === 'string' || !parsed.ok) {
      error = typeof request === 'string' ? request : parsed.ok ? '' : parsed.message
      return
    }
    const result = await session.tab.submit(request)
    if (!result.ok) {
      error = result.message
      return
    }
    sent = nodeText.sentAmount(describeSent(request, formatAmount(thousandths)), shortHash(result.value.id))
    amount = ''
  }
</script>

<form
  class="stack"
  onsubmit={event => (event.preventDefault(), send(actions.find(each => !each.disabled)?.kind))}
  novalidate
>
  {@render children?.(`${id}-error`)}
  <label for="{id}-amount">{nodeText.transferAmount}</label>
  <div class="row actions">
    <input id="{id}-amount" inputmode="decimal" bind:value={amount} autocomplete="off" aria-describedby="{id}-error" />
    {#each actions as action, i (action.kind)}<button
        class="button"
        type={i === 0 ? 'submit' : 'button'}
        disabled={action.disabled}
        onclick={i === 0 ? undefined : () => send(action.kind)}>{action.text}</button
      >{/each}
  </div>
  <p id="{id}-error" class="error" role="alert">{error}</p>
  {#if sent !== ''}<p role="status">{sent}</p>{/if}
</form>

<style>
  .row input {
    flex: 1 1 8rem;
    width: auto;
    min-width: 0;
  }
</style>
