<script lang="ts">
  import type { ClassAddress } from '../../../bridge/classAddress'
  import { serverVersionOf } from '../../../bridge/serverUrl'
  import { t } from '../../i18n'
  import { exampleText } from '../../i18n/examples'
  import SegmentedControl from '../../ui/SegmentedControl.svelte'
  import ExampleLink from '../room/ExampleLink.svelte'
  import { examplesFor, type Example } from '../room/examples'
  import { addressWarning } from './addressWarning'
  import { urlOfAddress } from './classAddress'

  /** Offers the example applications at the students' address. The teacher's screen must never be projected. */
  let { advertised }: { advertised: ClassAddress } = $props()
  let dialog = $state<HTMLDialogElement>()
  let example = $state<Example>('pixels')
  const warning = $derived(addressWarning(advertised))
  const offered = fetch('api/bootstrap')
    .then(async response => examplesFor(serverVersionOf(await response.json())?.rules ?? 0))
    .catch(() => [])
</script>

{#await offered then options}
  {#if options.length > 0}
    <button class="button open" type="button" aria-haspopup="dialog" onclick={() => dialog?.showModal()}
      >{exampleText.title}</button
    >
    <dialog bind:this={dialog} class="card" aria-label={exampleText.title}>
      <div class="stack">
        <div class="flow apart">
          <SegmentedControl label={exampleText.choose} {options} bind:value={example} />
          <button class="button" type="button" onclick={() => dialog?.close()}>{t.close}</button>
        </div>
        {#if warning}<p class="caution">{warning}</p>{/if}
        <ExampleLink {example} server={urlOfAddress(advertised.address)} />
      </div>
    </dialog>
  {/if}
{/await}

<style>
  .open {
    position: fixed;
    inset: auto var(--gap-3) var(--gap-3) auto;
  }
  /* The class sees the button only while the teacher points at this window. */
  :global(body:not(:hover)) .open:not(:focus-visible) {
    opacity: 0;
  }
  dialog {
    --qr-size: 56vh;
    width: min(44rem, calc(100vw - 1.5rem));
    margin: auto;
    color: var(--text);
  }
  dialog:not([open]) {
    display: none;
  }
  dialog::backdrop {
    background: var(--ground);
  }
</style>
