<script lang="ts">
  import { classText } from '../../i18n/classroom'
  import { studentText } from '../../i18n/student'
  import { useApp } from '../../shell/appContext'
  import { resolveClassAddress } from './classAddress'
  import { leaveThrough } from './followClass'
  import { returnUrl } from './returnUrl'

  /**
   * Lets a student follow a server that has a new address. It must not be loaded lazily, because
   * the page's own address no longer answers when it is needed.
   */
  let { name }: { name: string } = $props()
  const { session } = useApp()
  const text = studentText.moved
  let typed = $state('')
  let progress = $state('')
  let problem = $state('')
  let unanswered = $state.raw<URL | null>(null)

  async function follow(event: SubmitEvent) {
    event.preventDefault()
    if (progress !== '') return
    const target = resolveClassAddress(typed)
    unanswered = null
    problem = typeof target === 'string' ? classText.codeForm.errors[target] : ''
    if (typeof target === 'string') return
    progress = text.looking(target.host)
    if (await leaveThrough(session.tab, target)) {
      progress = text.opening(target.host)
      return location.replace(returnUrl(target, name))
    }
    progress = ''
    problem = text.notFound(target.host)
    unanswered = target
  }
</script>

<form onsubmit={follow} novalidate>
  <div role="status">
    <h2>{text.heading}</h2>
    <p>{text.more}</p>
  </div>
  <label for="class-new-address"><strong>{text.label}</strong></label>
  <div class="actions">
    <input
      id="class-new-address"
      translate="no"
      autocomplete="off"
      autocapitalize="none"
      spellcheck="false"
      enterkeyhint="go"
      aria-invalid={problem !== ''}
      aria-describedby="class-new-address-status"
      bind:value={typed}
    />
    <button class="button primary" type="submit" aria-disabled={progress !== ''}>{text.go}</button>
  </div>
  <p id="class-new-address-status" class={{ error: problem !== '' }} role="status">{problem || progress}</p>
  {#if unanswered}<p><a href={returnUrl(unanswered, name)}>{text.openAnyway(unanswered.host)}</a></p>{/if}
</form>

<style>
  form {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--gap-2);
    padding: var(--gap-3);
    border: 1px solid var(--warn);
    border-radius: var(--radius-small);
    background: var(--warn-soft);
  }
  h2 {
    font-size: var(--step-1);
  }
  input {
    flex: 1 1 10rem;
    width: auto;
    max-width: 24rem;
  }
  p:empty {
    display: none;
  }
</style>
