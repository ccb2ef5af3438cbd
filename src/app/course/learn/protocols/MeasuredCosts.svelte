<script lang="ts">
  import { protocolsText } from '#app/i18n/learn/protocols'
  import { referenceText } from '#app/i18n/lab/referenceProtocols'
  import { referenceHref } from '#app/session/navigation/learnLinks'
  import costs from './costs.json'

  /** The latency and message counts of the reference protocols, from scripts/docs/measureProtocols.ts. */
  const text = protocolsText.costs
  const SITUATIONS = ['none', 'crash', 'partition'] as const
</script>

<section class="card stack wide" aria-labelledby="protocols-costs">
  <h2 id="protocols-costs">{text.heading}</h2>
  <p class="lead">{text.intro}</p>
  <div class="columns">
    {#each costs.networks as { nodes, protocols } (nodes)}
      <table class="small">
        <caption>
          {text.nodes(nodes)}
        </caption>
        <thead>
          <tr>
            <th scope="col">{protocolsText.protocol}</th>
            {#each SITUATIONS as situation (situation)}<th scope="col">{text.situations[situation]}</th>{/each}
          </tr>
        </thead>
        <tbody>
          {#each protocols as protocol (protocol.id)}
            <tr>
              <th scope="row">
                <a href={referenceHref(protocol.id)}>{referenceText[protocol.id]!.name}</a>
                <span class="below">{protocol.model === 'crash' ? text.crashModel : text.byzantineModel}</span>
              </th>
              {#each SITUATIONS as situation (situation)}
                <td>
                  <strong>{text.ms(protocol[situation].ms)}</strong>
                  <span class="below muted">{text.messages(protocol[situation].messages)}</span>
                </td>
              {/each}
            </tr>
          {/each}
        </tbody>
      </table>
    {/each}
  </div>
  <div class="columns">
    {@render notes(text.methodHeading, text.method(costs.seeds, costs.partitionMs / 1000))}
    {@render notes(text.caveatsHeading, text.caveats)}
  </div>
</section>

{#snippet notes(heading: string, lines: string[])}
  <div class="stack">
    <h3>{heading}</h3>
    <ul class="bullets stack small">
      {#each lines as line (line)}<li>{line}</li>{/each}
    </ul>
  </div>
{/snippet}

<style>
  .columns {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(26rem, 100%), 1fr));
    gap: var(--gap-5) var(--gap-6);
    align-items: start;
  }
  caption {
    font-weight: 700;
    text-align: start;
  }
  th,
  td {
    padding-inline: var(--gap-2) 0;
    vertical-align: top;
    text-align: end;
    white-space: normal;
  }
  th:first-child {
    padding-inline: 0;
    text-align: start;
  }
  /* On a phone, most cells need a line for the unit, so all of them get one. */
  @media (max-width: 479px) {
    td span {
      width: min-content;
      margin-inline-start: auto;
    }
  }
  th span {
    font-weight: 400;
  }
</style>
