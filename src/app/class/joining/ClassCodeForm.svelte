<script lang="ts">
  import { classText } from '#app/i18n/class/classroom'
  import { serverAbsent } from '../classTransport'
  import ClassAddressForm from '../address/ClassAddressForm.svelte'

  /**
   * A form in which a student opens a class by typing its six-letter code or the address shown on
   * the projector. It works wherever the page is hosted.
   */
  const t = classText.codeForm
  let isOpen = $state(false)
  let progress = $state('')

  function openClass(url: URL) {
    progress = t.opening(url.host)
    location.href = url.href
  }
</script>

{#await serverAbsent then}
  <button class="link" type="button" aria-expanded={isOpen} onclick={() => (isOpen = !isOpen)}>{t.open}</button>
  {#if isOpen}
    <div class="card" {@attach card => card.querySelector('input')?.focus()}>
      <ClassAddressForm label={t.label} action={t.go} {progress} onaddress={openClass} />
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
