<script lang="ts">
  import { untrack } from 'svelte'
  import type { TransactionIntent } from '#shared/api'
  import type { Hex } from '#shared/hex'
  import { cleanPastedHex } from '#core/encoding/pastedText'
  import { accountText } from '../../i18n/chain/account.ts'
  import { keptFields } from '../../session/drafts/keptFields.svelte.ts'
  import { useApp } from '../../session/appContext.ts'
  import AgentLabel from '../../ui/AgentLabel.svelte'
  import AgentSearch from '../../ui/AgentSearch.svelte'
  import AwayTag from '../../ui/AwayTag.svelte'
  import { formatBalance } from '../../i18n/formatAmount.ts'
  import AmountForm from './AmountForm.svelte'
  import { recipientOf } from './outcomeNotices.ts'
  import { orderedRecipients } from './recipientOrder.svelte.ts'
  import { VERBATIM } from '../../ui/verbatim.ts'

  /** Sends units to `recipient`, or else to an agent that the user chooses by name or by public key. */
  let { recipient }: { recipient?: Hex } = $props()
  const { session } = useApp()
  const id = $props.id()
  const text = accountText.send

  /** The most agents listed, which is enough for a class. A search finds the others. */
  const MAX_AGENTS_LISTED = 36
  /** A phone shows this many without scrolling in a list of two rows. */
  const MAX_AGENTS_IN_SHORT_LIST = 3
  const OTHER = 'other'

  const empty = $state({ chosen: '', typed: '', isForTrust: false, amount: '' })
  // A dialog for one recipient starts empty.
  const fields = untrack(() => (recipient === undefined ? keptFields('send', empty) : empty))
  const { chosen, typed, isForTrust } = $derived(fields)
  const { me } = $derived(session.node)
  const recipients = orderedRecipients(session.node, MAX_AGENTS_LISTED)
  const { agents } = $derived(recipients)
  // In a large room, a light node learns who is present only while it follows the social activity.
  $effect(() => (session.full || recipient !== undefined ? undefined : session.tab.social.subscribe()))
  /** The list's height is chosen once, so that an arrival does not move the fields below it. */
  const isTall = untrack(() => agents.length > MAX_AGENTS_IN_SHORT_LIST)

  function intent(amount: string): TransactionIntent | string {
    const to =
      recipient ??
      (chosen === OTHER ? cleanPastedHex(typed) : agents.find(each => each.publicKey === chosen)?.publicKey)
    if (to === undefined) return text.noRecipient
    if (!/^[0-9a-f]{64}$/.test(to)) return text.badKey
    return isForTrust ? { kind: 'interact', to, what: 'offer', amount } : { kind: 'transfer', to, amount }
  }
</script>

<AmountForm
  bind:amount={fields.amount}
  actions={[{ kind: 'send', text: text.submit }]}
  intent={(_, amount) => intent(amount)}
  isOwn={sent => (recipient === undefined ? recipientOf(sent) !== null : recipientOf(sent) === recipient)}
  hint={recipient !== undefined && me ? text.owned(formatBalance(me.balance)) : ''}
>
  {#snippet children(errorId)}
    {#if recipient === undefined}
      <fieldset>
        <legend>{text.to}</legend>
        <AgentSearch {agents} limit={MAX_AGENTS_LISTED} chosen={[chosen]}>
          {#snippet children(found)}
            <div class={['recipients', 'actions', { isTall }]}>
              {#each found as { publicKey, name } (publicKey)}
                <label class="button">
                  <input type="radio" name={id} value={publicKey} bind:group={fields.chosen} />
                  <AgentLabel {publicKey} {name} />
                  <AwayTag {publicKey} />
                </label>
              {/each}
              {#if agents.length === 0}<p class="muted">{text.nobody}</p>{/if}
            </div>
          {/snippet}
        </AgentSearch>
        <label class="check">
          <input type="radio" name={id} value={OTHER} bind:group={fields.chosen} />
          {text.other}
        </label>
      </fieldset>
    {/if}
    {#if chosen === OTHER}
      <label for={id}>{text.key}</label>
      <input {id} class="mono" bind:value={fields.typed} {...VERBATIM} aria-describedby={errorId} />
    {/if}
    <label class="check">
      <input type="checkbox" bind:checked={fields.isForTrust} />
      <span>{text.forTrust} <span class="below muted small">{text.forTrustNote}</span></span>
    </label>
  {/snippet}
</AmountForm>

<style>
  /* A longer list scrolls. Each height cuts a row in half, which shows that there is more. */
  .recipients {
    align-content: start;
    height: 8.25rem;
    margin: var(--gap-1) calc(-1 * var(--gap-1)) 0;
    padding: var(--gap-1);
    overflow-y: auto;
  }
  .isTall {
    height: 11.5rem;
  }
  .button {
    position: relative;
    max-width: 100%;
    padding-inline: var(--gap-3);
    cursor: pointer;
  }
  .button > :global(span) {
    min-width: 0;
  }
  .button:has(:checked) {
    border-color: var(--accent);
    background: var(--accent-soft);
  }
</style>
