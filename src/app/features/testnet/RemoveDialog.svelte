<script lang="ts">
  import { t } from '../../i18n'
  import { testnetText } from '../../i18n/testnet'
  import Dialog from '../../ui/Dialog.svelte'

  /** Asks for confirmation before a testnet's keys and chains are deleted. */
  let {
    text = testnetText.confirm,
    onconfirm,
    onclose
  }: { text?: typeof testnetText.confirm; onconfirm: () => void; onclose: () => void } = $props()
</script>

<Dialog title={text.heading} {onclose}>
  <p>{text.note}</p>
  <div class="actions">
    <button class="button danger" type="button" onclick={onconfirm}>{text.yes}</button>
    <button class="button" type="button" onclick={onclose}>{t.cancel}</button>
  </div>
</Dialog>
