<script lang="ts">
  import { cleanPastedHex } from '../../../core/encoding/pastedText'
  import { nodeText } from '../../i18n/node'
  import { useApp } from '../../shell/appContext'
  import { shortHash } from '../../ui/format'
  import AmountForm from './AmountForm.svelte'
  import { isolate } from '../../../core/text/direction'
  import Disclosure from '../../ui/Disclosure.svelte'
  import { proofLinkText } from '../../i18n/proofLink'
  import { formatAmount } from '../../ui/formatAmount'
  import ProofLink from '../proofs/ProofLink.svelte'

  /** Shows the balance, and sends an amount to an agent chosen by name or by public key. */
  const { session } = useApp()

  /**
   * The most agents in the drop-down list. Other agents can be reached by typing their public key.
   */
  const MAX_AGENTS_LISTED = 100
  const OTHER = 'other'

  let chosen = $state('')
  let typed = $state('')
  const me = $derived(session.node.me)
  const agents = $derived(session.node.others.slice(0, MAX_AGENTS_LISTED))
  const to = $derived(cleanPastedHex(chosen === OTHER || agents.length === 0 ? typed : chosen))
</script>

<Disclosure
  id="transfer"
  title={nodeText.sections.transfer}
  summary={me ? nodeText.summaries.transfer(formatAmount(me.balance)) : nodeText.summaries.membership.unknown}
>
  {#if me}
    <p>
      {nodeText.balance}: <strong>{formatAmount(me.balance)}</strong><ProofLink
        subject={`agent/${me.publicKey}`}
        what={proofLinkText.balance}
      />
    </p>
  {/if}
  <AmountForm
    id="transfer"
    actions={[{ kind: 'transfer', text: nodeText.transferDo }]}
    intent={(kind, amount) => (/^[0-9a-f]{64}$/.test(to) ? { kind, to, amount } : nodeText.transferBadTo)}
    isOwn={({ kind }) => kind === 'transfer'}
  >
    {#snippet children(errorId)}
      {#if agents.length > 0}
        <label for="transfer-to">{nodeText.transferTo}</label>
        <select id="transfer-to" bind:value={chosen}>
          <option value="" disabled>{nodeText.transferPick}</option>
          {#each agents as agent (agent.publicKey)}<option value={agent.publicKey}
              >{isolate(agent.name)} ({shortHash(agent.agentId)})</option
            >{/each}
          <option value={OTHER}>{nodeText.transferOther}</option>
        </select>
      {/if}
      {#if chosen === OTHER || agents.length === 0}
        <label for="transfer-id">{agents.length === 0 ? nodeText.transferTo : nodeText.transferOther}</label>
        <input
          id="transfer-id"
          class="mono"
          bind:value={typed}
          autocomplete="off"
          spellcheck="false"
          aria-describedby={errorId}
        />
      {/if}
    {/snippet}
  </AmountForm>
</Disclosure>
