<script lang="ts">
  import type { ClassAddress } from '#shared/classroom/classAddress'
  import { addressText } from '#app/i18n/class/classAddress'
  import { addressWarning } from './addressWarning.ts'
  import type { ClassClient } from '../classClient.svelte.ts'
  import { Mirror } from '../teacher/mirror.svelte.ts'
  import LocalLink from './LocalLink.svelte'

  /** Shows the address that students open, and lets the teacher choose another of the server's. */
  let { client, advertised }: { client: ClassClient; advertised: ClassAddress } = $props()
  const { address, choices = [], localUrl, source } = $derived(advertised)
  const chosen = $derived(source === 'teacher' ? address : '')
  const warning = $derived(addressWarning(advertised))
  let rejection = $state('')

  const selection = new Mirror(
    () => chosen,
    async value => (rejection = (await client.send({ kind: 'address', address: value || null })) ?? '')
  )
</script>

{#if client.error}
  <p class="small caution" role="status">
    {#if localUrl}<LocalLink {localUrl} />{:else}{addressText.withheld}{/if}
  </p>
{:else}
  {#if choices.some(choice => choice.address !== address || advertised.offline)}
    <p class="picker">
      <label class="muted" for="class-address">{addressText.label}</label>
      <select id="class-address" bind:value={selection.get, selection.choose}>
        <option value="">{chosen === '' ? addressText.automatic(address) : addressText.chooseAutomatically}</option>
        {#each choices as choice (choice.address)}
          <option value={choice.address}>{addressText.choice(choice)}</option>
        {/each}
      </select>
    </p>
  {:else}
    <p class="muted">{addressText.label} <strong translate="no">{address}</strong></p>
  {/if}
  {#if warning}<p class="small caution" role="status">{warning}</p>{/if}
  {#if rejection}<p class="small error" role="alert">{rejection}</p>{/if}
{/if}

<style>
  .picker {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--gap-1) var(--gap-2);
    margin-block: var(--gap-1);
  }
  .caution {
    margin-top: var(--gap-2);
  }
  select {
    flex: 1 1 14rem;
    width: 0;
    max-width: 24rem;
  }
  strong {
    overflow-wrap: anywhere;
  }
</style>
