<script lang="ts">
  import type { AllianceView } from '../../../bridge/alliances'
  import { allianceText } from '../../i18n/alliances'
  import { useApp } from '../../shell/appContext'
  import { isOverdue } from './overdue'

  /** Says whose signatures an open offer is waiting for, and when it lapses. */
  let { offer }: { offer: AllianceView } = $props()
  const { session } = useApp()
  const text = allianceText.waiting

  const height = $derived(session.node.status?.height ?? 0)
  const intervalMs = $derived(session.node.status?.room.blockIntervalMs ?? 1000)
  const missing = $derived(offer.members.filter(({ signed }) => !signed))
  // A light node sees only its own peers, so it cannot tell who is offline.
  const offline = $derived(
    missing.filter(
      ({ publicKey }) =>
        session.full && session.node.agents.find(agent => agent.publicKey === publicKey)?.online === false
    )
  )
  const namesOf = (members: AllianceView['members']) =>
    allianceText.listed(
      members.map(({ name }) => name),
      0
    )
</script>

<p class="small">
  {offer.mine && !offer.signedByMe ? text.forYou : text.forOthers(namesOf(missing))}
  {#if offer.signedByMe && offline.length > 0}{text.offline(namesOf(offline), offline.length)}
  {:else if offer.signedByMe && isOverdue(offer.offeredAt, height)}{text.overdue}{/if}
  <span class="muted">{text.lapses(Math.max(0, offer.until - height), intervalMs)}</span>
</p>
