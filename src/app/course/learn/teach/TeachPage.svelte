<script lang="ts">
  import { teachText as text } from '#app/i18n/learn/teach'
  import MakeRoomOffer from '#app/rooms/making/MakeRoomOffer.svelte'
  import { declaredServer } from '#app/session/declaredServer'
  import CopyButton from '#app/ui/CopyButton.svelte'
  import NoBreakText from '#app/ui/NoBreakText.svelte'
  import SegmentedControl from '#app/ui/SegmentedControl.svelte'
  import SyllabusTable from './SyllabusTable.svelte'
  import TabClassCard from '#app/class/TabClassCard.svelte'

  /** Tells a teacher how to open a class, and which lessons cover a syllabus. */
  const COMMANDS = { checkout: 'npm start --', installed: 'npx quorumble' }
  let source = $state<keyof typeof COMMANDS>('checkout')
</script>

<div class="class">
  <header class="stack wide">
    <h1 tabindex="-1">{text.heading}</h1>
    <p class="lead">{text.lead}</p>
    {#if declaredServer().kind === 'own'}
      <div class="offer stack"><MakeRoomOffer precedesSteps /></div>
    {/if}
  </header>
  <section class="card stack wide" aria-labelledby="teach-steps">
    <div class="flow apart">
      <h2 id="teach-steps">{text.open}</h2>
      <SegmentedControl label={text.source} options={text.sources} bind:value={source} />
    </div>
    <p class="muted">{text.requirements[source]}</p>
    <ol class="stack wide">
      {#each text.steps as { title, more, flags }, index (title)}
        <li>
          <span class="mark" aria-hidden="true">{index + 1}</span>
          <div class="stack">
            <p><b>{title}</b> {more}</p>
            {#if flags !== undefined}
              {const command = $derived(`${COMMANDS[source]} ${flags}`)}
              <p class="command">
                <code><NoBreakText text={command} /></code><CopyButton text={command} what={text.command(index + 1)} />
              </p>
            {/if}
          </div>
        </li>
      {/each}
    </ol>
  </section>
  <div class="stack far">
    <TabClassCard />
    <section class="card stack">
      <h2>{text.rehearse.heading}</h2>
      <p>{text.rehearse.text}</p>
    </section>
    <section class="card stack">
      <h2>{text.afterwards.heading}</h2>
      <p>{text.afterwards.text} <a href="#/class/past" target="_blank">{text.afterwards.replay}</a></p>
    </section>
  </div>
</div>
<SyllabusTable />

<style>
  .class {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-items: start;
    gap: var(--gap-4);
    margin-bottom: var(--gap-4);
  }
  header {
    grid-column: 1 / -1;
  }
  /* Holds the button's place until the server has answered. */
  .offer {
    align-items: center;
    min-height: var(--target);
  }
  li {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: var(--gap-3);
  }
  .command {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: center;
    padding-inline-start: var(--gap-3);
    border-radius: var(--radius-small);
    background: var(--raised);
  }
  @media (min-width: 900px) {
    .class {
      grid-template-columns: minmax(0, 2fr) minmax(0, 1fr);
    }
  }
  @media (max-width: 479px) {
    code {
      font-size: 0.78rem;
    }
  }
  /* The page's Print button promises only the table. */
  @media print {
    .class {
      display: none;
    }
  }
</style>
