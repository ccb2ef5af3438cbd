<script lang="ts">
  import type { Snippet } from 'svelte'
  import { EXAMPLES, type ExampleName } from '#agent/config/presets'
  import { hasBacking } from '../../backing/hasBacking.ts'
  import { levelProgress } from '../../match/levelProgress.svelte.ts'
  import { agentText } from '#app/i18n/agent/agent'
  import { BACKING_API } from '#app/i18n/agent/scriptBacking'
  import { useApp } from '#app/session/appContext'
  import type { EditorProblem } from '#app/ui/editor/editorProblem'
  import type { AgentEditor } from '../agentEditor.svelte.ts'
  import CodeEditor from '#app/ui/editor/CodeEditor.svelte'
  import Disclosure from '#app/ui/Disclosure.svelte'

  /**
   * The script tab of the agent editor, with a switch that enables the script, example scripts, the
   * code editor and an API reference.
   */
  let {
    editor,
    problems,
    goTo,
    onexample,
    onsyntax,
    children
  }: {
    editor: AgentEditor
    problems: readonly EditorProblem[]
    goTo: { line: number } | null
    onexample: (name: ExampleName | 'starter') => void
    onsyntax: (problems: EditorProblem[]) => void
    /** Goes directly below the code. */
    children: Snippet
  } = $props()
  const text = agentText.editor
  const scripts = $derived(['starter', ...EXAMPLES[levelProgress.level]] as const)
  const { session } = useApp()
  const isBacked = $derived(hasBacking(session.view.status))
  const api = $derived(isBacked ? agentText.api.toSpliced(4, 0, ...BACKING_API) : agentText.api)
</script>

{#if !editor.draft.scripted}<p class="caution small">{text.scriptOnNote}</p>{/if}
<CodeEditor
  value={editor.draft.script}
  language="javascript"
  label={text.scriptLabel}
  {problems}
  {goTo}
  {onsyntax}
  onchange={script => editor.change({ script, scripted: editor.draft.scripted || script.trim() !== '' }, 'script')}
/>
{@render children()}
<div class="top">
  <label class="check">
    <input
      type="checkbox"
      checked={editor.draft.scripted}
      onchange={event => editor.change({ scripted: event.currentTarget.checked }, 'scripted')}
    />
    {text.scriptOn}
  </label>
  <div class="examples flow" role="group" aria-label={text.examples}>
    <span class="muted small">{text.examples}</span>
    {#each scripts as name (name)}
      <button class="button" type="button" onclick={() => onexample(name)}>
        {agentText.example[name]}
      </button>
    {/each}
  </div>
</div>
<div class="reference">
  <Disclosure id="reference" title={text.api} summary={text.apiSummary}>
    <dl>
      {#each api as [name, meaning] (name)}
        <div>
          <dt><code>{name}</code></dt>
          <dd>{meaning}</dd>
        </div>
      {/each}
    </dl>
  </Disclosure>
</div>

<style>
  .top {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: var(--gap-2) var(--gap-4);
  }
  .check {
    font-weight: 600;
  }
  .examples .button {
    min-height: 36px;
    padding: 0 var(--gap-3);
    font-size: var(--step-small);
  }
  .reference {
    border: 1px solid var(--line);
    border-radius: var(--radius-small);
  }
  dl {
    display: grid;
    gap: var(--gap-1);
  }
  dl div {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    padding-block: var(--gap-1);
    border-bottom: 1px solid var(--line);
  }
</style>
