<script lang="ts">
  import { nodeText } from '../../i18n/node/node.ts'
  import { largeRoomText, roleText } from '../../i18n/node/nodeRole.ts'
  import { useApp } from '../../session/appContext.ts'
  import { Submission } from '../transactions/submission.svelte.ts'
  import SubmissionStatus from '../transactions/SubmissionStatus.svelte'
  import Disclosure from '../../ui/Disclosure.svelte'
  import { isReturning } from '../why/isVoting.ts'
  import DataUse from './DataUse.svelte'

  /**
   * Lets the user choose how this tab takes part: as a full or a light node, and as an active, absent
   * or former member. The health checks say what follows from that.
   */
  const { session } = useApp()
  const text = nodeText.membership
  /** A light node gives up its membership by itself, so it has nothing more to choose. */
  const status = $derived(session.full ? session.node.status : null)
  const me = $derived(session.full ? session.node.me : null)
  const isLight = $derived(session.tab.role.current === 'light')
  const AVAILABILITIES = ['active', 'inactive', 'maintenance'] as const
  type Availability = (typeof AVAILABILITIES)[number]
  const availability = $derived(AVAILABILITIES.find(each => each === me?.status))
  const isBack = $derived(status !== null && isReturning(status))
  const standing = $derived(text[isBack ? 'returning' : (me?.status ?? 'unknown')])
  /** Whether the agent stays out until the user acts. */
  const isOut = $derived(
    (me?.status === 'left' && !isBack) || availability === 'inactive' || availability === 'maintenance'
  )
  const submission = new Submission(session)
  // The controls show a pending choice, and return to the chain's value if it fails.
  const pending = $derived(submission.pendingIntent)
</script>

<Disclosure
  id="membership"
  title={nodeText.sections.membership}
  summary={isLight ? roleText.light : status === null ? roleText.full : `${roleText.full}, ${standing}`}
  needsAttention={isOut}
>
  <p>{isLight ? roleText.lightText : roleText.fullText}</p>
  {#if session.tab.role.votingDownload !== null}<p>{largeRoomText.download(session.tab.role.votingDownload)}</p>{/if}
  {#if session.live}<DataUse />{/if}
  <p>
    <button class="button" type="button" onclick={() => session.tab.changeRole(isLight ? 'full' : 'light')}>
      {isLight ? roleText.become : roleText.becomeLight}
    </button>
  </p>
  {#if me?.status === 'active' && status?.room.producersAsk}
    <label class="check">
      <input
        type="checkbox"
        checked={pending?.kind === 'produce' ? pending.on : me.producer}
        onchange={event => submission.send({ kind: 'produce', on: event.currentTarget.checked })}
      />
      {nodeText.produce}
    </label>
    <p class="muted small">{nodeText.produceNote}</p>
  {/if}
  {#if availability !== undefined}
    <label class="check">
      {nodeText.availability}
      <select
        value={pending?.kind === 'profile' ? pending.status : availability}
        onchange={event => submission.send({ kind: 'profile', status: event.currentTarget.value as Availability })}
      >
        {#each AVAILABILITIES as each (each)}<option value={each}>{nodeText.availabilityChoice[each]}</option>{/each}
      </select>
    </label>
    <p class="muted small">{nodeText.availabilityNote}</p>
  {/if}
  {#if me?.status === 'active'}
    <p>
      <button
        class="button"
        type="button"
        disabled={pending?.kind === 'leave'}
        onclick={() => submission.send({ kind: 'leave' })}
      >
        {nodeText.leave}
      </button>
    </p>
    <p class="muted small">{nodeText.leaveNote}</p>
  {:else if
    !isBack &&
    availability === undefined &&
    me?.status !== 'penalised' &&
    status &&
    (me || status.room.membership !== 'invited')
  }
    <p>
      <button
        class="button"
        type="button"
        disabled={pending?.kind === 'register'}
        onclick={() => submission.send({ kind: 'register', name: status.name })}
      >
        {nodeText.rejoin}
      </button>
    </p>
  {/if}
  <SubmissionStatus {submission} isDescribed />
</Disclosure>
