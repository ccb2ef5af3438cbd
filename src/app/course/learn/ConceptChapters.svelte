<script lang="ts">
  import { CHAPTERS, learnText } from '../../i18n/learn/learn.ts'
  import { useApp } from '../../session/appContext.ts'
  import { familyText } from '../../ui/familyText.ts'
  import TermLinks from '../../ui/TermLinks.svelte'

  /** Explains Quorumble's own protocol, with live numbers from the current room, testnet or simulation. */
  const { session } = useApp()
  const { status, round, registry } = $derived(session.view)
  const place = $derived(session.live ? (session.settings.isInTestnet ? 'testnet' : 'room') : 'simulation')
</script>

<p class="lead">
  {learnText.intro}
  {#if status !== null}{learnText.numbers(place, familyText(status).name)}{/if}
</p>
{#each CHAPTERS as { id, heading, text, steps, stats, terms, links } (id)}
  <section class="card chapter" aria-labelledby="learn-{id}-heading">
    <div class="copy stack wide">
      <h2 id="learn-{id}-heading">{heading}</h2>
      {#if steps}
        <ol class="stack wide">
          {#each text as step (step)}<li>{step}</li>{/each}
        </ol>
      {:else}
        {#each text as paragraph (paragraph)}<p>{paragraph}</p>{/each}
      {/if}
      <TermLinks {terms} />
    </div>
    <div class="side stack">
      {#if status !== null}
        <h3 class="muted small">{learnText.stats}</h3>
        <dl class="stack">
          {#each stats({ ...status, round, agentCount: registry.length }) as [name, value] (name)}
            <div>
              <dt class="muted small">{name}</dt>
              <dd>{value}</dd>
            </div>
          {/each}
        </dl>
      {/if}
      <h3 class="muted small">{learnText.see}</h3>
      <p class="actions">
        {#each links as [name, href] (name)}<a class="button" {href}>{name}</a>{/each}
      </p>
    </div>
  </section>
{/each}

<style>
  .chapter {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--gap-4) var(--gap-6);
  }
  .copy {
    align-content: start;
    max-width: 42rem;
  }
  .copy ol {
    padding-inline-start: 1.5rem;
    list-style: decimal;
  }
  .side {
    align-content: start;
  }
  dl {
    margin-bottom: var(--gap-3);
  }
  dd {
    font-weight: 600;
    overflow-wrap: anywhere;
  }
  @media (min-width: 900px) {
    .chapter {
      grid-template-columns: minmax(0, 1.6fr) minmax(16rem, 1fr);
    }
  }
</style>
