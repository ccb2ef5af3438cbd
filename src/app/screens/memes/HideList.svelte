<script lang="ts">
  import { memeText } from '../../i18n/memes'
  import { useApp } from '../../context'
  import CopyButton from '../../components/CopyButton.svelte'
  import type { Hidden } from '../../memes/hidden.svelte'

  /**
   * Lets the user export the list of hidden memes or import another user's list. Hiding affects
   * only what is displayed, and not the chain.
   */
  let { hidden }: { hidden: Hidden } = $props()
  const { announcer } = useApp()
  const text = memeText.gallery.hideList
  let pasted = $state('')
  let answer = $state('')

  function take() {
    const taken = hidden.take(pasted.trim())
    answer = taken.ok ? text.taken(taken.value) : taken.message
    if (!taken.ok) return
    pasted = ''
    announcer.answer(answer)
  }
</script>

<details>
  <summary>{text.heading}</summary>
  <div class="card stack">
    <p class="small muted">{text.lead}</p>
    {#if hidden.memes.length + hidden.creators.length > 0}<p><CopyButton text={hidden.list} what={text.what} label={text.copy} /></p>{/if}
    <form
      class="stack"
      onsubmit={event => {
        event.preventDefault()
        take()
      }}
    >
      <label for="hide-list">{text.paste}</label>
      <textarea id="hide-list" rows="2" spellcheck="false" bind:value={pasted}></textarea>
      <button class="button" type="submit" disabled={pasted.trim() === ''}>{text.take}</button>
    </form>
    {#if answer !== ''}<p role="status">{answer}</p>{/if}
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
