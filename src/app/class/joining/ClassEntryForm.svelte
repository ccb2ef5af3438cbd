<script lang="ts">
  import type { Snippet } from 'svelte'
  import { checkDisplayName } from '#core/text/displayName'
  import { studentText } from '#app/i18n/class/student'
  import { openClass } from '#app/session/openClass.svelte.js'
  import { VERBATIM } from '#app/ui/verbatim'
  import { admission } from './admission.svelte.ts'
  import { leaveForRoomOf } from './otherRoom.ts'
  import NameForm from './NameForm.svelte'

  /** Asks for what the page lacks in order to enter the class: a name, and the code unless it has one. */
  interface Props {
    /** Whether the page has the token of its place at the class's former address, which replaces the code. */
    hasProof?: boolean
    /** Called with a valid name once the class has accepted the code. */
    onenter: (name: string) => unknown
    /** Called when the user is the student whom the cookie identifies. */
    onresume: () => unknown
    children?: Snippet
  }
  let { hasProof = false, onenter, onresume, children }: Props = $props()
  const id = $props.id()
  const checked = $derived(checkDisplayName(openClass.typedName))
  const problem = $derived(admission.problem && studentText.code.problems[admission.problem])
  let code = $state('')
  let codeField = $state<HTMLInputElement>()

  async function submit(name: string): Promise<string> {
    if (!hasProof && admission.needsTypedCode && (await leaveForRoomOf(code, name))) return ''
    if (hasProof || (await admission.check(code))) await onenter(name)
    else codeField?.focus()
    return ''
  }

  function resume() {
    admission.wantsCookiePlace = true
    onresume()
  }

  /** The keyboard's “next” key sends Enter, which would submit the form without a name. */
  function moveToName(event: KeyboardEvent & { currentTarget: HTMLInputElement }) {
    if (event.key !== 'Enter' || event.isComposing || checked.ok) return
    event.preventDefault()
    event.currentTarget.form?.querySelector<HTMLInputElement>('#class-name')?.focus()
  }
</script>

{#snippet codeRow()}
  {#if admission.needsTypedCode && !hasProof}
    <label for={id}><strong>{studentText.code.label}</strong></label>
    <input
      {id}
      translate="no"
      required
      {...VERBATIM}
      autocapitalize="characters"
      enterkeyhint="next"
      aria-invalid={problem !== null}
      aria-describedby={problem ? `${id}-problem` : undefined}
      bind:this={codeField}
      bind:value={code}
      oninput={() => (admission.problem = null)}
      onkeydown={moveToName}
    />
  {/if}
  {#if problem}<p id="{id}-problem" class="error" role="alert">{problem}</p>{/if}
{/snippet}

{#if admission.student?.isPresent && !hasProof}
  <p class="small">{studentText.known.inUse(admission.student.name)}</p>
{:else if admission.student && !hasProof}
  <p>
    <button class="button" type="button" onclick={resume}>{studentText.known.resume(admission.student.name)}</button>
  </p>
  <p class="small muted">{studentText.known.orElse}</p>
{/if}
<NameForm
  bind:name={openClass.typedName}
  action={studentText.join(checked.ok ? checked.value : '')}
  onsubmit={submit}
  above={codeRow}
  {children}
/>

<style>
  input {
    width: 100%;
    max-width: 16rem;
    font-weight: 600;
    letter-spacing: 0.12em;
    text-transform: uppercase;
  }
  p {
    overflow-wrap: anywhere;
  }
</style>
