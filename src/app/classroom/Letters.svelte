<script lang="ts">
  import { classText } from '../i18n/classroom'
  import { alone } from './askClass'
  import { wayTo } from './wayTo'

  /**
   * A form that opens a class from any copy of the page, given the six-letter code or the address
   * on the projector.
   */
  const t = classText.letters
  let isOpen = $state(false)
  let typed = $state('')
  let said = $state('')
  let isAstray = $state(false)

  function go(event: SubmitEvent) {
    event.preventDefault()
    const way = wayTo(typed)
    isAstray = typeof way === 'string'
    said = typeof way === 'string' ? t.astray[way] : t.opening(way.host)
    if (typeof way !== 'string') location.href = way.href
  }
</script>

{#await alone then}
  <button class="link" type="button" aria-expanded={isOpen} onclick={() => (isOpen = !isOpen)}>{t.open}</button>
  {#if isOpen}
    <form class="card" onsubmit={go} novalidate>
      <label for="class-letters">{t.label}</label>
      <div class="actions">
        <input
          id="class-letters"
          translate="no"
          autocomplete="off"
          autocapitalize="characters"
          spellcheck="false"
          aria-invalid={isAstray}
          aria-describedby="class-way"
          bind:value={typed}
          {@attach input => input.focus()}
        />
        <button class="button primary" type="submit">{t.go}</button>
      </div>
      <p id="class-way" class={{ error: isAstray }} role="status">{said}</p>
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
