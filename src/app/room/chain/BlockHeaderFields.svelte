<script lang="ts">
  import type { BlockDetail } from '#shared/views/chain'
  import { blockText as text } from '../../i18n/chain/chain.ts'
  import { useApp } from '../../session/appContext.ts'
  import { blockHref } from '../../session/navigation/routes.ts'
  import CopyButton from '../../ui/CopyButton.svelte'
  import Disclosure from '../../ui/Disclosure.svelte'
  import Field from '../../ui/Field.svelte'
  import { byteSize, clockTime } from '../../i18n/format.ts'
  import ProofLink from '../proofs/ProofLink.svelte'

  /** Lists the fields of a block's header, and links to its parent and children. */
  let { block }: { block: BlockDetail } = $props()
  const { session } = useApp()
  const COPIED_FIELDS = ['stateRoot', 'txRoot', 'seed', 'proposer', 'signature', 'networkId'] as const
</script>

{#snippet relative(name: string, hash: string)}
  <Field {name}>
    <a href={blockHref(hash)}><code>{hash}</code></a><CopyButton text={hash} what={name} />
  </Field>
{/snippet}

<Disclosure id="header" title={text.header} summary={text.headerSummary} isPrinted>
  <dl>
    <Field name={text.field.hash} value={block.hash} copy />
    {#if block.height > 0}{@render relative(text.field.parent, block.parent)}{/if}
    {#each block.children as child (child)}{@render relative(text.children, child)}{/each}
    {#if block.status === 'final' && block.height < (session.view.status?.finalHeight ?? 0)}
      <Field name={text.field.record}>
        {text.record}<ProofLink subject="block/{block.height}" what={text.record} />
      </Field>
    {/if}
    <Field name={text.field.rank} value={text.place(block.rank)} />
    <Field name={text.field.time} value={clockTime(block.timestamp)} />
    <Field name={text.field.size} value={byteSize(block.sizeBytes)} />
    {#each COPIED_FIELDS as field (field)}<Field name={text.field[field]} value={block[field]} copy />{/each}
  </dl>
  <p class="muted small">{text.rootsNote}</p>
</Disclosure>

<style>
  a {
    min-height: 24px;
  }
</style>
