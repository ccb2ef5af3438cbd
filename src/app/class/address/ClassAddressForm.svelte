<script lang="ts">
  import { classText } from '#app/i18n/class/classroom'
  import { resolveClassAddress } from './classAddress.ts'
  import { VERBATIM } from '#app/ui/verbatim'

  /**
   * Asks for a class's address or link. `onaddress` receives a valid one, and the
   * parent reports what became of it in `progress` or `problem`.
   */
  let {
    label,
    action,
    progress,
    problem = $bindable(''),
    onaddress
  }: { label: string; action: string; progress: string; problem?: string; onaddress: (url: URL) => void } = $props()
  const id = $props.id()
  let typed = $state('')

  function submit(event: SubmitEvent) {
    event.preventDefault()
    const target = resolveClassAddress(typed)
    problem = typeof target === 'string' ? classText.addressForm.errors[target] : ''
    if (typeof target !== 'string') onaddress(target)
  }
</script>

<form class="stack" onsubmit={submit} novalidate>
  <label for={id}><strong>{label}</strong></label>
  <div class="actions">
    <input
      {id}
      translate="no"
      {...VERBATIM}
      inputmode="url"
      enterkeyhint="go"
      aria-invalid={problem !== ''}
      aria-describedby="{id}-status"
      bind:value={typed}
    />
    <button class="button primary" type="submit">{action}</button>
  </div>
  <p id="{id}-status" class={{ error: problem !== '' }} role="status">{problem || progress}</p>
</form>

<style>
  input {
    flex: 1 1 10rem;
    width: auto;
    max-width: 24rem;
  }
  p:empty {
    display: none;
  }
</style>
