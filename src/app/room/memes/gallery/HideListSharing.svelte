<script lang="ts">
  import { memeText } from '#app/i18n/social/memes'
  import { useApp } from '#app/session/appContext'
  import CopyButton from '#app/ui/CopyButton.svelte'
  import type { HiddenMemes } from './hiddenMemes.svelte.ts'
  import { VERBATIM } from '#app/ui/verbatim'

  /**
   * Lets the user export the list of hidden memes or import another user's list. Hiding affects
   * only what is displayed, and not the chain.
   */
  let { hidden }: { hidden: HiddenMemes } = $props()
  const { announcer } = useApp()
  const text = memeText.gallery.hideList
  let pasted = $state('')
  let statusMessage = $state('')

  function importList() {
    const result = hidden.importList(pasted.trim())
    statusMessage = result.ok ? text.taken(result.value) : result.message
    if (!result.ok) return
    pasted = ''
    announcer.announceNow(statusMessage)
  }
</script>

<details>
  <summary>{text.heading}</summary>
  <div class="card stack">
    <p class="small muted">{text.lead}</p>
    {#if hidden.memes.length + hidden.creators.length > 0}
      <p>
        <CopyButton text={hidden.list} what={text.what} label={text.copy} />
      </p>
    {/if}
    <form
      class="stack"
      onsubmit={event => {
        event.preventDefault()
        importList()
      }}
    >
      <label for="hide-list">{text.paste}</label>
      <textarea id="hide-list" rows="2" {...VERBATIM} bind:value={pasted}></textarea>
      <button class="button" type="submit" disabled={pasted.trim() === ''}>{text.take}</button>
    </form>
    {#if statusMessage !== ''}<p role="status">{statusMessage}</p>{/if}
  </div>
</details>

<style>
  summary {
    display: inline-flex;
    align-items: center;
    font-weight: 600;
  }
  summary::before {
    content: '▸';
    margin-inline-end: var(--gap-2);
  }
  details[open] summary::before {
    content: '▾';
  }
  .card,
  form {
    justify-items: start;
  }
  form,
  textarea {
    width: 100%;
  }
</style>
