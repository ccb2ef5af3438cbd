<script lang="ts">
  import { ASPECTS, CONCEPTS, PROTOCOLS, protocolsText as text } from '#app/i18n/learn/protocols'
  import type { ProtocolId } from '#app/i18n/learn/protocols'
  import { useApp } from '#app/session/appContext'
  import SegmentedControl from '#app/ui/SegmentedControl.svelte'
  import MeasuredCosts from './MeasuredCosts.svelte'
  import ReadingGuide from './ReadingGuide.svelte'
  import ReferenceLinks from './ReferenceLinks.svelte'

  /**
   * Compares Quorumble with published protocols. A narrow screen omits the overview, and shows only
   * Quorumble and the chosen protocol.
   */
  const { screenState } = useApp().router
  const keysOf = <Key extends string>(record: Record<Key, unknown>) => Object.keys(record) as Key[]
  const [ids, aspects, concepts] = [keysOf(PROTOCOLS), keysOf(ASPECTS), keysOf(CONCEPTS)]
  const others = ids.filter(id => id !== 'quorumble').map(id => [id, PROTOCOLS[id].name] as const)

  let chosen = $state((screenState.protocol as ProtocolId | undefined) ?? 'pbft')
  $effect(() => {
    screenState.protocol = chosen
  })
  const pair = $derived<ProtocolId[]>(['quorumble', chosen])
</script>

<p class="lead">{text.intro}</p>

<section class="card stack wide overview" aria-labelledby="protocols-overview">
  <h2 id="protocols-overview">{text.overview}</h2>
  <table class="small">
    <thead>
      <tr>
        <th scope="col">{text.protocol}</th>
        {#each aspects as aspect (aspect)}<th scope="col">{ASPECTS[aspect]}</th>{/each}
      </tr>
    </thead>
    <tbody>
      {#each ids as id (id)}
        <tr class={{ ours: id === 'quorumble' }}>
          <th scope="row" class="name">{PROTOCOLS[id].name}</th>
          {#each aspects as aspect (aspect)}<td>{PROTOCOLS[id].aspects[aspect][0]}</td>{/each}
        </tr>
      {/each}
    </tbody>
  </table>
</section>

<section class="card stack far" aria-labelledby="protocols-compare">
  <h2 id="protocols-compare">{text.compare}</h2>
  <div><SegmentedControl label={text.compare} options={others} bind:value={chosen} /></div>
  <p>{PROTOCOLS[chosen].summary}</p>
  <div>
    {#each aspects as aspect (aspect)}
      <div class="aspect">
        <h3>{ASPECTS[aspect]}</h3>
        {#each pair as id (id)}
          {const [brief, detail] = $derived(PROTOCOLS[id].aspects[aspect])}
          <p class={{ own: id === 'quorumble' }}>
            <span class="below small muted">{PROTOCOLS[id].name}</span>
            <strong>{brief}.</strong>
            {detail}
          </p>
        {/each}
      </div>
    {/each}
  </div>
  <ReadingGuide id={chosen} />
  <ReferenceLinks id={chosen} />
</section>

<MeasuredCosts />

<section class="card stack wide" aria-labelledby="protocols-words">
  <h2 id="protocols-words">{text.words}</h2>
  <p class="lead muted">{text.wordsNote}</p>
  <table class="small">
    <thead>
      <tr>
        <th scope="col">{text.concept}</th>
        {#each ids as id (id)}
          <th scope="col" class={['name', { other: !pair.includes(id), ours: id === 'quorumble' }]}>
            {PROTOCOLS[id].name}
          </th>
        {/each}
      </tr>
    </thead>
    <tbody>
      {#each concepts as concept (concept)}
        <tr>
          <th scope="row">{CONCEPTS[concept]}</th>
          {#each ids as id (id)}
            {const word = $derived(PROTOCOLS[id].words[concept])}
            <td class={{ other: !pair.includes(id), ours: id === 'quorumble', muted: word === null }}>
              {word ?? text.noWord}
            </td>
          {/each}
        </tr>
      {/each}
    </tbody>
  </table>
</section>

<section class="card stack wide" aria-labelledby="protocols-origin">
  <h2 id="protocols-origin">{text.origin.heading}</h2>
  <p>{text.origin.intro}</p>
  <ul class="bullets stack lead">
    {#each text.origin.differences as difference (difference)}<li>{difference}</li>{/each}
  </ul>
  <ReadingGuide id="quorumble" name={text.origin.name} />
</section>

{#each ['paxos', 'streamlet'] as const as id (id)}
  {const { heading, text: summary, source } = $derived(text[id])}
  <section class="card stack wide" aria-labelledby="protocols-{id}">
    <h2 id="protocols-{id}">{heading}</h2>
    <p class="lead">{summary}</p>
    <p class="small"><a href={source[1]} target="_blank" rel="noreferrer">{source[0]}</a></p>
    <ReferenceLinks {id} />
  </section>
{/each}

<style>
  table {
    table-layout: fixed;
  }
  th,
  td {
    padding-inline: var(--gap-2);
    vertical-align: top;
    white-space: normal;
    overflow-wrap: break-word;
  }
  .name {
    color: var(--text);
    font-weight: 700;
  }
  .ours {
    background: var(--accent-soft);
  }
  .aspect {
    display: grid;
    gap: var(--gap-2) var(--gap-5);
    padding-block: var(--gap-3);
    border-top: 1px solid var(--line);
    break-inside: avoid;
  }
  .aspect p {
    padding-inline-start: var(--gap-3);
    border-inline-start: 3px solid var(--line);
  }
  .aspect .own {
    border-color: var(--accent);
  }
  @media (min-width: 900px) {
    .aspect {
      grid-template-columns: 11rem minmax(0, 1fr) minmax(0, 1fr);
    }
  }
  @media screen and (max-width: 899px) {
    .overview,
    .other {
      display: none;
    }
  }
</style>
