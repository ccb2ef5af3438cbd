<script lang="ts">
  import { REFERENCE_PROTOCOLS } from '#shared/workbench/referenceProtocols'
  import { protocolsText } from '#app/i18n/learn/protocols'
  import { referenceText } from '#app/i18n/lab/referenceProtocols'
  import { referenceHref } from '#app/session/navigation/learnLinks'

  /** Links to a protocol and its planted bugs in the workbench. Shows nothing if it has no reference there. */
  let { id }: { id: string } = $props()
  const text = protocolsText.reference
  const reference = $derived(REFERENCE_PROTOCOLS.find(protocol => protocol.id === id))
</script>

{#if reference}
  {const { name, bugs } = $derived(referenceText[id]!)}
  <div class="stack">
    <h3>{text.heading(name)}</h3>
    <p><a href={referenceHref(id)}>{text.run(name)}</a></p>
    <p class="small muted">{text.bugs}</p>
    <ul class="bullets stack">
      {#each reference.bugs as bug (bug.id)}
        <li><a href={referenceHref(id, bug.id)}>{bugs[bug.id]!.name}</a></li>
      {/each}
    </ul>
  </div>
{/if}
