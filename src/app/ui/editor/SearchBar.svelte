<script lang="ts">
  import * as search from '@codemirror/search'
  import type { EditorState } from '@codemirror/state'
  import { runScopeHandlers, type EditorView } from '@codemirror/view'
  import { codeEditorText as text } from '#app/i18n/agent/codeEditor'
  import { VERBATIM } from '#app/ui/verbatim'

  /** Finds and replaces text in an editor. `current` is the editor's latest state. */
  let { view, current, onclose }: { view: EditorView; current: EditorState; onclose: () => void } = $props()

  /** The most matches that are counted, so that typing stays quick in a huge file. */
  const MAX_MATCHES = 999

  let field: HTMLInputElement
  const query = $derived(search.getSearchQuery(current))
  const matches = $derived.by(() => {
    if (!query.valid) return ''
    const cursor = query.getCursor(current)
    const { from, to } = current.selection.main
    let [count, position, match] = [0, 0, cursor.next()]
    for (; !match.done && count < MAX_MATCHES; match = cursor.next()) {
      count++
      if (match.value.from === from && match.value.to === to) position = count
    }
    return text.matches(position, count, !match.done)
  })

  export function focus() {
    field.focus()
    field.select()
  }

  function change(part: { search?: string; replace?: string; caseSensitive?: boolean }) {
    const { search: wanted, replace, caseSensitive } = query
    const next = new search.SearchQuery({ search: wanted, replace, caseSensitive, literal: true, ...part })
    view.dispatch({ effects: search.setSearchQuery.of(next) })
    if ('replace' in part || !next.valid) return
    // The selected match stays selected for as long as it fits.
    view.dispatch({ selection: { anchor: view.state.selection.main.from } })
    search.findNext(view)
  }

  function onkeydown(event: KeyboardEvent) {
    if (event.isComposing) return
    const isEnter = event.key === 'Enter' && !event.ctrlKey && !event.metaKey
    if (isEnter && event.target === field) (event.shiftKey ? search.findPrevious : search.findNext)(view)
    else if (isEnter && event.target instanceof HTMLInputElement) search.replaceNext(view)
    else if (!runScopeHandlers(view, event, 'search-panel')) return
    event.preventDefault()
  }
</script>

{#snippet button(label: string, sign: string, onclick: () => void, isPressed?: boolean)}
  <button type="button" aria-label={label} title={label} aria-pressed={isPressed} {onclick}>{sign}</button>
{/snippet}

<!-- svelte-ignore a11y_no_noninteractive_element_interactions (the keys come from the controls inside) -->
<div class="cm-search" role="search" aria-label={text.search} {onkeydown}>
  <div>
    <input
      bind:this={field}
      aria-label={text.find}
      placeholder={text.find}
      enterkeyhint="search"
      {...VERBATIM}
      value={query.search}
      oninput={event => change({ search: event.currentTarget.value })}
    />
    <output class="muted small">{matches}</output>
    {@render button(text.previous, '↑', () => search.findPrevious(view))}
    {@render button(text.next, '↓', () => search.findNext(view))}
    {@render button(
      text.matchCase,
      text.matchCaseSign,
      () => change({ caseSensitive: !query.caseSensitive }),
      query.caseSensitive
    )}
  </div>
  <div class={{ alone: current.readOnly }}>
    {#if !current.readOnly}
      <input
        aria-label={text.replacement}
        placeholder={text.replacement}
        {...VERBATIM}
        value={query.replace}
        oninput={event => change({ replace: event.currentTarget.value })}
      />
      {@render button(text.replace, text.replace, () => search.replaceNext(view))}
      {@render button(text.replaceAll, text.all, () => search.replaceAll(view))}
    {/if}
    {@render button(text.close, '✕', onclose)}
  </div>
</div>

<style>
  .cm-search {
    display: flex;
    flex: 1;
    flex-wrap: wrap;
    justify-content: end;
    gap: var(--gap-1);
    min-width: 0;
    padding: var(--gap-1) 0 var(--gap-1) var(--gap-1);
  }
  .cm-search > div {
    display: flex;
    flex: 1 1 20rem;
    align-items: center;
    min-width: 0;
  }
  .cm-search > .alone {
    flex: none;
  }
  input {
    min-width: 0;
    padding-block: 0;
    padding-inline: var(--gap-2);
  }
  output {
    flex: none;
    min-width: 4.25rem;
    text-align: center;
  }
</style>
