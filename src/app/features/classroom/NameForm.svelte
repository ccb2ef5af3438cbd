<script lang="ts">
  import type { Snippet } from 'svelte'
  import { studentText as s } from '../../i18n/student'
  import { nameProblem } from './studentName'

  /**
   * Asks for a student's name. `onsubmit` receives a valid name and resolves to the reason why it
   * was rejected, or to ''. An error stays until the student edits the name.
   */
  let {
    name = $bindable(),
    action,
    onsubmit,
    children
  }: { name: string; action: string; onsubmit: (name: string) => Promise<string>; children?: Snippet } = $props()

  let rejection = $state('')
  let isSubmitting = false
  const error = $derived(rejection || (name.trim() === '' ? '' : nameProblem(name)))

  async function submit(event: SubmitEvent) {
    event.preventDefault()
    rejection = nameProblem(name)
    if (rejection !== '' || isSubmitting) return
    isSubmitting = true
    rejection = await onsubmit(name.trim()).finally(() => (isSubmitting = false))
  }
</script>

<form onsubmit={submit} novalidate>
  <label for="class-name"><strong>{s.name}</strong></label>
  <div class="actions">
    <input
      id="class-name"
      required
      autocomplete="given-name"
      enterkeyhint="go"
      aria-invalid={error !== ''}
      aria-describedby={error === '' ? undefined : 'class-name-error'}
      bind:value={name}
      oninput={() => (rejection = '')}
    />
    <button class="button primary" type="submit">{action}</button>
  </div>
  {#if error}<p id="class-name-error" class="error" role="alert">{error}</p>{/if}
  {@render children?.()}
</form>

<style>
  form {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--gap-2);
  }
  input {
    flex: 1 1 12rem;
    width: auto;
  }
  button {
    overflow-wrap: anywhere;
  }
  @media (max-width: 479px) {
    button {
      width: 100%;
    }
  }
</style>
