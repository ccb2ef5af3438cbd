<script lang="ts">
  import { t } from '../../i18n'
  import { keyLockText } from '../../i18n/keyLock'
  import { nodeText } from '../../i18n/node'
  import { proofLinkText } from '../../i18n/proofLink'
  import { useApp } from '../../shell/appContext'
  import { formatAmount } from '../../ui/formatAmount'
  import { saveFile } from '../../ui/saveFile'
  import AgentLabel from '../../ui/AgentLabel.svelte'
  import Field from '../../ui/Field.svelte'
  import ProofLink from '../proofs/ProofLink.svelte'
  import PassphraseDialog from './PassphraseDialog.svelte'
  import ImportKeyDialog from './ImportKeyDialog.svelte'

  /**
   * Shows the identity of this tab's agent, and lets the user export, import or encrypt its key.
   */
  const { session, announcer } = useApp()
  const status = $derived(session.node.status)
  const me = $derived(session.node.me)
  let isImportDialogOpen = $state(false)
  let isPassphraseDialogOpen = $state(false)
  const protection = $derived(session.tab.key.protection)

  async function exportKey() {
    const result = await session.tab.ask(api => api.exportKey())
    if (result.ok) saveFile(nodeText.keyFile(status?.name ?? 'agent'), result.value)
    announcer.announceNow(result.ok ? nodeText.saved : nodeText.failed(nodeText.exportKey, result.message))
  }
</script>

<section class="card" aria-label={nodeText.sections.identity}>
  <h2>{nodeText.sections.identity}</h2>
  {#if status}
    <dl>
      <Field name={nodeText.name}><AgentLabel publicKey={status.publicKey} name={status.name} /></Field>
      <Field name={nodeText.agentId} value={status.agentId} copy />
      <Field name={t.publicKey} value={status.publicKey} copy />
      {#if me}<Field name={nodeText.balance}
          >{formatAmount(me.balance)}<ProofLink subject={`agent/${me.publicKey}`} what={proofLinkText.balance} /></Field
        >{/if}
      <Field name={nodeText.peerId} value={status.peerId} copy />
      {#if protection !== null}<Field name={keyLockText.field} value={keyLockText.state[protection]} />{/if}
    </dl>
    <div class="actions">
      <button class="button" type="button" onclick={exportKey}>{nodeText.exportKey}</button>
      <button class="button" type="button" onclick={() => (isImportDialogOpen = true)} aria-haspopup="dialog"
        >{nodeText.importKey}</button
      >
      {#if protection === 'open' || protection === 'passphrase'}
        <button class="button" type="button" onclick={() => (isPassphraseDialogOpen = true)} aria-haspopup="dialog"
          >{protection === 'open' ? keyLockText.protect : keyLockText.change}</button
        >
      {/if}
    </div>
    <p class="muted small">{nodeText.exportNote}</p>
  {/if}
</section>
{#if isPassphraseDialogOpen}<PassphraseDialog onclose={() => (isPassphraseDialogOpen = false)} />{/if}
{#if isImportDialogOpen}<ImportKeyDialog onclose={() => (isImportDialogOpen = false)} />{/if}
