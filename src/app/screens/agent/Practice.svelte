<script lang="ts">
  import { agentText } from '../../i18n/agent'
  import { useApp } from '../../context'
  import { PRACTICES, practiceFigures, type Practice } from '../../logic/practice'

  /**
   * Shows four tips for running an agent, each with this node's current results and a pointer to
   * the relevant screen.
   */
  const { session } = useApp()
  const text = agentText.practice
  const figures = $derived(session.live ? practiceFigures(session.node) : null)
  const HREFS: Record<Practice, string> = { network: '#/miner', selection: '#/agent', memes: '#/memes', relations: '#/alliances' }

  function standing(practice: Practice): string {
    if (figures === null) return ''
    switch (practice) {
      case 'network':
        return figures.network === null ? text.none : text.network(figures.network.peers, figures.network.lag, figures.network.ready)
      case 'selection':
        return figures.selection === null ? text.none : text.selection(figures.selection.blocks, figures.selection.leftOut, figures.selection.fillMilli)
      case 'memes':
        return figures.memes === null ? text.none : text.memes(figures.memes.made, figures.memes.effect)
      case 'relations':
        return figures.relations === null ? text.none : text.relations(figures.relations.approvals, figures.relations.rejections, figures.relations.influence)
    }
  }
</script>

<section class="card stack wide" aria-label={text.heading}>
  <h2>{text.heading}</h2>
  <ul class="stack wide">
    {#each PRACTICES as practice (practice)}
      {@const [name, tip, where] = text.tips[practice]}
      <li>
        <h3>{name}</h3>
        <p class="small">{tip}</p>
        {#if figures !== null}<p class="now small">{standing(practice)}</p>{/if}
        {#if practice !== 'selection'}<a class="small" href={HREFS[practice]}>{where}</a>{:else}<span class="muted small">{where}</span>{/if}
      </li>
    {/each}
  </ul>
</section>

<style>
  li {
    display: grid;
    gap: var(--gap-1);
  }
  .now {
    font-weight: 600;
  }
  a {
    width: fit-content;
    min-height: 24px;
    align-content: center;
  }
</style>
