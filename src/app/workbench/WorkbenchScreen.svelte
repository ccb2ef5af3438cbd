<script lang="ts">
  import { EXERCISES } from '#shared/workbench/exercises'
  import { plantBug, REFERENCE_PROTOCOLS } from '#shared/workbench/referenceProtocols'
  import { commonText } from '#app/i18n'
  import { referenceText } from '#app/i18n/lab/referenceProtocols'
  import { workbenchText as text } from '#app/i18n/lab/workbench'
  import { useApp } from '#app/session/appContext'
  import { ASSIGNMENT_ADDRESS } from './sharing.ts'
  import Workbench from './Workbench.svelte'

  /** The workbench with a choice of the user's own protocol, a reference, or one of its planted bugs. */
  let { id, bugId }: { id: string | null; bugId: string | null } = $props()

  const ADDRESS = '#/lab/workbench'
  /** Bundled, so that they work offline and always match this build's planted bugs. */
  const FILES = import.meta.glob<string>('/public/protocols/*.js', { query: '?raw', import: 'default', eager: true })

  const { router } = useApp()
  const reference = $derived(REFERENCE_PROTOCOLS.find(each => each.id === id))
  const bug = $derived(reference?.bugs.find(each => each.id === bugId))
  const words = $derived(reference && referenceText[reference.id]!)
  const source = $derived(reference ? FILES[`/public/protocols/${reference.id}.js`]! : text.starter)
  const original = $derived(bug ? plantBug(source, bug) : source)
  const planted = $derived.by(() => {
    if (!bug) return null
    const lines = source.split('\n')
    const index = lines.findIndex(line => line.includes(bug.find))
    return {
      ...words!.bugs[bug.id]!,
      seed: bug.seed,
      line: index + 1,
      before: lines[index]!,
      text: original.split('\n')[index]!
    }
  })
  const draftKey = $derived([reference?.id ?? 'protocol', bug?.id].filter(Boolean).join('/'))

  function choose(select: HTMLSelectElement, ...path: string[]) {
    router.go([ADDRESS, ...path].filter(Boolean).join('/'))
    // The shell focuses the heading after a navigation, which would end a choice by arrow keys.
    const refocus = () => setTimeout(() => select.focus())
    addEventListener('hashchange', refocus, { once: true })
  }
</script>

<div class="page stack">
  <header class="flow apart">
    <h1 class="visually-hidden" tabindex="-1">{commonText.nav.tabs.workbench}</h1>
    <p class="lead">{text.lead}</p>
    <div class="chooser">
      <label>
        <span class="muted small">{text.protocol}</span>
        <select
          value={reference?.id ?? ''}
          onchange={({ currentTarget }) => choose(currentTarget, currentTarget.value)}
        >
          <option value="">{text.own}</option>
          {#each REFERENCE_PROTOCOLS as each (each.id)}
            <option value={each.id}>{referenceText[each.id]!.name}</option>
          {/each}
        </select>
      </label>
      {#if reference}
        <label>
          <span class="muted small">{text.bug}</span>
          <select
            value={bug?.id ?? ''}
            onchange={({ currentTarget }) => choose(currentTarget, reference.id, currentTarget.value)}
          >
            <option value="">{text.noBug}</option>
            {#each reference.bugs as each (each.id)}<option value={each.id}>{words!.bugs[each.id]!.name}</option>{/each}
          </select>
        </label>
      {/if}
    </div>
  </header>
  {#if (id !== null && !reference) || (bugId !== null && !bug)}<p class="caution" role="alert">{text.unknown}</p>{/if}
  {#key `${id}/${bugId}`}
    <Workbench {draftKey} {original} {planted}>
      {#snippet children(bugLine)}
        {#if planted !== null}
          <p class="small">{planted.explanation}</p>
          <div class="change small">
            <span class="muted">{bugLine > 0 ? text.changedLine(bugLine) : text.bugRemoved}</span>
            <p translate="no">
              <del class="mono" title={text.before}>{planted.before.trim()}</del>
              <ins class="mono" title={text.after}>{planted.text.trim()}</ins>
            </p>
          </div>
        {:else if words}
          <p class="small">{words.summary}</p>
        {:else}
          <p class="links flow small">
            <a href="{ADDRESS}/raft/figure-8">{text.figure8}</a>
            <a href="#/lab/exercise/{EXERCISES[0]!.id}">{text.exercises}</a>
            <a href={ASSIGNMENT_ADDRESS}>{text.assignment}</a>
            <a href="#/lab/proposer-rule">{text.proposerRule}</a>
          </p>
        {/if}
      {/snippet}
    </Workbench>
  {/key}
</div>

<style>
  :global(main.stack):has(.page) {
    padding-top: var(--gap-2);
  }
  .lead {
    flex: 1 1 24rem;
    max-width: none;
    font-weight: 600;
    line-height: 1.3;
  }
  .chooser,
  label {
    display: flex;
    align-items: center;
    gap: var(--gap-2);
    min-width: 0;
  }
  .chooser {
    gap: var(--gap-4);
  }
  select {
    max-width: 24rem;
    background-color: var(--card);
  }
  .links {
    column-gap: var(--gap-4);
  }
  .change {
    display: grid;
    grid-template-columns: 3.75rem minmax(0, 1fr);
    gap: var(--gap-2);
  }
  del,
  ins {
    display: block;
    padding: 0 var(--gap-2) 0 var(--gap-5);
    text-decoration: none;
    text-indent: calc(-1 * var(--gap-4));
  }
  del {
    background: var(--raised);
  }
  ins {
    background: var(--warn-soft);
  }
  del::before {
    content: '− ';
  }
  ins::before {
    content: '+ ';
  }
  @media (max-width: 719px) {
    .chooser {
      flex: 1 1 100%;
      gap: var(--gap-2);
    }
    label {
      flex: 1 1 auto;
    }
    label:first-child {
      flex: 0 0 auto;
    }
  }
</style>
