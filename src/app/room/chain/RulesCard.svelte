<script lang="ts">
  import { commonText } from '../../i18n/index.ts'
  import { conflictRuleText } from '../../i18n/social/conflictRule.ts'
  import { stepsText } from '../../i18n/room/firstSteps.ts'
  import { pauseText } from '../../i18n/class/pausedRoom.ts'
  import { roomText } from '../../i18n/room/roomRules.ts'
  import { useApp } from '../../session/appContext.ts'
  import { describeRules, familyName, familyText, rulesName, scheduledChangeText } from '../../ui/familyText.ts'
  import { shortHash } from '../../i18n/format.ts'
  import { blocksUntil, isQuorumLost } from '../joining/governance.ts'
  import CopyButton from '../../ui/CopyButton.svelte'
  import Field from '../../ui/Field.svelte'
  import Disclosure from '../../ui/Disclosure.svelte'

  /**
   * Shows the room's rules: its consensus family, how votes are weighted, which faults it
   * tolerates, and which authority can change the rules.
   */
  const { session, overlay } = useApp()
  const status = $derived(session.node.status)
  const room = $derived(status?.room ?? null)
  const authority = $derived(room?.authority ?? null)
  const stalled = $derived(status !== null && (status.paused !== null || isQuorumLost(status)))
  const isUninvited = $derived(room?.membership === 'invited' && !session.node.me)
  const summary = $derived.by(() => {
    if (status === null) return ''
    const { blockIntervalMs, scheduled } = status.room
    const rules = `${describeRules(status)}; ${roomText.card.paceValue(blockIntervalMs)}`
    return scheduled ? `${rules}. ${scheduledChangeText(status.family, scheduled)}` : rules
  })
</script>

{#snippet rule(name: string, value: string, note: string)}
  <Field {name}>
    <span class="told">{value} <span class="below muted small">{note}</span></span>
  </Field>
{/snippet}

<Disclosure
  id="room"
  title={roomText.card.heading(session.settings.isInTestnet)}
  {summary}
  needsAttention={isUninvited || (stalled && authority?.mine === true)}
  isPrinted
>
  {#if status && room}
    {const recovery = $derived(
      status.anchor === 'handed-over' ? roomText.card.handedOver : roomText.card.recoveries[room.recovery]
    )}
    {const [mode, behaviour, tolerance] = $derived(
      room.leakAfter === null ? recovery : roomText.card.leak(room.leakAfter, room.blockIntervalMs)
    )}
    {const isAnchorSeated = $derived(room.recovery === 'anchored' && status.anchor !== 'handed-over')}
    {const [membership, weighting] = $derived(roomText.card.memberships[room.membership])}
    {#if room.scheduled}
      <p class="scheduled" role="status">
        {roomText.card.scheduled(
          room.scheduled.family === status.family ? null : familyName(room.scheduled.family),
          room.scheduled.fromHeight,
          blocksUntil(room.scheduled.fromHeight, status)
        )}
      </p>
    {/if}
    {#if isUninvited}
      <p>
        {stepsText.uninvited(authority?.name ?? roomText.card.noAuthority)}
        <code>{shortHash(status.publicKey, 16)}</code>
        <CopyButton text={status.publicKey} what={commonText.publicKey} />
      </p>
    {/if}
    {#if authority?.mine}
      <div class="actions">
        {#if stalled}
          <button class="button" type="button" onclick={() => (overlay.open = 'forceRestart')} aria-haspopup="dialog">
            {pauseText.restart.open}
          </button>
        {/if}
        <button class="button" type="button" onclick={() => (overlay.open = 'family')} aria-haspopup="dialog">
          {roomText.card.change}
        </button>
        {#if room.membership === 'invited'}
          <button class="button" type="button" onclick={() => (overlay.open = 'admit')} aria-haspopup="dialog">
            {roomText.card.admit}
          </button>
        {/if}
      </div>
    {:else}
      <p>{roomText.card.fixed(authority?.name ?? null)} <a href="#/testnet">{roomText.card.toTestnet}</a></p>
    {/if}
    <dl>
      {@render rule(roomText.card.family, rulesName(status, room.families), familyText(status).rule)}
      <Field name={roomText.card.pace} value={roomText.card.paceValue(room.blockIntervalMs)} />
      {@render rule(
        roomText.card.membership,
        membership,
        isAnchorSeated ? `${weighting} ${roomText.card.anchoredAttacker}` : weighting
      )}
      {#if status.committee}
        {const { seats, members, rotationBlocks } = $derived(status.committee)}
        {@render rule(
          roomText.card.committee,
          roomText.card.seats(seats, members),
          roomText.card.rotation(rotationBlocks * room.blockIntervalMs)
        )}
      {/if}
      {@render rule(
        conflictRuleText.label,
        conflictRuleText.names[room.terms.conflicts],
        conflictRuleText.notes[room.terms.conflicts]
      )}
      {@render rule(roomText.card.recovery, mode, behaviour)}
      {@render rule(
        roomText.card.tolerance,
        tolerance,
        room.leakAfter === null && !isAnchorSeated ? roomText.card.byzantine : ''
      )}
      {#if authority}
        {@render rule(
          roomText.card.authority,
          authority.name,
          room.membership === 'invited' ? roomText.card.mayInvite : roomText.card.may
        )}
        {@render rule(roomText.card.forced, roomText.card.forcedTolerance, roomText.card.trusted)}
      {/if}
    </dl>
  {/if}
</Disclosure>

<style>
  .scheduled {
    padding: var(--gap-2) var(--gap-3);
    border: 1px solid var(--accent);
    border-radius: var(--radius-small);
    background: var(--accent-soft);
    font-weight: 600;
  }
  .told {
    padding-block: var(--gap-2);
  }
</style>
