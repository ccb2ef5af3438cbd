<script lang="ts">
  import { messageOf } from '#shared/text/errorMessage'
  import { scriptWithCastNames } from '#shared/lab/labLink'
  import { commonText } from '#app/i18n'
  import { draftText } from '#app/i18n/ui/drafts'
  import { labText } from '#app/i18n/lab/lab'
  import EarlierVersions from '#app/ui/EarlierVersions.svelte'
  import CodeEditor from '../../ui/editor/CodeEditor.svelte'
  import type { Lab } from '../labState.svelte.ts'
  import { exampleOf, type ExampleName } from './examples.ts'
  import type { RulesDraft } from './rulesDraft.svelte.ts'

  /** An editor for the user's custom rules, shown beside the diagram. It takes the focus if the user asked for it. */
  let {
    lab,
    draft,
    takesFocus,
    onclose,
    oncompare
  }: { lab: Lab; draft: RulesDraft; takesFocus: boolean; onclose: () => void; oncompare: () => void } = $props()

  const { own: text } = labText
  const EXAMPLES: readonly ExampleName[] = ['rank', 'taste', 'lie']

  let isChecking = $state(false)
  let rejection = $state<{ line: number | null; message: string } | null>(null)
  const current = $derived(lab.script.own ?? null)
  /** The first error that the script raised during the run. */
  const runtimeError = $derived((void lab.version, current === null ? null : lab.trace!.scriptError))
  const problem = $derived(
    rejection ??
      (runtimeError === null
        ? null
        : { line: runtimeError.line, message: text.scriptError(runtimeError.at, runtimeError.line, runtimeError.text) })
  )
  const diagnostics = $derived(
    problem?.line == null ? [] : [{ line: problem.line, severity: 'error' as const, message: problem.message }]
  )

  async function run() {
    isChecking = true
    rejection = null
    const script = { ...lab.script, own: { text: draft.text, isRule: true } }
    try {
      // Validate the script in a throwaway run first, so that an invalid script leaves the current
      // run unchanged.
      const opened = await lab.connection.api.openLab(scriptWithCastNames({ script, cast: lab.cast }))
      if (opened.ok) {
        await lab.connection.api.closeLab(opened.value.id)
        await lab.change(script)
        draft.setRunning(lab.script.own?.text ?? '')
      } else
        rejection = {
          line: Number(/^Line (\d+):/.exec(opened.message)?.[1] ?? Number.NaN) || null,
          message: opened.message
        }
    } catch (error) {
      rejection = { line: null, message: messageOf(error) }
    }
    isChecking = false
  }

  async function remove() {
    await lab.change({ ...lab.script, own: undefined })
    draft.setRunning(lab.script.own?.text ?? '')
  }

  /** Whether an example has just replaced the user's script. */
  let isReplaced = $state(false)

  function showExample(name: ExampleName) {
    if (draft.showExample(exampleOf(name, lab.trace!.room.names))) isReplaced = true
    rejection = null
  }

  function restore({ value }: { value: string }) {
    draft.restore(value)
    isReplaced = false
  }

  function reveal(panel: HTMLElement) {
    if (!takesFocus) return
    panel.focus({ preventScroll: true })
    panel.scrollIntoView({ block: 'nearest' })
  }

  function onkeydown(event: KeyboardEvent) {
    if (event.key !== 'Enter' || !(event.ctrlKey || event.metaKey)) return
    event.preventDefault()
    void run()
  }
</script>

<!-- svelte-ignore a11y_no_noninteractive_element_interactions (the keys come from the controls inside) -->
<section class="sheet own" aria-label={text.heading} tabindex="-1" onkeydowncapture={onkeydown} {@attach reveal}>
  <header>
    <h2>{text.heading}</h2>
    <button class="button plain icon" type="button" onclick={onclose} aria-label={commonText.close}>✕</button>
  </header>
  <p class="small">{text.scope} <a href="#/lab/workbench">{text.wholeProtocol}</a></p>
  <div class="examples flow small">
    {#each EXAMPLES as name (name)}
      <button class="button" type="button" onclick={() => showExample(name)}>{text.examples[name]}</button>
    {/each}
    {#if isReplaced}
      <button class="link" type="button" onclick={() => restore(draft.earlier[0]!)}>
        {text.restore}
      </button>
    {/if}
  </div>
  <CodeEditor
    value={draft.text}
    language="javascript"
    label={text.heading}
    problems={diagnostics}
    onchange={value => (draft.text = value)}
  />
  {#if problem !== null}<p class="error" role="alert">{problem.message}</p>{/if}
  <div class="flow">
    <button class="button primary" type="button" disabled={isChecking || draft.text.trim() === ''} onclick={run}>
      {isChecking ? text.trying : text.run}
    </button>
    {#if current !== null}
      <button class="button" type="button" onclick={oncompare}>{text.compare}</button>
      <button class="button" type="button" onclick={remove}>{text.remove}</button>
    {/if}
  </div>
  <p class="muted small">{draft.isPersisted ? text.saved : text.notSaved} {text.note}</p>
  <EarlierVersions versions={draft.earlier} describe={({ value }) => draftText.lines(value)} onrestore={restore} />
</section>

<style>
  section.own {
    display: grid;
    gap: var(--gap-2);
    width: min(27rem, 100%);
    padding-top: var(--gap-1);
    outline: none;
    scroll-margin-bottom: var(--bottom-bar);
  }
  .examples .button {
    padding-inline: var(--gap-3);
  }
  .own :global(.frame) {
    height: 11rem;
  }
  @media (max-width: 719px) {
    section.own {
      width: 100%;
    }
  }
</style>
