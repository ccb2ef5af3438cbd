<script lang="ts">
  import { messageOf } from '../../../bridge/failure'
  import { played } from '../../../bridge/labLink'
  import { t } from '../../i18n'
  import { labText } from '../../i18n/lab'
  import CodeEditor from '../../screens/agent/CodeEditor.svelte'
  import type { Lab } from '../labState.svelte'
  import { exampleOf, type ExampleName } from './examples'

  /**
   * An editor for the user's custom rules, shown beside the diagram. `rulesSource` is the text in
   * the editor.
   */
  let { lab, words = $bindable(), onclose, oncompare }: { lab: Lab; words: string; onclose: () => void; oncompare: () => void } = $props()

  const { own: text } = labText
  const EXAMPLES: readonly ExampleName[] = ['rank', 'taste', 'lie']

  let isTrying = $state(false)
  let refused = $state<{ line: number | null; message: string } | null>(null)
  const current = $derived(lab.script.own ?? null)
  /** The first error that the script raised during the run. */
  const trouble = $derived((void lab.told, current === null ? null : lab.trace!.trouble))
  const problem = $derived(refused ?? (trouble === null ? null : { line: trouble.line, message: text.trouble(trouble.at, trouble.line, trouble.text) }))
  const marks = $derived(problem?.line == null ? [] : [{ line: problem.line, severity: 'error' as const, message: problem.message }])

  async function run() {
    isTrying = true
    refused = null
    const script = { ...lab.script, own: { text: words, isRule: true } }
    try {
      // Open the script on trial first, so that an invalid one leaves the current run unchanged.
      const opened = await lab.connection.api.openLab(played({ script, ...(lab.cast === null ? {} : { cast: lab.cast }) }))
      if (opened.ok) {
        await lab.connection.api.closeLab(opened.value.id)
        await lab.open(script, lab.at)
      } else refused = { line: Number(/^Line (\d+):/.exec(opened.message)?.[1] ?? Number.NaN) || null, message: opened.message }
    } catch (error) {
      refused = { line: null, message: messageOf(error) }
    }
    isTrying = false
  }

  function onkeydown(event: KeyboardEvent) {
    if (event.key !== 'Enter' || !(event.ctrlKey || event.metaKey)) return
    event.preventDefault()
    void run()
  }
</script>

<section class="sheet own" aria-label={text.heading} onkeydowncapture={onkeydown}>
  <header>
    <h2>{text.heading}</h2>
    <button class="button plain icon" type="button" onclick={onclose} aria-label={t.close}>✕</button>
  </header>
  <div class="flow">
    {#each EXAMPLES as name (name)}
      <button class="button" type="button" onclick={() => ((words = exampleOf(name, lab.trace!.room.names)), (refused = null))}>{text.examples[name]}</button>
    {/each}
  </div>
  <CodeEditor value={words} language="javascript" label={text.heading} problems={marks} onchange={value => (words = value)} />
  {#if problem !== null}<p class="error" role="alert">{problem.message}</p>{/if}
  <div class="flow">
    <button class="button primary" type="button" disabled={isTrying || words.trim() === ''} onclick={run}>{isTrying ? text.trying : text.run}</button>
    {#if current !== null}
      <button class="button" type="button" onclick={oncompare}>{text.compare}</button>
      <button class="button" type="button" onclick={() => void lab.open({ ...lab.script, own: undefined }, lab.at)}>{text.remove}</button>
    {/if}
  </div>
  <p class="muted small">{text.note}</p>
</section>

<style>
  section.own {
    display: grid;
    gap: var(--gap-3);
    width: min(27rem, 100%);
  }
  .own :global(.frame) {
    height: 12rem;
  }
  @media (max-width: 719px) {
    section.own {
      width: 100%;
    }
  }
</style>
