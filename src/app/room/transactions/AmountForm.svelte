<script lang="ts" generics="Kind extends string">
  import { tick, type Snippet } from 'svelte'
  import type { TransactionIntent } from '#shared/api'
  import type { TransactionView } from '#shared/views/chain'
  import { accountText } from '../../i18n/chain/account.ts'
  import { useApp } from '../../session/appContext.ts'
  import { Submission } from './submission.svelte.ts'
  import TransactionFate from './TransactionFate.svelte'
  import { AMOUNT, parseNumber } from '../../ui/parseNumber.ts'

  /** A form that submits a transaction for an amount, and then shows an error or its fate. */
  let {
    actions,
    intent,
    isOwn,
    amount = $bindable(''),
    hint = '',
    children
  }: {
    /** The buttons in display order. Enter triggers the first one that is enabled. */
    actions: readonly { kind: Kind; text: string; disabled?: boolean }[]
    /**
     * Builds the transaction request.
     * @param amount The amount in thousandths of a unit, or an empty string if the input is
     *   invalid.
     * @returns The request, or an error message about the form's other fields.
     */
    intent: (kind: Kind, amount: string) => TransactionIntent | string
    /** Recognises a transaction that this form could have sent. */
    isOwn: (transaction: TransactionView) => boolean
    /** The amount as it is typed. */
    amount?: string
    /** Follows the amount's label. */
    hint?: string
    /** The fields above the amount. */
    children?: Snippet<[errorId: string]>
  } = $props()
  const { session } = useApp()
  const id = $props.id()

  let outcome = $state<HTMLElement>()
  const submission = new Submission(session, transaction => isOwn(transaction))

  async function send(kind: Kind | undefined) {
    if (kind === undefined) return
    const parsed = parseNumber(amount, AMOUNT)
    const thousandths = parsed.ok ? String(parsed.value) : ''
    const request = intent(kind, thousandths)
    if (typeof request === 'string') submission.refusal = request
    else if (!parsed.ok) submission.refusal = parsed.message
    else if (await submission.send(request)) amount = ''
    await tick()
    outcome?.scrollIntoView({ block: 'nearest' })
  }
</script>

<form
  class="stack"
  onsubmit={event => (event.preventDefault(), send(actions.find(each => !each.disabled)?.kind))}
  novalidate
>
  {@render children?.(`${id}-error`)}
  <label for="{id}-amount">{accountText.send.amount} <span class="muted">{hint}</span></label>
  <div class="row actions">
    <input id="{id}-amount" inputmode="decimal" bind:value={amount} autocomplete="off" aria-describedby="{id}-error" />
    {#each actions as action, i (action.kind)}
      <button
        class={['button', i === 0 && 'primary']}
        type={i === 0 ? 'submit' : 'button'}
        disabled={action.disabled}
        onclick={i === 0 ? undefined : () => send(action.kind)}
      >
        {action.text}
      </button>
    {/each}
  </div>
  <div class="outcome" bind:this={outcome}>
    <p id="{id}-error" class="error" role="alert">{submission.refusal}</p>
    <TransactionFate id={submission.id} isDescribed />
  </div>
</form>

<style>
  /* Clears the navigation bar of a phone. */
  .outcome {
    scroll-margin-bottom: calc(var(--bottom-bar) + 1.4rem);
  }
  .row input {
    flex: 1 1 8rem;
    width: auto;
    min-width: 0;
  }
</style>
