<script lang="ts">
  import { flushSync, untrack } from 'svelte'
  import { defaultKeymap, history, historyKeymap } from '@codemirror/commands'
  import { javascript } from '@codemirror/lang-javascript'
  import {
    bracketMatching,
    defaultHighlightStyle,
    forceParsing,
    HighlightStyle,
    indentOnInput,
    StreamLanguage,
    syntaxHighlighting,
    syntaxTree
  } from '@codemirror/language'
  import { toml } from '@codemirror/legacy-modes/mode/toml'
  import { lintGutter, setDiagnostics, type Diagnostic } from '@codemirror/lint'
  import {
    closeSearchPanel,
    findNext,
    findPrevious,
    openSearchPanel,
    search,
    searchPanelOpen
  } from '@codemirror/search'
  import { Annotation, Compartment, EditorState, type Text } from '@codemirror/state'
  import {
    drawSelection,
    EditorView,
    highlightActiveLine,
    highlightSpecialChars,
    keymap,
    lineNumbers
  } from '@codemirror/view'
  import { tags } from '@lezer/highlight'
  import { INVISIBLE } from '#shared/workbench/workbenchText'
  import { codeEditorText } from '#app/i18n/agent/codeEditor'
  import type { EditorProblem } from './editorProblem.ts'
  import { memberCompletion, type ObjectHelp } from './memberCompletion.ts'
  import SearchBar from './SearchBar.svelte'
  import { syntaxErrorLines } from './syntaxErrors.ts'
  import { tabIndentation } from './tabIndentation.ts'

  /**
   * Wraps CodeMirror in a shadow root to satisfy the content security policy. Inside a shadow root,
   * CodeMirror uses adopted style sheets, which the policy allows. Outside one, it would insert
   * inline styles, which the policy blocks.
   */
  let {
    value,
    language,
    label,
    problems,
    readonly = false,
    goTo = null,
    completes = null,
    caret = null,
    syntaxText,
    onchange,
    onsyntax
  }: {
    value: string
    language: 'toml' | 'javascript'
    label: string
    problems: readonly EditorProblem[]
    readonly?: boolean
    /**
     * The line to scroll to. Pass a new object for each request, even if the line is the same.
     * With `keepsFocus`, neither the focus nor the page around the editor moves.
     */
    goTo?: { line: number; keepsFocus?: boolean } | null
    /** The object whose members the editor completes. */
    completes?: ObjectHelp | null
    /**
     * The selection in the plain text field that this editor replaces, or null if that field had no
     * focus.
     */
    caret?: { anchor: number; head: number } | null
    /** Formats the message for a syntax error on the given line. */
    syntaxText: (line: number) => string
    onchange: (text: string) => void
    onsyntax?: (problems: EditorProblem[]) => void
  } = $props()

  /** How long a new editor may parse before it is shown. The rest is parsed when the page is idle. */
  const FIRST_PARSE_MS = 200
  /** The space kept above and below a search match, so that two lines around it are visible. */
  const MATCH_MARGIN_PX = 48

  const highlightStyle = HighlightStyle.define([
    { tag: [tags.comment, tags.lineComment, tags.blockComment], color: 'var(--muted)', fontStyle: 'italic' },
    { tag: [tags.keyword, tags.bool, tags.null], color: 'var(--accent)', fontWeight: '600' },
    { tag: [tags.string, tags.special(tags.string)], color: 'var(--good)' },
    { tag: [tags.number], color: 'var(--warn)' },
    { tag: [tags.propertyName, tags.definition(tags.variableName)], color: 'var(--text)', fontWeight: '600' }
  ])
  const theme = EditorView.theme({
    '&': {
      fontSize: 'max(var(--editor-font-size, 0.875rem), var(--min-field-font, 0px))',
      backgroundColor: 'var(--ground)',
      color: 'var(--text)',
      height: '100%'
    },
    '.cm-scroller': { fontFamily: 'var(--mono)', lineHeight: '1.6', overflow: 'auto' },
    '.cm-content': { caretColor: 'var(--text)', padding: '0.75rem 0' },
    // The rest of a wrapped line is indented, so that it does not look like a new one.
    '.cm-line': { paddingLeft: 'calc(6px + 7ch)', textIndent: '-7ch' },
    '.cm-cursor': { borderLeftColor: 'var(--text)', borderLeftWidth: '2px' },
    '&.cm-focused': { outline: 'none' },
    '.cm-gutters': { backgroundColor: 'var(--ground)', color: 'var(--muted)', borderRight: '1px solid var(--line)' },
    '.cm-activeLine': { backgroundColor: 'color-mix(in oklab, var(--raised) 55%, transparent)' },
    '&.cm-focused > .cm-scroller > .cm-selectionLayer .cm-selectionBackground, .cm-selectionBackground': {
      backgroundColor: 'var(--accent-soft)'
    },
    '.cm-tooltip': {
      backgroundColor: 'var(--card)',
      color: 'var(--text)',
      border: '1px solid var(--edge)',
      borderRadius: '6px'
    },
    '.cm-tooltip.cm-tooltip-autocomplete > ul': { fontFamily: 'var(--mono)' },
    '.cm-tooltip.cm-tooltip-autocomplete > ul > li[aria-selected]': {
      backgroundColor: 'var(--accent)',
      color: 'var(--on-accent)'
    },
    '.cm-panels.cm-panels-bottom': { border: 0 },
    '.cm-specialChar': { color: 'var(--bad)', backgroundColor: 'var(--bad-soft)' },
    '.cm-searchMatch': { backgroundColor: 'var(--warn-soft)', outline: '1px solid var(--edge)' },
    '.cm-searchMatch-selected': { outline: '2px solid var(--accent)' },
    '.cm-completionDetail': { margin: 0, fontStyle: 'normal' },
    '.cm-matchingBracket': { backgroundColor: 'var(--accent-soft)', outline: '1px solid var(--edge)' }
  })
  const readOnlyCompartment = new Compartment()
  const historyCompartment = new Compartment()
  /** Marks a change that came through `value`, and not from the user. */
  const replacement = Annotation.define<true>()

  /** @returns whether there was a selection to replace */
  function replaceSelection(editor: EditorView, text: string): boolean {
    const { state } = editor
    if (state.selection.main.empty || state.readOnly) return false
    editor.dispatch(state.replaceSelection(text), { userEvent: 'input.type', scrollIntoView: true })
    return true
  }

  /**
   * Keeps the browser from typing over a selection itself. Chromium would carry the selection's
   * highlighting over in a `style` attribute, which the content security policy blocks.
   */
  const typeOverSelection = EditorView.domEventHandlers({
    beforeinput: ({ inputType, data }, editor) =>
      inputType === 'insertText' && data !== null && replaceSelection(editor, data),
    compositionstart: (_, editor) => void replaceSelection(editor, '')
  })

  function lineAt(doc: Text, line: number | null) {
    return doc.line(Math.max(1, Math.min(line ?? 1, doc.lines)))
  }

  const syntaxProblems = (state: EditorState): EditorProblem[] =>
    syntaxErrorLines(state).map(line => ({ line, severity: 'error', message: syntaxText(line) }))

  let view = $state.raw<EditorView | null>(null)
  /** The editor's state while the search is open. */
  let searched = $state.raw<EditorState | null>(null)
  let searchBar = $state<{ focus(): void }>()

  function openSearch(editor: EditorView): boolean {
    // Opening it afresh takes the selection as the text to find.
    closeSearchPanel(editor)
    openSearchPanel(editor)
    // A phone shows its keyboard only if the field gets the focus during the tap.
    flushSync()
    searchBar?.focus()
    return true
  }

  function closeSearch(editor: EditorView): boolean {
    if (searched !== null) editor.focus()
    return closeSearchPanel(editor)
  }

  const searching = [
    // CodeMirror marks matches while its panel is open. That stays empty, because the page's styles do not reach it.
    search({
      literal: true,
      scrollToMatch: match => EditorView.scrollIntoView(match, { yMargin: MATCH_MARGIN_PX }),
      createPanel: () => ({ dom: document.createElement('div') })
    }),
    keymap.of(
      [
        { key: 'Mod-f', run: openSearch },
        { key: 'Escape', run: closeSearch },
        ...['F3', 'Mod-g'].map(key => ({ key, run: findNext, shift: findPrevious, preventDefault: true }))
      ].map(binding => ({ ...binding, scope: 'editor search-panel' }))
    ),
    EditorView.updateListener.of(({ state }) => (searched = searchPanelOpen(state) ? state : null))
  ]

  function mount(host: HTMLElement) {
    return untrack(() => {
      const root = host.attachShadow({ mode: 'open' })
      view = new EditorView({
        root,
        parent: root,
        state: EditorState.create({
          doc: value,
          extensions: [
            lineNumbers(),
            highlightSpecialChars({ addSpecialChars: INVISIBLE }),
            lintGutter(),
            historyCompartment.of(history()),
            drawSelection(),
            bracketMatching(),
            highlightActiveLine(),
            EditorView.lineWrapping,
            searching,
            tabIndentation(),
            indentOnInput(),
            keymap.of([...defaultKeymap, ...historyKeymap]),
            language === 'toml' ? StreamLanguage.define(toml) : javascript(),
            completes === null ? [] : memberCompletion(completes),
            syntaxHighlighting(highlightStyle),
            syntaxHighlighting(defaultHighlightStyle, { fallback: true }),
            theme,
            typeOverSelection,
            readOnlyCompartment.of([EditorState.readOnly.of(readonly)]),
            EditorView.contentAttributes.of({
              'aria-label': label,
              ...(!readonly && { 'aria-description': codeEditorText.keys }),
              spellcheck: 'false',
              autocorrect: 'off',
              autocapitalize: 'off'
            }),
            EditorView.updateListener.of(update => {
              const isEdit = update.transactions.some(each => each.docChanged && !each.annotation(replacement))
              if (isEdit) onchange(update.state.doc.toString())
              if (
                language === 'javascript' &&
                (update.docChanged || syntaxTree(update.startState) !== syntaxTree(update.state))
              )
                onsyntax?.(syntaxProblems(update.state))
            })
          ]
        })
      })
      // A scrollable region must be focusable, and the axe accessibility checker does not count the
      // editable text inside it.
      view.scrollDOM.tabIndex = 0
      forceParsing(view, view.state.doc.length, FIRST_PARSE_MS)
      if (language === 'javascript') onsyntax?.(syntaxProblems(view.state))
      if (caret !== null) {
        const { length } = view.state.doc
        view.dispatch({ selection: { anchor: Math.min(caret.anchor, length), head: Math.min(caret.head, length) } })
        view.focus()
      }
      return () => {
        view?.destroy()
        view = null
      }
    })
  }

  $effect(() => {
    const text = value
    // The user's own edits come back through `value` unchanged. Replace the document only if it was
    // changed elsewhere.
    if (view === null || view.state.doc.eq(view.state.toText(text))) return
    // Another text starts with an empty history. An undo would otherwise bring the previous text back
    // as if the user had typed it, and it would be saved over their draft.
    view.dispatch({
      changes: { from: 0, to: view.state.doc.length, insert: text },
      annotations: replacement.of(true),
      effects: historyCompartment.reconfigure([])
    })
    view.dispatch({ effects: historyCompartment.reconfigure(history()) })
  })
  $effect(() => {
    const currentProblems = problems
    if (view === null) return
    const { doc } = view.state
    const diagnostics: Diagnostic[] = currentProblems.map(({ line, severity, message }) => {
      const { from, to } = lineAt(doc, line)
      return { from, to, severity, message }
    })
    view.dispatch(setDiagnostics(view.state, diagnostics))
  })
  $effect(() => {
    if (goTo === null || view === null) return
    const { from } = lineAt(view.state.doc, goTo.line)
    if (goTo.keepsFocus) {
      view.dispatch({ selection: { anchor: from } })
      view.requestMeasure({
        read: editor => editor.lineBlockAt(from).top - editor.scrollDOM.clientHeight / 2,
        write: (top, editor) => editor.scrollDOM.scrollTo({ top })
      })
    } else {
      view.dispatch({ selection: { anchor: from }, effects: EditorView.scrollIntoView(from, { y: 'center' }) })
      view.focus()
    }
  })
