<script lang="ts">
  import type { AllianceView } from '../../../bridge/alliances'
  import { allianceText } from '../../i18n/alliances'
  import { useApp } from '../../shell/appContext'
  import Dialog from '../../ui/Dialog.svelte'
  import { effectLines } from './allianceSentences'

  /** Asks before breaking an alliance. A light node cannot work out the cost, so it quotes the rules. */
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
  {#if cost === null}
    <p>{text.breakRules(alliance.terms.breakPenalty, allies)}</p>
  {:else}
    <p>{text.breakPenalty(cost.reputation.before - cost.reputation.after)}</p>
    <ul class="caution">
      {#each effectLines(cost, key => session.node.names.get(key) ?? '?') as line, i (i)}<li>{line}</li>{/each}
    </ul>
  {/if}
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
