<script lang="ts">
  import { t } from '../../i18n'
  import { stepsText } from '../../i18n/firstSteps'
  import { pauseText } from '../../i18n/pausedRoom'
  import { roomText } from '../../i18n/roomRules'
  import { useApp } from '../../shell/appContext'
  import { familyName, familyText, rulesName } from '../../ui/familyText'
  import { shortHash } from '../../ui/format'
  import { blocksUntil, isQuorumLost } from '../room/governance'
  import AgentLabel from '../../ui/AgentLabel.svelte'
  import CopyButton from '../../ui/CopyButton.svelte'
  import Field from '../../ui/Field.svelte'
  import Disclosure from '../../ui/Disclosure.svelte'
  import { nodeText } from '../../i18n/node'

  /**
   * Shows the room's rules: its consensus family, how votes are weighted, which faults it
   * tolerates, and which authority can change the rules.
   */
  const { session, overlay } = useApp()
  const status = $derived(session.node.status)
  const room = $derived(status?.room ?? null)
  const authority = $derived(room?.authority ?? null)
  const authorityPowers = $derived(
    authority === null
      ? roomText.card.noAuthorityNote
      : room?.membership === 'invited'
        ? roomText.card.mayInvite
        : roomText.card.may
  )
  const stalled = $derived(status !== null && (status.paused !== null || isQuorumLost(status)))
  const isUninvited = $derived(room?.membership === 'invited' && !session.node.me)
  const summary = $derived.by(() => {
    if (status === null) return ''
    const { families, blockIntervalMs, scheduled } = status.room
    const rules = nodeText.summaries.room(rulesName(status, families), roomText.card.paceValue(blockIntervalMs))
    return scheduled ? `${rules}; ${t.statusBar.change(familyName(scheduled.family), scheduled.fromHeight)}` : rules
  })
</script>

<Disclosure
  id="room"
  title={roomText.card.heading}
  {summary}
  needsAttention={isUninvited || (stalled && authority?.mine === true)}
  isPrinted
>
  {#if status && room}
    {@const [mode, behaviour, tolerance] =
      room.leakAfter === null
        ? roomText.card.recoveries[room.recovery]
        : roomText.card.leak(room.leakAfter, room.blockIntervalMs)}
    {#if room.scheduled}
      <p class="scheduled" role="status">
        {roomText.card.scheduled(
          familyName(room.scheduled.family),
          room.scheduled.fromHeight,
          blocksUntil(room.scheduled.fromHeight, status)
        )}
      </p>
    {/if}
    {#if isUninvited}
      <p>
        {stepsText.uninvited(authority?.name ?? roomText.card.noAuthority)}
        <code>{shortHash(status.publicKey, 16)}</code>
        <CopyButton text={status.publicKey} what={t.publicKey} />
      </p>
    {/if}
    {#if authority?.mine}
      <div class="actions">
        {#if stalled}<button
            class="button"
            type="button"
            onclick={() => (overlay.open = 'forceRestart')}
            aria-haspopup="dialog">{pauseText.restart.open}</button
          >{/if}
        <button class="button" type="button" onclick={() => (overlay.open = 'family')} aria-haspopup="dialog"
          >{roomText.card.change}</button
        >
        {#if room.membership === 'invited'}<button
            class="button"
            type="button"
            onclick={() => (overlay.open = 'admit')}
            aria-haspopup="dialog">{roomText.card.admit}</button
          >{/if}
      </div>
    {/if}
    <dl>
      {#if room.name !== ''}<Field name={roomText.card.name} value={room.name} />{/if}
      <Field name={roomText.card.family}
        ><span class="told"
          >{rulesName(status, room.families)} <span class="below muted small">{familyText(status).rule}</span></span
        ></Field
      >
      <Field name={roomText.card.pace} value={roomText.card.paceValue(room.blockIntervalMs)} />
      <Field name={roomText.card.membership}
        ><span class="told"
          >{roomText.card.memberships[room.membership][0]}
          <span class="below muted small">{roomText.card.memberships[room.membership][1]}</span></span
        ></Field
      >
      <Field name={roomText.card.authority}
        ><span class="told"
          >{#if authority}<AgentLabel
              publicKey={authority.publicKey}
              name={authority.name}
              mine={authority.mine}
            />{:else}{roomText.card.noAuthority}{/if}
          <span class="below muted small">{authorityPowers}</span></span
        ></Field
      >
      <Field name={roomText.card.recovery}
        ><span class="told">{mode} <span class="below muted small">{behaviour}</span></span></Field
      >
      <Field name={roomText.card.tolerance}
        ><span class="told"
          >{tolerance}
          {#if room.leakAfter === null}<span class="below muted small">{roomText.card.byzantine}</span>{/if}</span
        ></Field
      >
      {#if authority}
        <Field name={roomText.card.forced}
          ><span class="told"
            >{roomText.card.forcedTolerance} <span class="below muted small">{roomText.card.trusted}</span></span
          ></Field
        >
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
