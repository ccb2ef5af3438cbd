<script lang="ts">
  import type { Snippet } from 'svelte'
  import { formatProtocolFile } from '#shared/workbench/protocolFile'
  import { workbenchText as text } from '#app/i18n/lab/workbench'
  import { saveFile } from '#app/ui/saveFile'
  import { reportRunToFrame } from '../lab/runAddress.svelte.ts'
  import ShareButtons from '../lab/ShareButtons.svelte'
  import OpenFileButton from './OpenFileButton.svelte'
  import type { ProtocolDraft } from './protocolDraft.svelte.ts'
  import { formatQuery, type Opened } from './sharing.ts'

  /**
   * Shares, downloads, opens and resets the code. `address` is the screen's hash without a query,
   * and `children` adds buttons to the row.
   */
  let {
    draft,
    address,
    fileName,
    onopen,
    children
  }: { draft: ProtocolDraft; address: string; fileName: string; onopen: (opened: Opened) => void; children: Snippet } =
    $props()

  /** The address with the code and the counterexample, or null if they do not fit. */
  let hash = $state<string | null>('')
  const isEdited = $derived(draft.source !== draft.original)

  $effect(() => {
    let isCurrent = true
    void formatQuery(draft.source, draft.scenario).then(query => {
      if (isCurrent) hash = query === null ? null : `${address}?${query}`
    })
    return () => (isCurrent = false)
  })
  reportRunToFrame(() => hash || null)

  const download = () => saveFile(fileName, formatProtocolFile(draft.source, draft.scenario), 'text/javascript')
  const reset = () => onopen({ source: draft.original, scenario: null, isScenarioUnreadable: false })
</script>

<div class="actions small">
  {#if hash !== null}<ShareButtons {hash} what={text.theLink} title={text.embedTitle} />{/if}
  <button class="button" type="button" onclick={download}>{text.download}</button>
  <OpenFileButton {onopen} />
  <button class="button" type="button" disabled={!isEdited} onclick={reset}>{text.reset}</button>
  {@render children()}
</div>
{#if hash === null}<p class="muted small">{text.linkTooLong}</p>{/if}
{#if isEdited && draft.isSaved && !draft.isPreview}<p class="muted small">{text.saved}</p>{/if}