</script>

<div class="editor" {@attach mount}></div>
<div class="bar">
  {#if view !== null && searched !== null}
    <SearchBar bind:this={searchBar} {view} current={searched} onclose={() => closeSearch(view!)} />
  {:else}
    {#if !readonly}<p class="muted small">{codeEditorText.keys}</p>{/if}
    <button type="button" title={codeEditorText.findHint} onclick={() => openSearch(view!)}>
      {codeEditorText.find}
    </button>
  {/if}
</div>

<style>
  .editor {
    flex: 1;
    min-height: 0;
  }
  .bar {
    display: flex;
    align-items: center;
    justify-content: end;
    border-top: 1px solid var(--line);
    background: var(--card);
  }
  p {
    flex: 1;
    padding-inline: var(--gap-3);
    line-height: 1.2;
  }
  @media (hover: none), (pointer: coarse) {
    p {
      display: none;
    }
  }
  .bar :global(button) {
    flex: none;
    min-width: var(--target);
    min-height: var(--target);
    padding: 0 var(--gap-3);
    border: 0;
    border-radius: var(--radius-small);
    background: none;
    font-size: var(--step-small);
    font-weight: 550;
  }
  .bar :global(button:hover) {
    background: var(--raised);
  }
  .bar :global(button[aria-pressed='true']) {
    background: var(--accent);
    color: var(--on-accent);
  }
  .bar :global(:focus-visible) {
    outline-offset: -3px;
  }
</style>
