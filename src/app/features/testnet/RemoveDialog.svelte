<script lang="ts">
  import { t } from '../../i18n'
  import { testnetText as text } from '../../i18n/testnet'
  import Dialog from '../../ui/Dialog.svelte'

  /** Asks for confirmation before the testnet's keys and chains are deleted. */
  let { onconfirm, onclose }: { onconfirm: () => void; onclose: () => void } = $props()
</script>

<Dialog title={text.confirm.heading} {onclose}>
  <p>{text.confirm.note}</p>
  <div class="actions">
    <button class="button danger" type="button" onclick={onconfirm}>{text.confirm.yes}</button>
    <button class="button" type="button" onclick={onclose}>{t.cancel}</button>
  </div>
</Dialog>
