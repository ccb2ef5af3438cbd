<script lang="ts">
  import { workbenchText as text } from '../../../i18n/workbench'
  import Disclosure from '../../../ui/Disclosure.svelte'
  import type { ProtocolDraft } from './protocolDraft.svelte'

  /** Lists the code that a file, a link, a reset or another tab has replaced. */
  let { versions, onrestore }: { versions: ProtocolDraft['earlier']; onrestore: (source: string) => void } = $props()
</script>

<Disclosure id="earlier" title={text.earlier} summary={text.earlierSummary(versions.length)}>
  <ul class="stack small">
    {#each versions as { source, at }, index (index)}
      <li class="flow apart">
        {text.version(at, source.trimEnd().split('\n').length)}
        <button class="button" type="button" onclick={() => onrestore(source)}>{text.restore}</button>
      </li>
    {/each}
  </ul>
</Disclosure>
