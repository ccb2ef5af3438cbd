<script lang="ts">
  import type { PresetName } from '../../../agent/config/presets'
  import { agentText } from '../../i18n/agent'
  import { useApp } from '../../shell/appContext'
  import { familyText } from '../../ui/familyText'
  import { percent } from '../../ui/format'
  import MemeImage from '../memes/MemeImage.svelte'
  import AgentMemes from './AgentMemes.svelte'
  import AgentOffers from './AgentOffers.svelte'
  import ScriptUsage from './ScriptUsage.svelte'

  /** Shows what the running agent did, and what it did not do because of a setting. */
  let {
    preset,
    onstop,
    onsetting
  }: { preset: PresetName | null; onstop: () => void; onsetting: (path: string) => void } = $props()
  const { session } = useApp()
  const text = agentText.now
  const run = $derived(session.live ? session.node.agent : null)
  const hasOwnProgram = $derived(run?.program === 'own')
  /** Where proposers wait for their turn, nearly every proposal wins, so no share is expected. */
  const competitors = $derived(
    familyText(session.node.rules).waitsForTurn ? 0 : (session.node.status?.quorum.validators ?? 0)
  )

  $effect(() => (hasOwnProgram ? session.tab.social.subscribe() : undefined))
</script>

<section class="card stack wide" aria-label={text.heading}>
  <h2>{text.heading}</h2>
  {#if run === null}
    <p class="muted">{session.live && !session.full ? text.light : text.notLive}</p>
  {:else}
    {@const { accepted, lost, failed, acceptanceMilli } = run.metrics}
    <p>
      {hasOwnProgram ? text.own(preset && agentText.preset[preset][0], run.fromHeight) : text.default}
      {#if acceptanceMilli !== null}
        <span class="muted">{text.won(accepted, accepted + lost + failed, percent(acceptanceMilli), competitors)}</span>
      {/if}
    </p>
    {#if hasOwnProgram}
      <div class="deeds">
        <AgentMemes hasScript={run.script !== null} />
        <AgentOffers />
      </div>
    {/if}
    {#each run.social?.restraints ?? [] as restraint (restraint.kind)}
      <div class="caution small">
        {#if restraint.draft}
          {@const { content } = restraint.draft}
          <div class="draft"><MemeImage id={JSON.stringify(content)} {content} caption={text.discarded} /></div>
        {/if}
        <p>
          {agentText.restraint(restraint)}
          <button class="link" type="button" onclick={() => onsetting(restraint.setting)}
            >{text.change(agentText.field[restraint.setting]!)}</button
          >
        </p>
      </div>
    {/each}
    {#if run.script !== null}<ScriptUsage script={run.script} {onstop} />{/if}
  {/if}
</section>

<style>
  .deeds {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--gap-4) var(--gap-6);
  }
  .caution {
    display: flex;
    align-items: center;
    gap: var(--gap-3);
    overflow-wrap: anywhere;
  }
  .draft {
    flex: 0 0 4.5rem;
  }
  @media (min-width: 1080px) {
    .deeds {
      grid-template-columns: minmax(0, 1.5fr) minmax(0, 1fr);
    }
  }
</style>
