<script lang="ts">
  import { liveText as text } from '../../i18n/live'
  import { useApp } from '../../shell/appContext'
  import { t } from '../../i18n'
  import { isCutOff } from '../../shell/nodeCondition'
  import type { RingNode } from './ringLayout'
  import { companyOf } from './practiceNodes.svelte'
  import { unansweredOffers } from './ownAlliances'
  import { watchMemes } from './watchMemes.svelte'
  import { isQuietRoom } from './headlineText'
  import ActionButton from './ActionButton.svelte'

  /** The actions currently available in the live room. `onpick` opens a node's dialog. */
  let { nodes, onpick }: { nodes: readonly RingNode[]; onpick: (publicKey: string) => void } = $props()
  const { session, announcer, overlay } = useApp()

  const node = $derived(session.node)
  /**
   * The subscription to social data is extra work for the node, so it starts only once there is a
   * final block.
   */
  const hasFinalBlock = $derived(session.live && (node.status?.finalHeight ?? 0) > 0)
  const isCut = $derived(isCutOff(node.peers))
  const companyStep = $derived(companyOf(session)?.step.kind)
  const offer = $derived(unansweredOffers(node.social)[0])
  const offerer = $derived(offer?.members.find(({ publicKey }) => publicKey === offer.proposer)?.name ?? '')

  $effect(() => (hasFinalBlock ? session.tab.social.subscribe() : undefined))
  watchMemes(session)

  async function toggleCut() {
    const healing = isCut
    await session.tab.cut(healing ? [] : node.peers.map(({ peerId }) => peerId))
    announcer.announceNow(healing ? t.now.healDone : t.now.cutDone)
  }
</script>

<section aria-label={text.actions}>
  <ActionButton
    icon="meme"
    labels={isQuietRoom(nodes) ? text.memeForNext : session.full ? text.meme : text.memeForRoom}
    primary={companyStep !== 'offer' && companyStep !== 'invite'}
    action="#/memes"
  />
  {#if offer}<ActionButton icon="ally" labels={text.answer(offerer)} action={() => onpick(offer.proposer)} />
  {:else if !isQuietRoom(nodes)}<ActionButton icon="ally" labels={text.ally} action="#/alliances" />{/if}
  <ActionButton
    icon="invite"
    labels={text.invite}
    primary={companyStep === 'invite'}
    action={() => (overlay.open = 'invite')}
  />
  {#if node.peers.length > 0}<ActionButton
      icon="power"
      labels={isCut ? text.heal : text.cutMe}
      action={toggleCut}
    />{/if}
</section>

<style>
  section {
    display: grid;
    grid-template-columns: repeat(2, minmax(0, 1fr));
    gap: var(--gap-2);
    max-width: 36.5rem;
  }
</style>
