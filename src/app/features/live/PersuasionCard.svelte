<script lang="ts">
  import type { Hex } from '../../../bridge/hex'
  import { persuasionText as text } from '../../i18n/persuasion'
  import { useApp } from '../../shell/appContext'
  import CompanyChaosButton from './CompanyChaosButton.svelte'
  import JudgedTurn from './JudgedTurn.svelte'
  import { openAlliancesWith } from './ownAlliances'
  import { companyOf } from './practiceNodes.svelte'
  import { adviceFor } from './turnSummary'

  /**
   * Explains the validators' opinions of the user's last block and of the newest one. Where opinions
   * play no part, it says what memes and alliances do instead. `onpick` opens a node's dialog.
   */
  let { onpick }: { onpick: (publicKey: Hex) => void } = $props()
  const { session } = useApp()
  const id = $props.id()

  const view = $derived(session.node)
  const hasOpinions = $derived(
    (view.status?.room.families.find(({ name }) => name === view.rules.family)?.parameters.tasteSlots ?? 0) > 0
  )
  const isOfferedAbove = $derived(['offer', 'invite'].includes(companyOf(session)?.step.kind ?? ''))
  const own = $derived(view.persuasion?.own ?? null)
  const advice = $derived(
    own &&
      adviceFor(
        own,
        key => view.names.get(key) ?? '',
        key => openAlliancesWith(view.social, key).length > 0
      )
  )
</script>

{#if !hasOpinions}
  <div class="flow">
    <p class="muted small">{text.noEffect}</p>
    {#if !isOfferedAbove}<CompanyChaosButton />{/if}
  </div>
{:else if !session.full}
  <p class="muted small">{text.light}</p>
{:else}
  <section class="card" aria-label={text.label}>
    <section class="stack" aria-labelledby="{id}-own">
      <h2 id="{id}-own">{text.own}</h2>
      <JudgedTurn block={own} empty={text.noOwn} />
      <p class="advice">
        {#if advice}
          <strong>{text.next}</strong>
          {#if 'href' in advice}<a href={advice.href}>{advice.text}</a>
          {:else}<button class="link" type="button" onclick={() => onpick(advice.node)}>{advice.text}</button>{/if}
        {/if}
      </p>
    </section>
    <section class="stack" aria-labelledby="{id}-current">
      <h2 id="{id}-current">{text.current}</h2>
      <JudgedTurn block={view.persuasion?.current ?? null} empty={text.noCurrent} />
    </section>
  </section>
{/if}

<style>
  .card {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 20rem), 1fr));
    align-items: start;
    gap: var(--gap-3) var(--gap-6);
  }
  .advice {
    min-height: 1lh;
  }
  @media (max-width: 959px) {
    .advice {
      min-height: 2lh;
    }
  }
  .link {
    text-align: start;
  }
</style>
