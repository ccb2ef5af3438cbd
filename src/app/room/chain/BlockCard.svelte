<script lang="ts">
  import type { MemeView } from '#shared/social/memes'
  import type { BlockDetail } from '#shared/views/chain'
  import { chainText } from '../../i18n/chain/chain.ts'
  import { browserStorage } from '../../session/browserStorage.ts'
  import { useApp } from '../../session/appContext.ts'
  import AgentLabel from '../../ui/AgentLabel.svelte'
  import Avatar from '../../ui/avatars/Avatar.svelte'
  import { HiddenMemes } from '../memes/gallery/hiddenMemes.svelte.ts'
  import MemeImage from '../memes/MemeImage.svelte'
  import { displayStatus, STATUS_ICON } from './blockStatus.ts'
  import { statusText } from './blockStatusText.ts'

  /** A block as a card. It shows a meme that a user published in the block, or else its proposer. */
  let { block, me }: { block: BlockDetail; me: string | null } = $props()
  const { session } = useApp()

  /** The most memes of one block that are looked up in order to find a picture. */
  const MAX_MEMES_TRIED = 8
  const hidden = new HiddenMemes(browserStorage())
  const status = $derived(displayStatus(block, block.candidates))
  const memeIds = $derived(
    block.transactionList
      .flatMap(({ kind, meme }) => (kind === 'meme' && meme !== null ? [meme] : []))
      .slice(0, MAX_MEMES_TRIED)
      .join()
  )
  let memes = $state.raw<MemeView[]>([])
  const meme = $derived(memes.find(each => memeIds.includes(each.id) && !each.automatic && !hidden.has(each)))

  $effect(() => {
    if (!session.full || memeIds === '') return
    let isCurrent = true
    void Promise.all(memeIds.split(',').map(id => session.tab.ask(api => api.meme(id)))).then(results => {
      if (isCurrent) memes = results.flatMap(result => (result.ok ? [result.value] : []))
    })
    return () => (isCurrent = false)
  })
</script>

<div class="block-frame" data-status={status}>
  <div class="picture">
    {#if meme?.content}
      <div class="meme"><MemeImage id={meme.id} content={meme.content} caption={meme.caption} /></div>
    {:else}
      <Avatar publicKey={block.proposer} size="5.5rem" eyes="open" />
      <p>
        <b class="below struck">#{block.height}</b>
        <span class="muted">{chainText.transactions(block.transactionList.length)}</span>
      </p>
    {/if}
  </div>
  <p class="foot">
    <AgentLabel publicKey={block.proposer} name={block.proposerName} mine={block.proposer === me} />
    <span class="status" data-status={status}>
      <span aria-hidden="true">{STATUS_ICON[status]}</span>
      {statusText(block, status)}
    </span>
  </p>
</div>

<style>
  .block-frame {
    display: grid;
    grid-template: minmax(0, 1fr) auto / minmax(0, 1fr);
    gap: var(--gap-2);
    padding: var(--gap-3) var(--gap-3) var(--gap-2);
    border-radius: 1.25rem;
  }
  .block-frame[data-status='final'] {
    border-width: 6px;
  }
  .picture {
    display: flex;
    flex-flow: column wrap;
    place-content: center;
    align-items: center;
    gap: var(--gap-2) var(--gap-5);
    min-height: 14rem;
    border-radius: var(--radius-small);
    background: var(--accent-soft);
    text-align: center;
  }
  .meme {
    width: min(100%, 14rem);
  }
  b {
    font-size: 2rem;
    line-height: 1.1;
  }
  .foot {
    display: flex;
    flex-wrap: wrap;
    justify-content: space-between;
    gap: 0 var(--gap-2);
  }
  .status {
    font-weight: 650;
  }
  .status[data-status='final'] {
    color: var(--good);
  }
  @media (max-width: 719px) {
    .picture {
      flex-direction: row;
      min-height: 7.5rem;
    }
    .meme {
      width: 7.5rem;
    }
  }
</style>
