<script lang="ts">
  import type { FamilyRules } from '#shared/views/room'
  import { commonText } from '../../i18n/index.ts'
  import { roomText } from '../../i18n/room/roomRules.ts'
  import { useApp } from '../../session/appContext.ts'
  import { Submission } from '../transactions/submission.svelte.ts'
  import TransactionFate from '../transactions/TransactionFate.svelte'
  import { familyText, sameRules } from '../../ui/familyText.ts'
  import { blocksUntil, scheduledHeight, estimateSlowdown, type SentChange } from './governance.ts'
  import { wholeNumber } from '../../ui/parseNumber.ts'
  import Dialog from '../../ui/Dialog.svelte'
  import FamilyChoice from '../../ui/FamilyChoice.svelte'
  import NumberInput from '../../ui/NumberInput.svelte'

  /**
   * Lets the room's authority change the consensus family, its mode or the block interval from a
   * future epoch. The dialog stays open to show the progress of the change.
   */
  let { onclose }: { onclose: () => void } = $props()
  const { clock, session } = useApp()

  /** The protocol allows block intervals from 0.1 s to one day. */
  const INTERVAL_RULE = { places: 3, min: 100n, max: 86_400_000n, says: roomText.family.badPace }
  /** The chain stores each parameter in four bytes. */
  const PARAMETER_RULE = wholeNumber(0, 2 ** 32 - 1)

  const status = $derived(session.node.status)
  const room = $derived(status?.room)
  let chosen = $state.raw<FamilyRules | null>(null)
  const rules = $derived<FamilyRules>(chosen ?? { family: status?.family ?? '', mode: status?.mode ?? '' })
  // Initialised only once, so that later chain updates do not overwrite the user's input.
  let paceMs = $state<number | null>(session.node.status?.room.blockIntervalMs ?? null)
  /**
   * The parameter values that the user has entered. An empty field leaves its parameter at the
   * value shown, which is the current value or the default of the chosen consensus family.
   */
  const changes = $state<Record<string, number | null>>({})
  const parameters = $derived(room?.families.find(({ name }) => name === rules.family)?.parameters ?? {})
  const changedParameters = $derived(
    Object.fromEntries(
      Object.entries(changes).flatMap(([name, value]) =>
        name in parameters && value !== null && value !== parameters[name] ? [[name, value]] : []
      )
    )
  )
  // The `daily` parameter ties blocks to the time of day. Only one consensus family has this
  // parameter.
  const isDaily = $derived((changedParameters['daily'] ?? parameters['daily']) === 1)
  const slowdown = $derived(
    status && room && paceMs !== null
      ? estimateSlowdown(room, status.height, clock.seconds, { family: rules.family, paceMs, isDaily })
      : null
  )
  const submission = new Submission(session)
  let sent = $state.raw<SentChange | null>(null)
  let fromHeight = $state<number | null>(null)

  $effect(() => {
    if (sent && fromHeight === null) fromHeight = scheduledHeight(sent, room?.scheduled ?? null)
  })

  async function send(event: SubmitEvent) {
    event.preventDefault()
    if (!status || !room || paceMs === null) return
    const unchanged =
      sameRules(rules, status) && paceMs === room.blockIntervalMs && Object.keys(changedParameters).length === 0
    submission.refusal = unchanged ? roomText.family.same : ''
    if (unchanged) return
    const { family, mode } = rules
    const isAccepted = await submission.send({
      kind: 'configure',
      family,
      mode,
      blockIntervalMs: paceMs,
      parameters: { ...parameters, ...changedParameters }
    })
    if (isAccepted) [sent, fromHeight] = [{ rules, atHeight: status.height }, null]
  }
</script>

<Dialog title={roomText.family.title} {onclose}>
  <TransactionFate id={submission.id} />
  {#if submission.isAccepted}
    <p>{familyText(rules).name}: {familyText(rules).rule}</p>
    <p role="status">
      {fromHeight !== null && status ? roomText.family.from(fromHeight, blocksUntil(fromHeight, status)) : ''}
    </p>
    <div class="actions"><button class="button" type="button" onclick={onclose}>{commonText.close}</button></div>
  {:else if room?.scheduled}
    <p>{roomText.family.busy(room.scheduled.fromHeight)}</p>
    <div class="actions"><button class="button" type="button" onclick={onclose}>{commonText.close}</button></div>
  {:else if room}
    <form class="stack wide" onsubmit={send}>
      <FamilyChoice families={room.families} {rules} onchoose={each => (chosen = each)} />
      <p>{familyText(rules).rule}</p>
      <div class="pace">
        <label for="pace">{roomText.family.pace}</label>
        <NumberInput id="pace" rule={INTERVAL_RULE} value={paceMs} onvalue={typed => (paceMs = typed)} />
      </div>
      {#if slowdown && paceMs !== null}
        {const text = $derived(roomText.family.slower[slowdown.isPrompt ? 'prompt' : 'late'])}
        <p>
          {slowdown.firstAt === null
            ? text.any(paceMs)
            : text.daily(slowdown.firstAt, slowdown.firstAt - clock.seconds)}
          {text.back(paceMs, slowdown.revertBlocks)}
        </p>
      {/if}
      <details>
        <summary>{roomText.family.parameters}</summary>
        <p class="muted small">{roomText.family.parametersNote}</p>
        <div class="parameters">
          {#each Object.entries(parameters) as [name, value] (`${rules.family}/${name}`)}
            <label>
              <code>{name}</code><NumberInput
                rule={PARAMETER_RULE}
                placeholder={String(value)}
                value={changes[name] ?? null}
                onvalue={typed => (changes[name] = typed)}
                optional
              />
            </label>
          {/each}
        </div>
      </details>
      <p class="muted">{roomText.family.intro}</p>
      {#if status?.reasonCode === 'no-quorum'}<p>{roomText.family.noQuorum}</p>{/if}
      <p class="error" role="alert">{submission.refusal}</p>
      <div class="actions">
        <button class="button primary" type="submit">{roomText.family.do}</button>
        <button class="button" type="button" onclick={onclose}>{commonText.cancel}</button>
      </div>
    </form>
  {/if}
</Dialog>

<style>
  .pace {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--gap-2) var(--gap-3);
  }
  .parameters {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(12rem, 100%), 1fr));
    gap: var(--gap-3);
    margin-top: var(--gap-3);
  }
  .parameters label {
    display: grid;
    align-content: start;
    gap: var(--gap-1);
  }
  .pace :global(input) {
    width: 7rem;
  }
</style>
