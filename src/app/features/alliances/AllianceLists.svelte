<script lang="ts">
  import type { AllianceView } from '../../../bridge/alliances'
  import type { DisputableView } from '../../../bridge/conflicts'
  import { allianceText } from '../../i18n/alliances'
  import { useApp } from '../../shell/appContext'
  import AgentLabel from '../../ui/AgentLabel.svelte'
  import Dialog from '../../ui/Dialog.svelte'
  import DisputeButton from './DisputeButton.svelte'
  import { conflictText } from '../../i18n/conflicts'
  import SegmentedControl from '../../ui/SegmentedControl.svelte'
  import ProofLink from '../proofs/ProofLink.svelte'
  import { shortHash } from '../../ui/format'
  import OfferProgress from './OfferProgress.svelte'
  import TermsSummary from './TermsSummary.svelte'
  import { isolate } from '../../../core/text/direction'

  /** Lists offers and alliances grouped by status, with the actions available for each. */
  let { alliances, disputable }: { alliances: AllianceView[]; disputable: DisputableView[] } = $props()
  const { session, announcer } = useApp()
  const text = allianceText.lists
  const STATUS_ORDER = ['offered', 'active', 'broken', 'expired', 'lapsed'] as const
  const STATUS_ICONS = { offered: '…', active: '⚭', broken: '✕', expired: '✓', lapsed: '–' } as const

  let filter = $state<'mine' | 'all'>('mine')
  let failure = $state('')
  let allianceToBreak = $state.raw<AllianceView | null>(null)
  /**
   * The keys of alliances for which an action was submitted but is not in a block yet. Their
   * buttons are hidden.
   */
  let sent = $state.raw<ReadonlySet<string>>(new Set())

  const me = $derived(session.view.me?.publicKey)
  const height = $derived(session.node.status?.height ?? 0)
  const intervalMs = $derived(session.node.status?.room.blockIntervalMs ?? 1000)
  const shown = $derived(alliances.filter(alliance => filter === 'all' || alliance.mine))
  const groups = $derived(
    STATUS_ORDER.map(status => [status, shown.filter(alliance => alliance.status === status)] as const).filter(
      ([, list]) => list.length > 0
    )
  )
  const keyOf = (alliance: AllianceView) => `${alliance.id}/${alliance.status}/${alliance.signedByMe}`
  const otherMemberNames = (alliance: AllianceView) =>
    allianceText.listed(
      alliance.members.filter(member => member.publicKey !== me).map(member => member.name),
      0
    )

  async function submitAction(kind: 'accept' | 'decline' | 'break', alliance: AllianceView) {
    failure = ''
    const result = await session.tab.submit({ kind: `${kind}-alliance`, alliance: alliance.id })
    if (!result.ok) {
      failure = result.message
      return
    }
    sent = new Set([...sent, keyOf(alliance)])
    announcer.announceNow(text.sent[kind])
  }
</script>

