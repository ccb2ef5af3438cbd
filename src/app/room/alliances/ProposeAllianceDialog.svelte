<script lang="ts">
  import { untrack } from 'svelte'
  import type { Hex } from '#shared/hex'
  import { allianceText } from '../../i18n/social/alliances.ts'
  import { useApp } from '../../session/appContext.ts'
  import { Submission } from '../transactions/submission.svelte.ts'
  import SendOrClose from '../transactions/SendOrClose.svelte'
  import AgentLabel from '../../ui/AgentLabel.svelte'
  import AgentSearch from '../../ui/AgentSearch.svelte'
  import AwayTag from '../../ui/AwayTag.svelte'
  import Dialog from '../../ui/Dialog.svelte'
  import NumberInput from '../../ui/NumberInput.svelte'
  import { wholeNumber, type NumberRule } from '../../ui/parseNumber.ts'
  import { onChainName } from '#core/text/displayName'
  import { nameProblem, onChainNote } from '../../ui/nameFeedback.ts'
  import NameInput from '../../ui/NameInput.svelte'
  import { hasOpinions } from '../live/turnSummary.ts'
  import { orderedRecipients } from '../transactions/recipientOrder.svelte.ts'
  import { MAX_DURATION_BLOCKS, hasMiningPools, suggestedOffer } from './offers.ts'

  /** A dialog for proposing an alliance with custom terms or with several other members, starting with `publicKey`. */
  let { publicKey, onclose }: { publicKey: Hex | null; onclose: () => void } = $props()
  const { session } = useApp()
  const id = $props.id()
  const text = allianceText.propose
  /**
   * The maximum number of agents that can be invited. It is `MAX_ALLIANCE_MEMBERS` minus one, for
   * the agent that makes the offer.
   */
  const MAX_OTHER_MEMBERS = 7
  const HOUR_MS = 3_600_000
  /** The upper limits that the chain enforces on an alliance's terms. */
  const MAX_MEME_BOOST_PERMILLE = 200
  const MAX_REWARD_SHARE_PERMILLE = 500
  const MAX_POOL_SHARE_PERMILLE = 1000
  const MAX_BREAK_PENALTY = 500
  /**
   * The maximum number of agents that the dialog lists as possible members. The limit keeps the
   * dialog short, and a search finds the others.
   */
  const MAX_AGENTS_LISTED = 24

  // The dialog is recreated for each suggestion, so the prop is read only once.
  const initial = untrack(() => suggestedOffer(session.node, publicKey ?? ''))
  const intervalMs = session.node.status?.room.blockIntervalMs ?? 1000
  let members = $state<string[]>(initial.members.filter(key => key !== ''))
  const recipients = orderedRecipients(session.node, MAX_AGENTS_LISTED)
  let label = $state('')
  let labelRejection = $state('')
  /** The chain's other purposes have no effect. It accepts a name only with the custom one. */
  const purpose = $derived(label.trim() === '' ? 'blockProduction' : 'custom')
  let durationTenths = $state<number | null>(
    Math.max(1, Math.round((initial.terms.durationBlocks * intervalMs * 10) / HOUR_MS))
  )
  const { supportVote, exclusive, memeBoost, rewardShare, breakPenalty } = initial.terms
  const terms = $state({ supportVote, exclusive })
  const numbers = $state<Record<'memeBoost' | 'rewardShare' | 'breakPenalty', number | null>>({
    memeBoost,
    rewardShare,
    breakPenalty
  })
  const submission = new Submission(session)
  /**
   * Returns an input rule with one decimal place. Its values are in tenths of an hour or of a per
   * cent.
   */
  const tenthsRule = (min: number, max: number): NumberRule => ({ places: 1, min: BigInt(min), max: BigInt(max) })
  const maxDurationTenths = Math.max(1, Math.floor((MAX_DURATION_BLOCKS * intervalMs * 10) / HOUR_MS))

  async function send(event: SubmitEvent) {
    event.preventDefault()
    if (members.length === 0) {
      submission.refusal = text.noAgents
      return
    }
    const onChainLabel = purpose === 'custom' ? onChainName(label) : ''
    if (onChainLabel === null) {
      labelRejection = nameProblem(label)
      return
    }
    const { memeBoost, rewardShare, breakPenalty } = numbers
    if (durationTenths === null || memeBoost === null || rewardShare === null || breakPenalty === null) return
    await submission.send({
      kind: 'propose-alliance',
      members: [...members],
      purpose,
      label: onChainLabel,
      terms: {
        ...$state.snapshot(terms),
        durationBlocks: Math.min(
          MAX_DURATION_BLOCKS,
          Math.max(1, Math.round((durationTenths * HOUR_MS) / (10 * intervalMs)))
        ),
        memeBoost,
        rewardShare,
        breakPenalty
      }
    })
  }

  function setMember(publicKey: string, isMember: boolean): void {
    const others = members.filter(key => key !== publicKey)
    members = isMember ? [...others, publicKey] : others
  }
