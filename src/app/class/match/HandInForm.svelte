<script lang="ts">
  import { untrack } from 'svelte'
  import type { AgentProgram } from '#agent/config/config'
  import { PRESETS } from '#agent/config/presets'
  import type { PresetName } from '#agent/config/presets'
  import type { OwnEntry } from '#shared/classroom/classroom'
  import type { Entrant } from '#shared/contest/contest'
  import { capitalise } from '#app/i18n/format'
  import { classMatchText } from '#app/i18n/class/classMatch'
  import { AgentEditor } from '#app/room/agent/agentEditor.svelte.js'
  import { fetchPresetProgram } from '#app/room/agent/presetProgram'
  import { useApp } from '#app/session/appContext'
  import { browserStorage } from '#app/session/browserStorage'
  import { HAND_PLAY_HREF } from '#app/session/navigation/routes'
  import { pickedFiles } from '#app/ui/pickedFiles'
  import { labelOf, readAgentFiles, refusalOf } from './agentFiles.ts'
  import type { MatchLine } from './matchLine.ts'

  interface Props {
    line: MatchLine
    entry: OwnEntry | undefined
    /** Resolves when `entry` is current. */
    onsent: () => Promise<unknown>
  }
  /** Hands in a student's draft, file or preset. Above the editor and the map, it takes as little space as it can. */
  let { line, entry, onsent }: Props = $props()
  const { router } = useApp()
  const text = classMatchText.student
  /** The performance preset makes no memes. */
  const PLAYING_PRESETS = PRESETS.filter(name => name !== 'performance')
  let isSending = $state(false)
  let failure = $state('')
  const screen = $derived(router.route.screen)

  function readDraft(): AgentProgram | null {
    const { resumed, program } = new AgentEditor(browserStorage())
    return resumed ? { toml: program.toml, script: program.script } : null
  }
  // The Agent screen gives a new user a draft.
  const hasDraft = $derived(screen === 'agent' || untrack(readDraft) !== null)

  type Choice = { label: string; entrant: Entrant } | string
  const choiceOf = (label: string, program: AgentProgram): Choice => ({
    label,
    entrant: { kind: 'own', name: label, program }
  })

  /** @param choose returns the entry, or a sentence that says why there is none */
  async function handIn(choose: () => Promise<Choice> | Choice) {
    if (isSending) return
    isSending = true
    failure = ''
    const choice = await choose()
    const refusal = typeof choice === 'string' ? choice : refusalOf(choice.entrant)
    if (refusal !== null) failure = text.refused(refusal)
    else if (typeof choice !== 'string') {
      const sent = await line.send({ kind: 'hand-in', label: choice.label, program: choice.entrant.program })
      if (sent.ok) await onsent()
      else failure = sent.detail
    }
    isSending = false
  }

  function chooseDraft(): Choice {
    const program = readDraft()
    return program === null ? text.noDraft : choiceOf(text.draftLabel, program)
  }

  const choosePreset = (name: PresetName): Promise<Choice> =>
    fetchPresetProgram(name).then(
      program => choiceOf(text.presetLabel(capitalise(name)), program),
      () => text.presetFailed
    )

  async function chooseFiles(files: readonly File[]): Promise<Choice> {
    const [entrant, ...others] = await readAgentFiles(files)
    return entrant === undefined || others.length > 0 ? text.oneAgent : { label: labelOf(entrant), entrant }
  }

  function onpick(files: readonly File[]) {
    if (files.length > 0) void handIn(() => chooseFiles(files))
  }
</script>

<p class="status" role="status">
  {#if isSending}
    {text.sending}
  {:else if entry === undefined}
    {text.invite}
  {:else}
    <strong>{text.entry(entry.label)}</strong>
    {#if entry.problem !== undefined}
      <span class="error">{text.fails(entry.problem)}</span>
    {:else if entry.isTried}
      {text.works}
    {/if}
  {/if}
</p>
<div class="actions">
  {#if hasDraft}
    <button class="button primary" type="button" onclick={() => handIn(chooseDraft)}>{text.draft}</button>
  {/if}
  {#if screen !== 'agent'}<a class={['button', { primary: !hasDraft }]} href="#/agent">{text.write}</a>{/if}
  {#if screen !== 'agent' && screen !== 'match'}<a class="button" href={HAND_PLAY_HREF}>{text.byHand}</a>{/if}
  <label class="button">
    {text.file}<input
      class="visually-hidden"
      type="file"
      multiple
      onchange={event => onpick(pickedFiles(event.currentTarget))}
    />
  </label>
</div>
{#if screen !== 'agent' && screen !== 'match'}
  <div class="actions" role="group" aria-label={text.presets}>
    <span class="lead small muted">{text.presets}:</span>
    {#each PLAYING_PRESETS as name (name)}
      <button class="button" type="button" onclick={() => handIn(() => choosePreset(name))}>{capitalise(name)}</button>
    {/each}
  </div>
{/if}
{#if failure !== ''}<p class="error" role="alert">{failure}</p>{/if}

<style>
  p {
    max-width: none;
    overflow-wrap: anywhere;
  }
  /* The trial's verdict arrives by itself, and should not move the buttons. */
  .status {
    min-height: 2lh;
  }
  .lead {
    flex-basis: 100%;
  }
</style>
