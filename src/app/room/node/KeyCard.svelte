<script lang="ts">
  import { commonText } from '../../i18n/index.ts'
  import { keyLockText } from '../../i18n/node/keyLock.ts'
  import { nodeText } from '../../i18n/node/node.ts'
  import { useApp } from '../../session/appContext.ts'
  import Field from '../../ui/Field.svelte'
  import PassphraseDialog from './PassphraseDialog.svelte'
  import ImportKeyDialog from './ImportKeyDialog.svelte'
  import { saveKey } from './saveKey.ts'

  /** Shows this tab's public key, and lets the user save, replace or encrypt the secret one. */
  const app = useApp()
  const { session } = app
  const status = $derived(session.node.status)
  let isImportDialogOpen = $state(false)
  let isPassphraseDialogOpen = $state(false)
  const protection = $derived(session.tab.key.protection)
</script>

<section class="card" aria-label={nodeText.sections.key}>
  <h2>{nodeText.sections.key}</h2>
  {#if status}
    <p>{nodeText.exportNote} {protection === 'passphrase' ? nodeText.exportSealed : nodeText.exportPlain}</p>
    <div class="actions">
      <button class="button primary" type="button" onclick={() => saveKey(app)}>{nodeText.exportKey}</button>
      <button class="button" type="button" onclick={() => (isImportDialogOpen = true)} aria-haspopup="dialog">
        {nodeText.importKey}
      </button>
      {#if protection === 'open' || protection === 'passphrase'}
        <button class="button" type="button" onclick={() => (isPassphraseDialogOpen = true)} aria-haspopup="dialog">
          {protection === 'open' ? keyLockText.protect : keyLockText.change}
        </button>
      {/if}
    </div>
    <dl>
      {#if protection !== null}<Field name={keyLockText.field} value={keyLockText.state[protection]} />{/if}
      <Field name={commonText.publicKey} value={status.publicKey} copy />
    </dl>
  {/if}
</section>
{#if isPassphraseDialogOpen}<PassphraseDialog onclose={() => (isPassphraseDialogOpen = false)} />{/if}
{#if isImportDialogOpen}<ImportKeyDialog onclose={() => (isImportDialogOpen = false)} />{/if}
