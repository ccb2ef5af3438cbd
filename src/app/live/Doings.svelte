<script lang="ts">
  import { liveText as text } from '../i18n/live'
  import { useApp } from '../context'
  import { t } from '../i18n'
  import { isCutOff } from '../logic/condition'
  import type { RingNode } from '../logic/ring'
  import { Hidden } from '../memes/hidden.svelte'
  import { browserStorage } from '../state/remembered'
  import { EXTRA_NODES, ExtraNodes } from '../state/node/extraNodes.svelte'
  import { blockMemes } from './blockMemes.svelte'
  import { isQuiet } from './deed'
  import Doing from './Doing.svelte'

  /**
   * The actions currently available in the live room. A user who is alone with the server is first
   * offered practice nodes.
   */
  let { nodes }: { nodes: readonly RingNode[] } = $props()
  const { session, announcer, overlay } = useApp()

  const node = $derived(session.node)
  /** Extra work for the node is postponed until it has a final block. */
  const isSettled = $derived(session.live && (node.status?.finalHeight ?? 0) > 0)
  const isCut = $derived(isCutOff(node.peers))
  const practising = $derived(session.tab.extras?.list.length ?? 0)
  const isFilling = $derived(session.full && (isQuiet(nodes) || practising > 0) && practising < EXTRA_NODES && !isCut)
  const offer = $derived(node.social?.alliances.find(({ status, mine, signedByMe }) => status === 'offered' && mine && !signedByMe) ?? null)
  const offerer = $derived(offer?.members.find(({ publicKey }) => publicKey === offer.proposer)?.name ?? '')
  const version = $derived(node.social?.memes.version)

  $effect(() => (isSettled ? session.tab.social.begin() : undefined))
  $effect(() => {
    if (version === undefined) return
    const hidden = new Hidden(browserStorage())
    void session.tab.ask(api => api.memes(null)).then(page => page.ok && blockMemes.take(page.value.memes.filter(meme => !hidden.has(meme))))
  })

  async function toggleCut() {
    const healing = isCut
    await session.tab.cut(healing ? [] : node.peers.map(({ peerId }) => peerId))
    announcer.answer(healing ? t.now.healDone : t.now.cutDone)
  }
  async function addPractice() {
    const options = session.tab.furtherOptions
    if (options === null) return
    announcer.answer(text.practiceComes)
    const added = await (session.tab.extras ??= new ExtraNodes(session.backend)).add(options)
    if (added?.phase === 'failed') announcer.answer(text.practiceFailed(added.failure))
  }
</script>

<section aria-label={text.doings}>
  {#if isFilling}
    <Doing icon="add" words={practising === 0 ? text.practice : text.practiceMore(practising)} primary={practising === 0} act={addPractice} />
  {/if}
  <Doing icon="meme" words={isQuiet(nodes) ? text.memeForNext : text.meme} primary={!isFilling || practising > 0} act="#/memes" />
  {#if offer}<Doing icon="ally" words={text.answer(offerer)} act="#/alliances" />
  {:else if !isQuiet(nodes)}<Doing icon="ally" words={text.ally} act="#/alliances" />{/if}
  <Doing icon="invite" words={text.invite} act={() => (overlay.open = 'invite')} />
  {#if node.peers.length > 0}<Doing icon="power" words={isCut ? text.heal : text.cutMe} act={toggleCut} />{/if}
</section>

<style>
  section {
    display: grid;
    grid-template-columns: repeat(2, minmax(0, 1fr));
    gap: var(--gap-2);
    max-width: 36.5rem;
  }
</style>
