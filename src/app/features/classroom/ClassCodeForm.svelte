<script lang="ts">
  import { classText } from '../../i18n/classroom'
  import { serverAbsent } from './classTransport'
  import { resolveClassAddress } from './classAddress'

  /**
   * A form in which a student opens a class by typing its six-letter code or the address shown on
   * the projector. It works wherever the page is hosted.
   */
  const t = classText.codeForm
  let isOpen = $state(false)
  let typed = $state('')
  let statusMessage = $state('')
  let isInvalid = $state(false)

  function openClass(event: SubmitEvent) {
    event.preventDefault()
    const target = resolveClassAddress(typed)
    isInvalid = typeof target === 'string'
    statusMessage = typeof target === 'string' ? t.errors[target] : t.opening(target.host)
    if (typeof target !== 'string') location.href = target.href
  }
</script>

{#await serverAbsent then}
  <button class="link" type="button" aria-expanded={isOpen} onclick={() => (isOpen = !isOpen)}>{t.open}</button>
  {#if isOpen}
    <form class="card" onsubmit={openClass} novalidate>
      <label for="class-code">{t.label}</label>
      <div class="actions">
        <input
          id="class-code"
          translate="no"
          autocomplete="off"
          autocapitalize="characters"
          spellcheck="false"
          aria-invalid={isInvalid}
          aria-describedby="class-way"
          bind:value={typed}
          {@attach input => input.focus()}
        />
        <button class="button primary" type="submit">{t.go}</button>
      </div>
      <p id="class-way" class={{ error: isInvalid }} role="status">{statusMessage}</p>
    </form>
  {/if}
{/await}

<style>
  .link {
    min-height: var(--target);
    font-weight: 600;
  }
  form {
    display: grid;
    flex: 1 1 100%;
    max-width: 40rem;
    gap: var(--gap-2);
  }
  input {
    flex: 1 1 10rem;
    width: auto;
  }
  p:empty {
    display: none;
  }
</style>
