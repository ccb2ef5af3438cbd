<script lang="ts">
  import type { AllianceView } from '#shared/social/alliances'
  import { allianceText } from '../../i18n/social/alliances.ts'
  import { backingText } from '../../i18n/social/backing.ts'
  import { useApp } from '../../session/appContext.ts'
  import { hasBacking } from '../backing/hasBacking.ts'
  import Dialog from '../../ui/Dialog.svelte'

  /** Asks before breaking an alliance. A light node cannot work out the cost, so it gives no figures. */
  let { alliance, onbreak, onclose }: { alliance: AllianceView; onbreak: () => void; onclose: () => void } = $props()
  const { session } = useApp()
  const text = allianceText.breaking

  const cost = $derived(
    session.node.social?.standings?.alliances.find(({ id }) => id === alliance.id)?.ifBroken ?? null
  )
  const allies = $derived(
    alliance.members.filter(({ publicKey }) => publicKey !== session.view.me?.publicKey).map(({ name }) => name)
  )
</script>

<Dialog title={text.breakTitle} {onclose}>
  <p class="caution">
    {#if hasBacking(session.node.status)}{backingText.allies.broken}{/if}
    {text.breakCost(cost?.influence ?? null, allies)}
    {#if cost ? cost.reputation.after < cost.reputation.before : alliance.terms.breakPenalty > 0}{text.breakLasts}{/if}
  </p>
  <p>
    {text.breakIsPublic}{alliance.members.some(({ publicKey }) => session.node.isBot(publicKey))
      ? ` ${text.botsRemember}`
      : ''}
  </p>
  <p class="flow">
    <button class="button danger" type="button" onclick={onbreak}>{text.breakDo}</button>
    <button class="button" type="button" onclick={onclose}>{text.keep}</button>
  </p>
</Dialog>
