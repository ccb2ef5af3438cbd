<script lang="ts">
  import { agentText } from '#app/i18n/agent/agent'
  import type { EditorProblem } from './editorProblem.ts'
  import type { ObjectHelp } from './memberCompletion.ts'
  import { VERBATIM } from '#app/ui/verbatim'

  /**
   * A code editor with line numbers, syntax highlighting and error markers. It shows a plain text
   * field while CodeMirror is loading or if loading fails.
   */
  let {
    value,
    language,
    label,
    problems = [],
    readonly = false,
    goTo = null,
    completes = null,
    onchange = () => undefined,
    onsyntax
  }: {
    value: string
    language: 'toml' | 'javascript'
    label: string
    problems?: readonly EditorProblem[]
    readonly?: boolean
    goTo?: { line: number; keepsFocus?: boolean } | null
    completes?: ObjectHelp | null
    onchange?: (text: string) => void
    onsyntax?: (problems: EditorProblem[]) => void
  } = $props()
  const id = $props.id()
  let field = $state<HTMLTextAreaElement | null>(null)
  /**
   * Loads CodeMirror and records the caret, so that a user who is typing in the plain field can
   * continue in the editor.
   */
  const editor = import('./CodeMirror.svelte').then(({ default: CodeMirror }) => {
    const caret =
      field !== null && document.activeElement === field
        ? { anchor: field.selectionStart, head: field.selectionEnd }
        : null
    return { CodeMirror, caret }
  })
</script>

{#snippet plain(note: string)}
  <textarea
    aria-label={label}
    aria-describedby="{id}-note"
    class="mono"
    bind:this={field}
    {value}
    {readonly}
    {...VERBATIM}
    oninput={event => onchange(event.currentTarget.value)}
  ></textarea>
  <p id="{id}-note" class="muted small note">{note}</p>
{/snippet}

<div class="frame">
  {#await editor}
    {@render plain(agentText.editor.loading)}
  {:then { CodeMirror, caret }}
    <CodeMirror
      {value}
      {language}
      {label}
      {problems}
      {readonly}
      {goTo}
      {completes}
      {caret}
      syntaxText={agentText.editor.syntax}
      {onchange}
      {onsyntax}
    />
  {:catch}
    {@render plain(agentText.editor.failed)}
  {/await}
</div>

<style>
  .frame {
    position: relative;
    display: flex;
    flex-direction: column;
    height: var(--editor-height, clamp(18rem, 52vh, 34rem));
    border: 1px solid var(--edge);
    border-radius: var(--radius-small);
    background: var(--ground);
    overflow: hidden;
  }
  .frame:focus-within {
    outline: 3px solid var(--accent);
    outline-offset: 2px;
  }
  textarea {
    display: block;
    height: 100%;
    border: 0;
    resize: none;
  }
  textarea:focus-visible {
    outline: none;
  }
  .note {
    position: absolute;
    inset: auto var(--gap-3) var(--gap-2);
    pointer-events: none;
  }
</style>
