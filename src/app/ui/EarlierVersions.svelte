<script lang="ts" generics="Version extends { at: number }">
  import { draftText as text } from '../i18n/ui/drafts.ts'
  import Disclosure from './Disclosure.svelte'

  /** Lists the work that a preset, a file, a link, a reset or another tab has replaced, if there is any. */
  let {
    versions,
    describe,
    onrestore
  }: {
    versions: readonly Version[]
    describe: (version: Version) => string
    onrestore: (version: Version) => void
  } = $props()
</script>

{#if versions.length > 0}
  <Disclosure id="earlier" title={text.earlier} summary={text.summary(versions.length)}>
    <ul class="stack small">
      {#each versions as version, index (index)}
        <li class="flow apart">
          {text.version(version.at, describe(version))}
          <button class="button" type="button" onclick={() => onrestore(version)}>{text.restore}</button>
        </li>
      {/each}
    </ul>
  </Disclosure>
{/if}
