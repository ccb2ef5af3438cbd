<script lang="ts">
  import type { TransactionIntent } from '#bridge/api'
  import type { Hex } from '#bridge/hex'
  import { cleanPastedHex } from '#core/encoding/pastedText'
  import { accountText } from '../../i18n/chain/account'
  import { useApp } from '../../shell/appContext'
  import AgentLabel from '../../ui/AgentLabel.svelte'
  import AgentSearch from '../../ui/AgentSearch.svelte'
  import { formatBalance } from '../../ui/formatAmount'
  import { withClassNames } from '../classroom/classNames'
  import { openClass } from '../classroom/openClass.svelte'
  import AmountForm from './AmountForm.svelte'
  import { recipientOf } from './outcomeNotices'
  import { VERBATIM } from '../../ui/verbatim'

  /** Sends units to `recipient`, or else to an agent that the user chooses by name or by public key. */
  let { recipient }: { recipient?: Hex } = $props()
  const { session } = useApp()
  const id = $props.id()
  const text = accountText.send

  /** The most agents listed, which is enough for a class. A search finds the others. */
  const MAX_AGENTS_LISTED = 36
  const OTHER = 'other'

  let chosen = $state('')
  let typed = $state('')
  let isForTrust = $state(false)
  const { me, recipients } = $derived(session.node)
  const agents = $derived(withClassNames(recipients, openClass.board))
  const needsKey = $derived(recipient === undefined && (chosen === OTHER || agents.length === 0))

  function intent(amount: string): TransactionIntent | string {
    const to =
      recipient ?? (needsKey ? cleanPastedHex(typed) : agents.find(each => each.publicKey === chosen)?.publicKey)
    if (to === undefined) return text.noRecipient
    if (!/^[0-9a-f]{64}$/.test(to)) return text.badKey
    return isForTrust ? { kind: 'interact', to, what: 'offer', amount } : { kind: 'transfer', to, amount }
  }
</script>

<AmountForm
  actions={[{ kind: 'send', text: text.submit }]}
  intent={(_, amount) => intent(amount)}
  isOwn={sent => (recipient === undefined ? recipientOf(sent) !== null : recipientOf(sent) === recipient)}
  hint={recipient !== undefined && me ? text.owned(formatBalance(me.balance)) : ''}
>
  {#snippet children(errorId)}
    {#if recipient === undefined && agents.length > 0}
      <fieldset>
        <legend>{text.to}</legend>
        <AgentSearch {agents} limit={MAX_AGENTS_LISTED} chosen={[chosen]}>
          {#snippet children(found)}
            <div class="recipients actions" style:margin-top="var(--gap-2)">
              {#each [...found.toSorted( (a, b) => a.name.localeCompare(b.name) ), { publicKey: OTHER, name: text.other }] as { publicKey, name } (publicKey)}
                <label class="button">
                  <input type="radio" name={id} value={publicKey} bind:group={chosen} />
                  {#if publicKey === OTHER}{name}{:else}<AgentLabel {publicKey} {name} />{/if}
                </label>
              {/each}
            </div>{/snippet}
        </AgentSearch>
      </fieldset>
    {/if}
    {#if needsKey}
      <label for={id}>{text.key}</label>
      <input {id} class="mono" bind:value={typed} {...VERBATIM} aria-describedby={errorId} />
    {/if}
    <label class="check">
      <input type="checkbox" bind:checked={isForTrust} />
      <span>{text.forTrust} <span class="below muted small">{text.forTrustNote}</span></span>
    </label>
  {/snippet}
</AmountForm>

<style>
  /* A large room scrolls. The height cuts a row in half, which shows that there is more. */
  .recipients:has(:nth-child(9)) {
    max-height: 11.5rem;
    overflow-y: auto;
  }
  .button {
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
