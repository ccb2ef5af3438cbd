<script lang="ts">
  import type { Snippet } from 'svelte'
  import { checkDisplayName } from '#core/text/displayName'
  import { studentText } from '#app/i18n/class/student'
  import { nameProblem } from '#app/ui/nameFeedback'
  import NameInput from '#app/ui/NameInput.svelte'

  /**
   * Asks for a student's name. `onsubmit` receives a valid name and resolves to the reason why it
   * was rejected, or to ''. An error stays until the student edits the name.
   */
  let {
    name = $bindable(),
    action,
    onsubmit,
    above,
    children
  }: {
    name: string
    action: string
    onsubmit: (name: string) => Promise<string>
    /** Fields that come before the name. */
    above?: Snippet
    children?: Snippet
  } = $props()

  let rejection = $state('')
  let isSubmitting = $state(false)

  async function submit(event: SubmitEvent) {
    event.preventDefault()
    const checked = checkDisplayName(name)
    rejection = nameProblem(name)
    if (!checked.ok || isSubmitting) return
    isSubmitting = true
    rejection = await onsubmit(checked.value).finally(() => (isSubmitting = false))
  }
</script>

<form class="stack" onsubmit={submit} novalidate>
  {@render above?.()}
  <label for="class-name"><strong>{studentText.name}</strong></label>
  <NameInput id="class-name" required autocomplete="given-name" enterkeyhint="go" bind:value={name} bind:rejection>
    <button class="button primary" type="submit" aria-busy={isSubmitting}>{action}</button>
  </NameInput>
  <p class="small muted">{studentText.whoSees}</p>
  {@render children?.()}
</form>

<style>
  button {
    overflow-wrap: anywhere;
  }
  [aria-busy='true'] {
    cursor: progress;
    opacity: 0.7;
  }
  @media (max-width: 479px) {
    button {
      width: 100%;
    }
  }
</style>
