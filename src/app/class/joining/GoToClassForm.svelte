<script lang="ts">
  import { classText } from '#app/i18n/class/classroom'
  import { serverAbsent } from '../classTransport.ts'
  import ClassAddressForm from '../address/ClassAddressForm.svelte'

  /** Leads a student from a copy of the page that has no server to the address on the projector. */
  const addressFormText = classText.addressForm
  let isOpen = $state(false)
  let progress = $state('')

  function openClass(url: URL) {
    progress = addressFormText.opening(url.host)
    location.href = url.href
  }
</script>

{#await serverAbsent then}
  <button class="link" type="button" aria-expanded={isOpen} onclick={() => (isOpen = !isOpen)}>
    {addressFormText.open}
  </button>
  {#if isOpen}
    <div class="card" {@attach card => card.querySelector('input')?.focus()}>
      <ClassAddressForm label={addressFormText.label} action={addressFormText.go} {progress} onaddress={openClass} />
    </div>
  {/if}
{/await}

<style>
  .link {
    min-height: var(--target);
    font-weight: 600;
  }
  .card {
    flex: 1 1 100%;
    max-width: 40rem;
  }
</style>