<section class="card stack wide" aria-labelledby="alliances">
  <header class="flow apart">
    <h2 id="alliances">{text.heading}</h2>
    <SegmentedControl
      label={text.filter}
      options={[
        ['mine', text.filters.mine],
        ['all', text.filters.all]
      ] as const}
      bind:value={filter}
    />
  </header>
  {#if failure !== ''}<p class="error" role="alert">{failure}</p>{/if}
  {#each groups as [status, list] (status)}
    <h3 data-status={status}>
      <span aria-hidden="true">{STATUS_ICONS[status]}</span>
      {text.status[status]} <span class="muted">{list.length}</span>
    </h3>
    <ul class="stack wide">
      {#each list as alliance (alliance.id)}
        <li data-alliance={alliance.id} data-status={status}>
          <p class="flow">
            {#each alliance.members as member (member.publicKey)}<AgentLabel
                publicKey={member.publicKey}
                name={member.name}
                mine={member.publicKey === me}
              />{/each}
          </p>
          <p class="small">
            {allianceText.propose.purposes[alliance.purpose]}{alliance.label === ''
              ? ''
              : `: ${isolate(alliance.label)}`}
            <span class="muted">
              {#if status === 'offered'}· {text.signedBy(
                  alliance.members.filter(member => member.signed).length,
                  alliance.members.length
                )}
              {:else if status === 'active'}· {text.until(
                  alliance.until,
                  Math.max(0, alliance.until - height),
                  intervalMs
                )}
              {:else if alliance.until <= height}· {text.ended(alliance.until)}
              {:else if status === 'lapsed'}· {text.declined}{/if}
              {#if alliance.brokenBy !== null}· {text.brokenBy(session.node.names.get(alliance.brokenBy) ?? '?')}{/if}
            </span>
          </p>
          {#if status === 'offered'}<OfferProgress offer={alliance} />{/if}
          <TermsSummary terms={alliance.terms} />
          {#if session.node.status?.room.pools === true && alliance.purpose === 'blockProduction' && alliance.terms.rewardShare > 0}
            <p class="small">{text.pool}</p>
          {/if}
          <p class="small">
            <code class="muted">{shortHash(alliance.id)}</code><ProofLink
              subject={`alliance/${alliance.id}`}
              what={text.proofOf}
            />
          </p>
          {#each disputable.filter(({ kind, first, second }) => kind === 'clash' && (first.id === alliance.id || second.id === alliance.id)) as fact (`${fact.subject.publicKey}${fact.first.id}${fact.second.id}`)}
            <p class="small clash"><span>{conflictText.clashHere(fact.subject.name)}</span> <DisputeButton {fact} /></p>
          {/each}
          {#if alliance.mine && !sent.has(keyOf(alliance))}
            <p class="flow">
              {#if status === 'offered' && !alliance.signedByMe}
                <button
                  class="button primary"
                  type="button"
                  onclick={() => submitAction('accept', alliance)}
                  title={text.acceptWhy}>{text.accept}</button
                >
                <button class="button" type="button" onclick={() => submitAction('decline', alliance)}
                  >{text.decline}</button
                >
              {:else if status === 'offered'}
                <button class="button" type="button" onclick={() => submitAction('decline', alliance)}
                  >{text.withdraw}</button
                >
              {:else if status === 'active'}
                <button class="button danger" type="button" onclick={() => (allianceToBreak = alliance)}
                  >{text.break}</button
                >
              {/if}
            </p>
          {/if}
        </li>
      {/each}
    </ul>
  {:else}
    <p class="muted">{filter === 'mine' ? text.mineEmpty : text.empty}</p>
  {/each}
  <details class="small">
    <summary>{allianceText.rule.heading}</summary>
    <div class="stack">
      {#each allianceText.rule.paragraphs as paragraph (paragraph)}<p>{paragraph}</p>{/each}
    </div>
  </details>
</section>

{#if allianceToBreak}
  {@const alliance = allianceToBreak}
  <Dialog title={text.breakTitle} onclose={() => (allianceToBreak = null)}>
    <p>{text.breakWhy(alliance.terms.breakPenalty, otherMemberNames(alliance))}</p>
    <p class="flow">
      <button
        class="button danger"
        type="button"
        onclick={() => {
          void submitAction('break', alliance)
          allianceToBreak = null
        }}>{text.breakDo}</button
      >
      <button class="button" type="button" onclick={() => (allianceToBreak = null)}>{text.keep}</button>
    </p>
  </Dialog>
{/if}

<style>
  ul > li {
    display: grid;
    gap: var(--gap-1);
    padding: var(--gap-2) var(--gap-3);
    border: 1px solid var(--line);
    border-radius: var(--radius-small);
  }
  li[data-status='active'] {
    border-color: var(--good);
  }
  li[data-status='offered'] {
    border-style: dashed;
    border-color: var(--edge);
  }
  h3[data-status='active'] {
    color: var(--good);
  }
  h3[data-status='broken'] {
    color: var(--bad);
  }
</style>
