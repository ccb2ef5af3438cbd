<script lang="ts">
  import type { Snippet } from 'svelte'
  import { linkText } from '../i18n/rooms/roomsPage.ts'
  import { copyText } from '../ui/clipboard.ts'

  interface Props {
    label: string
    value: string
    /** Hides the value until the user asks for it. Copying works without that. */
    isConcealed?: boolean
    /** What the reader should know about the value. */
    children?: Snippet
  }
  /** A link or a token with a button that copies it. Unlike `CopyButton`, it also works on the teacher's screen. */
  let { label, value, isConcealed = false, children }: Props = $props()
  const id = $props.id()
  const PLACEHOLDER = '•'.repeat(12)
  let isRevealed = $state(false)
  let copied = $state('')

  async function copy() {
    copied = (await copyText(value)) ? value : ''
  }
</script>

<div class="stack" role="group" aria-labelledby={id}>
  <div class="flow apart">
    <strong {id}>{label}</strong>
    <span class="small muted" role="status">{copied === value ? linkText.copied : ''}</span>
  </div>
  <div class="value">
    {#if isConcealed && !isRevealed}
      <span class="concealed muted truncate" aria-hidden="true">{PLACEHOLDER}</span>
      <button
        class="button plain"
        type="button"
        aria-label={linkText.showOf(label)}
        onclick={() => (isRevealed = true)}
      >
        {linkText.show}
      </button>
    {:else}
      <code>{value}</code>
    {/if}
    <button class="button" type="button" aria-label={linkText.copyOf(label)} onclick={copy}>{linkText.copy}</button>
  </div>
  {@render children?.()}
</div>

<style>
  strong {
    min-width: 0;
    overflow-wrap: anywhere;
  }
  .value {
    display: flex;
    align-items: center;
    gap: var(--gap-2);
    padding: var(--gap-1) var(--gap-1) var(--gap-1) var(--gap-3);
    border-radius: var(--radius-small);
    background: var(--raised);
  }
  code,
  .concealed {
    flex: 1;
    min-width: 0;
  }
  code {
    user-select: all;
  }
</style>
