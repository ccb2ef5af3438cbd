<script lang="ts">
  import { agentText } from '../../i18n/agent/agent.ts'
  import { useApp } from '../../session/appContext.ts'
  import MemeImage from '../memes/MemeImage.svelte'
  import { waitForOwnBlock } from '../joining/committeeTurn.ts'
  import AgentComparison from './AgentComparison.svelte'
  import AgentMemes from './AgentMemes.svelte'
  import AgentOffers from './AgentOffers.svelte'
  import ScriptUsage from './ScriptUsage.svelte'

  /** Shows what the running agent did, and what it did not do because of a setting. */
  let { onstop, onsetting }: { onstop: () => void; onsetting: (path: string) => void } = $props()
  const { session } = useApp()
  const text = agentText.now
  const run = $derived(session.full ? session.node.agent : null)
  const hasOwnProgram = $derived(run?.program === 'own')

  $effect(() => (hasOwnProgram ? session.tab.social.subscribe() : undefined))
</script>

{#if run !== null}
  {const wait = $derived(waitForOwnBlock(session.node.status))}
  <section class="card stack wide" aria-label={text.heading}>
    <h2>{text.heading}</h2>
    <AgentComparison />
    {#if wait !== null}<p>{wait}</p>{/if}
    {#if hasOwnProgram}<AgentMemes hasScript={run.script !== null} /><AgentOffers />{/if}
    {#each run.social?.restraints ?? [] as restraint (restraint.kind)}
      <div class="caution small">
        {#if restraint.draft}
          {const { content } = $derived(restraint.draft)}
          <div class="draft"><MemeImage id={JSON.stringify(content)} {content} caption={text.discarded} /></div>
        {/if}
        <p>
          {agentText.restraint(restraint)}
          <button class="link" type="button" onclick={() => onsetting(restraint.setting)}>
            {text.change(agentText.field[restraint.setting]!)}
          </button>
        </p>
      </div>
    {/each}
    {#if run.script !== null}<ScriptUsage script={run.script} {onstop} />{/if}
  </section>
{/if}

<style>
  .caution {
    display: flex;
    align-items: center;
    gap: var(--gap-3);
    overflow-wrap: anywhere;
  }
  .draft {
    flex: 0 0 4.5rem;
  }
</style>
