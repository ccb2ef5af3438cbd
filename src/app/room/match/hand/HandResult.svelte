<script lang="ts">
  import type { MatchResults } from '#shared/match/match'
  import { handText as text } from '#app/i18n/agent/handPlay'
  import { matchText } from '#app/i18n/agent/match'
  import { TAB_HREFS } from '#app/session/navigation/sections'
  import { hasBeatenLevelOne } from '../houseField.ts'
  import MatchOutcome from '../MatchOutcome.svelte'
  import { saveMatch } from '../saveMatch.ts'
  import { scoreIn, type Table } from '../turnFacts.ts'
  import { PLAYER } from './handMatch.svelte.ts'

  /** The result of a match by hand, and what to do next. */
  let {
    results,
    table,
    onrestart,
    onnextlevel,
    onclose
  }: { results: MatchResults; table: Table; onrestart: () => void; onnextlevel: () => void; onclose: () => void } =
    $props()

  function takeFocus(card: HTMLElement) {
    card.focus({ preventScroll: true })
    card.scrollIntoView({ block: 'nearest' })
  }
</script>

<!-- svelte-ignore a11y_no_noninteractive_element_interactions -->
<section
  class="card stack"
  aria-label={text.result}
  tabindex="-1"
  onkeydown={({ key }) => key === 'Escape' && onclose()}
  {@attach takeFocus}
>
  <header>
    <h2>{text.finished(table.ranks[PLAYER]!, table.ranks.length, scoreIn(table, PLAYER))}</h2>
    <button class="button icon plain" type="button" aria-label={text.closeResult} onclick={onclose}>✕</button>
  </header>
  <MatchOutcome {results} reader={PLAYER} />
  {#if hasBeatenLevelOne(results, PLAYER)}
    <p>
      {matchText.unlocked}
      <button class="link" type="button" onclick={onnextlevel}>{matchText.tryLevelTwo}</button>
    </p>
  {:else}
    <p class="muted">{text.nextStep}</p>
  {/if}
  <div class="flow">
    <a class="button primary" href={TAB_HREFS.agent}>{text.toScript}</a>
    <button class="button" type="button" onclick={onrestart}>{text.again}</button>
    <button class="link" type="button" onclick={() => saveMatch(results)}>{matchText.save}</button>
  </div>
</section>

<style>
  section {
    padding: var(--gap-1) var(--gap-3) var(--gap-3);
    border-color: var(--accent);
    outline: none;
    font-size: 0.875rem;
    line-height: 1.3;
    scroll-margin-bottom: calc(var(--bottom-bar, 0px) + var(--gap-2));
  }
  header {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: center;
    margin-inline-end: calc(-1 * var(--gap-2));
  }
  h2 {
    font-size: var(--step-0);
  }
</style>
