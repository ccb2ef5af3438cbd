<script lang="ts">
  import type { ConflictView, DisputableView } from '#shared/social/conflicts'
  import { conflictText } from '../../i18n/social/conflicts.ts'
  import DisputeButton from './DisputeButton.svelte'
  import { shortHash } from '../../i18n/format.ts'
  import ConflictCard from './ConflictCard.svelte'
  import EvidenceDialog from './EvidenceDialog.svelte'
  import StageDisputeDialog from './StageDisputeDialog.svelte'
  import Disclosure from '../../ui/Disclosure.svelte'

  /**
   * Lists the open and decided disputes between agents. It also lists contradictions that this node
   * has found and that no agent has disputed yet.
   */
  let { conflicts, disputable }: { conflicts: ConflictView[]; disputable: DisputableView[] } = $props()
  const text = conflictText
  let isEvidenceDialogOpen = $state(false)
  let isStaging = $state(false)
  const open = $derived(conflicts.filter(({ decided }) => !decided))
  const decided = $derived(conflicts.filter(conflict => conflict.decided))
  const keyOf = (fact: DisputableView) => `${fact.first.id}/${fact.second.id}/${fact.subject.publicKey}`
  const describeFact = (fact: DisputableView) =>
    fact.kind === 'clash'
      ? text.disputableClash(
          fact.subject.name,
          fact.first.label ?? shortHash(fact.first.id),
          fact.second.label ?? shortHash(fact.second.id)
        )
      : text.disputableDivergent(fact.subject.name, fact.height)
</script>

<Disclosure
  id="conflicts"
  title={text.heading}
  summary={text.summary(open.length, disputable.length, decided.length)}
  needsAttention={open.length + disputable.length > 0}
>
  <p class="small muted">{text.lead}</p>
  {#if disputable.length > 0}
    <h3>{text.disputable} <span class="muted">{disputable.length}</span></h3>
    <p class="small muted">{text.disputableNote}</p>
    <ul class="stack">
      {#each disputable as fact (keyOf(fact))}
        <li class="fact flow apart">
          <span>{describeFact(fact)}</span>
          <DisputeButton {fact} />
        </li>
      {/each}
    </ul>
  {/if}
  {#if open.length > 0}
    <h3>{text.open} <span class="muted">{open.length}</span></h3>
    <ul>
      {#each open as conflict (conflict.id)}<ConflictCard {conflict} />{/each}
    </ul>
  {/if}
  {#if decided.length > 0}
    <h3>{text.closed} <span class="muted">{decided.length}</span></h3>
    <ul>
      {#each decided as conflict (conflict.id)}<ConflictCard {conflict} />{/each}
    </ul>
  {/if}
  {#if conflicts.length === 0}<p class="muted">{text.empty}</p>{/if}
  <p class="small muted"><strong>{text.never}:</strong> {text.neverText}</p>
  <p class="actions">
    <button class="button" type="button" aria-haspopup="dialog" onclick={() => (isStaging = true)}>
      {text.stage.open}
    </button>
    <button class="button" type="button" aria-haspopup="dialog" onclick={() => (isEvidenceDialogOpen = true)}>
      {text.other}
    </button>
  </p>
</Disclosure>
{#if isStaging}<StageDisputeDialog onclose={() => (isStaging = false)} />{/if}
{#if isEvidenceDialogOpen}<EvidenceDialog onclose={() => (isEvidenceDialogOpen = false)} />{/if}

<style>
  .fact span {
    flex: 1 1 14rem;
  }
</style>