</script>

<Dialog title={text.title} {onclose}>
  <form class="stack" onsubmit={send}>
    <fieldset>
      <legend>{text.with}</legend>
      <AgentSearch agents={recipients.agents} limit={MAX_AGENTS_LISTED} chosen={members}>
        {#snippet children(found)}
          <div class="members">
            {#each found as agent (agent.publicKey)}
              <label class="check">
                <input
                  type="checkbox"
                  value={agent.publicKey}
                  bind:checked={
                    () => members.includes(agent.publicKey), isMember => setMember(agent.publicKey, isMember)
                  }
                  disabled={members.length >= MAX_OTHER_MEMBERS && !members.includes(agent.publicKey)}
                />
                <AgentLabel publicKey={agent.publicKey} name={agent.name} />
                <AwayTag publicKey={agent.publicKey} />
              </label>
            {/each}
          </div>
        {/snippet}
      </AgentSearch>
    </fieldset>
    <label for="{id}-hours">{text.hours}</label>
    <NumberInput
      id="{id}-hours"
      rule={tenthsRule(1, maxDurationTenths)}
      value={durationTenths}
      onvalue={typed => (durationTenths = typed)}
    />
    {#if hasOpinions(session.node.status)}
      <label class="check">
        <input type="checkbox" bind:checked={terms.supportVote} />
        {text.support}
      </label>
    {/if}
    <label class="check"><input type="checkbox" bind:checked={terms.exclusive} /> {text.exclusive}</label>
    <label for="{id}-boost">{text.memeBoost}</label>
    <NumberInput
      id="{id}-boost"
      rule={tenthsRule(0, MAX_MEME_BOOST_PERMILLE)}
      value={numbers.memeBoost}
      onvalue={typed => (numbers.memeBoost = typed)}
    />
    <label for="{id}-share">{text.rewardShare}</label>
    <NumberInput
      id="{id}-share"
      rule={tenthsRule(
        0,
        session.node.status?.room.pools === true && purpose === 'blockProduction'
          ? MAX_POOL_SHARE_PERMILLE
          : MAX_REWARD_SHARE_PERMILLE
      )}
      value={numbers.rewardShare}
      onvalue={typed => (numbers.rewardShare = typed)}
    />
    {#if hasMiningPools(session.node.status)}<p class="small muted">{text.pool}</p>{/if}
    <label for="{id}-penalty">{text.penalty}</label>
    <NumberInput
      id="{id}-penalty"
      rule={wholeNumber(0, MAX_BREAK_PENALTY)}
      value={numbers.breakPenalty}
      onvalue={typed => (numbers.breakPenalty = typed)}
    />
    <label for="{id}-label">{text.label}</label>
    <NameInput id="{id}-label" note={onChainNote(label)} bind:value={label} bind:rejection={labelRejection} />
    <p class="small muted">{text.unattended}</p>
    <SendOrClose {submission} label={text.send} {onclose} />
  </form>
</Dialog>

<style>
  .members {
    display: flex;
    flex-wrap: wrap;
    gap: 0 var(--gap-4);
    /* A large room scrolls. The height cuts a row in half, which shows that there is more. */
    max-height: calc(4.5 * var(--target));
    overflow-y: auto;
  }
  .members label {
    position: relative;
    --tag-top: 0;
  }
</style>
