<script lang="ts">
  import { flawText } from '#app/i18n/lab/flawedRules'
  import { labText } from '#app/i18n/lab/lab'
  import { FLAWS, type Property } from './flaws.ts'
  import '../workspace.css'

  /** The flawed rules, grouped by the property that they break. */
  const { written: text } = labText

  /** For each property, a small drawing of a chain that violates it: its blocks, and their links. */
  const EMBLEMS: Record<Property, { blocks: [x: number, y: number, kind: string][]; links: string }> = {
    safety: {
      blocks: [
        [2, 16, 'good'],
        [34, 16, 'good'],
        [70, 2, 'bad'],
        [70, 30, 'bad']
      ],
      links: 'M22 26h12M54 26l16 -14M54 26l16 14'
    },
    liveness: {
      blocks: [
        [2, 16, 'good'],
        [34, 16, 'good'],
        [70, 16, 'open']
      ],
      links: 'M22 26h12M54 26h6m2 -9v18'
    },
    efficiency: {
      blocks: [
        [2, 16, 'good'],
        [70, 16, 'good']
      ],
      links: 'M22 26h8m6 0h6m6 0h6m6 0h10'
    },
    fairness: {
      blocks: [
        [2, 16, 'same'],
        [36, 16, 'same'],
        [70, 16, 'same']
      ],
      links: 'M22 26h14M56 26h14'
    },
    validity: {
      blocks: [
        [2, 16, 'good'],
        [36, 16, 'bad'],
        [70, 16, 'good']
      ],
      links: 'M22 26h14M56 26h14M42 22l8 8m0 -8l-8 8'
    }
  }
  const groups = (Object.keys(EMBLEMS) as Property[]).map(property => ({
    property,
    rules: Object.keys(FLAWS).filter(id => FLAWS[id]!.breaks === property && Object.hasOwn(text.names, id))
  }))
</script>

<header class="lab-head">
  <div class="fixed">
    <h1 tabindex="-1">{text.heading}</h1>
    <p class="muted">{text.lead}</p>
  </div>
</header>

{#each groups as { property, rules } (property)}
  {const { name, meaning } = $derived(flawText.properties[property])}
  <section aria-labelledby="breaks-{property}">
    <header>
      <svg viewBox="0 0 92 52" aria-hidden="true">
        {#each EMBLEMS[property].blocks as [x, y, kind], i (i)}
          <rect class={kind} {x} {y} width="20" height="20" rx="5" />
        {/each}
        <path d={EMBLEMS[property].links} />
      </svg>
      <div>
        <h2 id="breaks-{property}">{flawText.breaks(name)}</h2>
        <p class="muted small">{flawText.promise(name, meaning)}</p>
      </div>
    </header>
    <ul>
      {#each rules as id (id)}
        <li>
          <a class="card" href="#/lab/rule/{id}">
            <b>{text.names[id]}</b> <span class="muted small">{flawText.consequences[id]}</span>
          </a>
        </li>
      {/each}
    </ul>
  </section>
{/each}

<style>
  section {
    display: grid;
    grid-template-columns: 15rem minmax(0, 1fr);
    align-items: start;
    gap: var(--gap-3) var(--gap-5);
    padding-top: var(--gap-4);
    border-top: 1px solid var(--line);
  }
  svg {
    flex: none;
    width: 92px;
    fill: none;
    stroke: var(--muted);
    stroke-width: 2;
    stroke-linecap: round;
  }
  .good,
  .same {
    fill: var(--card);
    stroke: var(--good);
  }
  .same {
    fill: var(--warn);
  }
  .bad {
    fill: var(--bad-soft);
    stroke: var(--bad);
  }
  .open {
    stroke: var(--bad);
    stroke-dasharray: 2 4;
  }
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(18rem, 100%), 1fr));
    gap: var(--gap-3);
  }
  li a {
    display: grid;
    align-content: start;
    gap: var(--gap-1);
    height: 100%;
    padding: var(--gap-3) var(--gap-4);
    line-height: 1.3;
    text-decoration: none;
  }
  li a:hover {
    border-color: var(--accent);
  }
  b {
    color: var(--accent);
  }
  @media (max-width: 719px) {
    section {
      grid-template-columns: minmax(0, 1fr);
    }
    section header {
      display: flex;
      align-items: center;
      gap: var(--gap-3);
    }
  }
</style>
