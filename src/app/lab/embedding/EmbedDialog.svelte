<script lang="ts">
  import { embedText as text } from '#app/i18n/lab/embed'
  import type { Theme } from '#app/session/settings.svelte.js'
  import CopyButton from '#app/ui/CopyButton.svelte'
  import Dialog from '#app/ui/Dialog.svelte'
  import SegmentedControl from '#app/ui/SegmentedControl.svelte'
  import { addressProblem, embedSnippet, embedUrl, type FrameSize } from './snippet.ts'

  /** Offers the HTML that embeds a run or a lesson, with a choice of size and theme. */
  let { hash, title, onclose }: { hash: string; title: string; onclose: () => void } = $props()

  let size = $state<FrameSize>('page')
  let theme = $state<Theme>('auto')
  const url = $derived(embedUrl(location.href, hash, theme))
  const snippet = $derived(embedSnippet(url, title, size))
  const problem = $derived(addressProblem(url))
</script>

<Dialog title={text.heading} {onclose}>
  <p>{text.lead}</p>
  {#if problem !== null}<p class="caution">{text.problems[problem]}</p>{/if}
  <div class="choices">
    <div>
      <b class="below small" aria-hidden="true">{text.size}</b>
      <SegmentedControl
        label={text.size}
        options={Object.entries(text.sizes) as [FrameSize, string][]}
        bind:value={size}
      />
    </div>
    <div>
      <b class="below small" aria-hidden="true">{text.theme}</b>
      <SegmentedControl
        label={text.theme}
        options={Object.entries(text.themes) as [Theme, string][]}
        bind:value={theme}
      />
    </div>
  </div>
  <label>
    <b class="below small">{text.snippet}</b>
    <textarea class="mono" rows="4" readonly value={snippet} onfocus={event => event.currentTarget.select()}></textarea>
  </label>
  <div class="stack">
    <div class="actions">
      <CopyButton text={snippet} what={text.theSnippet} label={text.copySnippet} primary />
      <CopyButton text={url} what={text.theAddress} label={text.copyAddress} />
    </div>
    <p class="muted small">{text.addressHint}</p>
  </div>
</Dialog>

<style>
  .choices {
    display: flex;
    flex-wrap: wrap;
    gap: var(--gap-3) var(--gap-5);
  }
  b {
    margin-bottom: var(--gap-1);
  }
  textarea {
    display: block;
    font: max(var(--step-small), var(--min-field-font, 0px)) / 1.5 var(--mono);
    resize: vertical;
  }
</style>
