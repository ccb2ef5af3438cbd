<script lang="ts">
  import { levelText } from '#app/i18n/lab/levels'
  import { useApp } from '#app/session/appContext'
  import { isDiagramKey } from '../keyboard.ts'

  /**
   * Asks the user to predict the outcome before a level starts. The rest of the run stays hidden
   * until the user answers, with a button or a number key.
   */
  let {
    question,
    answers,
    onanswer
  }: { question: string; answers: readonly string[]; onanswer: (guess: number) => void } = $props()
  const { session } = useApp()

  function answer(guess: number) {
    // The buttons disappear, so keyboard users continue from the level's goal.
    document.querySelector<HTMLElement>('.lab-head h1')?.focus({ preventScroll: true })
    onanswer(guess)
  }

  function onkeydown(event: KeyboardEvent) {
    const guess = Number(event.key) - 1
    if (answers[guess] === undefined || !isDiagramKey(event, session.settings.shortcuts)) return
    // The same keys would otherwise switch to another screen.
    event.preventDefault()
    answer(guess)
  }
</script>

<svelte:window onkeydowncapture={onkeydown} />

<section class="level-panel" aria-labelledby="ask">
  <div class="flow apart">
    <p class="eyebrow">{levelText.predictFirst}</p>
    <a class="exit" href="#/lab/levels">{levelText.all}</a>
  </div>
  <h2 id="ask">{question}</h2>
  {#each answers as text, i (i)}
    <button class="button" type="button" onclick={() => answer(i)}><kbd aria-hidden="true">{i + 1}</kbd>{text}</button>
  {/each}
  <p class="muted after">{levelText.predictNote}</p>
</section>

<style>
  h2 {
    margin-bottom: var(--gap-1);
  }
  .button {
    justify-content: flex-start;
    gap: var(--gap-3);
    min-height: 52px;
    border-radius: 26px;
    font-weight: 650;
    text-align: start;
  }
  .exit {
    display: none;
  }
  @media (max-width: 719px) {
    /* The panel covers the page's navigation, so it needs its own way out. */
    .exit {
      display: block;
      padding-block: 2px;
    }
    .button {
      min-height: var(--target);
    }
    .after {
      display: none;
    }
  }
</style>
