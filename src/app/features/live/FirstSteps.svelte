<script lang="ts">
  import { t } from '../../i18n'
  import { stepsText } from '../../i18n/firstSteps'
  import { blockHref } from '../../shell/routes'
  import { familyText } from '../../ui/familyText'
  import { shortHash } from '../../ui/format'
  import { firstSteps } from './newcomerProgress'
  import { voteText } from '../node/voteText'
  import type { NodeState } from '../../session/nodeState.svelte'
  import CopyButton from '../../ui/CopyButton.svelte'

  /**
   * A newcomer's checklist: register, propose a first block and vote. It disappears once all steps
   * are complete.
   */
  let { view }: { view: NodeState } = $props()

  const steps = $derived(view.status ? firstSteps(view.status, view.me, view.chain, view.events) : null)
  const membership = $derived(view.status?.room.membership)
  const authority = $derived(view.status?.room.authority?.name ?? '')
</script>

{#if steps}
  <section class="card" aria-label={stepsText.label}>
    <ol class="stack">
      <li class={{ done: steps.registeredAt !== null }}>
        <span class="mark" aria-hidden="true">{steps.registeredAt === null ? '1' : '✓'}</span>
        <span>
          {#if steps.registeredAt === null && membership === 'invited' && view.status}{stepsText.uninvited(authority)}
            <code>{shortHash(view.status.publicKey)}</code>
            <CopyButton
              text={view.status.publicKey}
              what={t.publicKey}
            />{:else if steps.registeredAt === null}{stepsText.registering}{:else if steps.registeredAt === 0}{stepsText.founder}{:else}{stepsText.registered}
            <a href={blockHref(steps.registeredAt)}>#{steps.registeredAt}</a>.{/if}
        </span>
      </li>
      <li class={{ done: steps.outcome !== null }}>
        <span class="mark" aria-hidden="true">{steps.outcome === null ? '2' : '✓'}</span>
        <span
          >{steps.outcome?.text ??
            (steps.proposing ? stepsText.proposed(steps.proposing) : familyText(view.rules).willPropose)}</span
        >
      </li>
      <li class={{ done: steps.voting }}>
        <span class="mark" aria-hidden="true">{steps.voting ? '✓' : '3'}</span>
        <span>{view.status && voteText(view.status, view.me, view.agents)}</span>
      </li>
    </ol>
  </section>
{/if}

<style>
  li {
    display: grid;
    grid-template-columns: 2rem 1fr;
    gap: var(--gap-2);
    align-items: center;
  }
  a {
    display: inline-block;
    min-width: 24px;
    min-height: 24px;
  }
</style>
