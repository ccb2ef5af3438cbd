<script lang="ts">
  import { commonText } from '../i18n/index.ts'
  import { handoverText } from '../i18n/ui/handover.ts'
  import { copyBySelection } from './copyBySelection.ts'

  /**
   * Shows content that the browser may not have copied or saved. It does not use `Dialog`, because
   * it is mounted outside the app and also serves the class pages.
   * @param fileName null if the content was meant for the clipboard
   */
  let {
    content,
    fileName,
    onclose
  }: { content: { text: string } | { pictureUrl: string } | null; fileName: string | null; onclose: () => void } =
    $props()
  const id = $props.id()
  const { copy, download } = handoverText
  let dialog: HTMLDialogElement
  let outcome = $state('')

  function copyAgain(text: string) {
    outcome = copyBySelection(text, dialog) ? copy.done : commonText.copyFailed
  }
</script>

<dialog bind:this={dialog} {@attach element => element.showModal()} aria-labelledby={id} {onclose}>
  <div class="stack wide">
    <h2 {id}>{fileName === null ? copy.heading : download.heading}</h2>
    <p>
      {#if fileName === null}
        {copy.advice}
      {:else}
        {download.advice(fileName)}
        {content === null ? download.other : 'text' in content ? download.text : download.picture}
      {/if}
    </p>
    {#if content !== null && 'text' in content}
      <textarea
        class="mono"
        readonly
        rows="5"
        aria-label={handoverText.field}
        value={content.text}
        onfocus={event => event.currentTarget.select()}
      ></textarea>
    {:else if content !== null}
      <img src={content.pictureUrl} alt={fileName} />
    {/if}
    <p class="flow">
      {#if content !== null && 'text' in content}
        <button class="button primary" type="button" onclick={() => copyAgain(content.text)}>{commonText.copy}</button>
      {/if}
      <button class="button" type="button" onclick={() => dialog.close()}>{commonText.close}</button>
      <span role="status">{outcome}</span>
    </p>
  </div>
</dialog>

<style>
  dialog {
    width: min(32rem, calc(100vw - 1.5rem));
    padding: var(--gap-5);
    border: 1px solid var(--edge);
    border-radius: var(--radius);
    background: var(--card);
    color: var(--text);
    overflow-wrap: anywhere;
  }
  dialog::backdrop {
    background: rgb(8 9 16 / 0.62);
  }
  img {
    width: 100%;
  }
</style>
