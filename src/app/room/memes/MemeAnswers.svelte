<script lang="ts">
  import type { MemeView } from '#shared/social/memes'
  import { audienceText as text } from '../../i18n/social/memeAudience.ts'
  import { useApp } from '../../session/appContext.ts'
  import CompanyOffer from '../live/CompanyOffer.svelte'
  import AudienceRow from './AudienceRow.svelte'

  /**
   * Lists who reacted to a meme and why, and the bots whose answer is still due. `meme` is null
   * while the user's meme waits for a block.
   */
  let { meme }: { meme: MemeView | null } = $props()
  const { session } = useApp()
  /** A bot that has not answered a meme within this many blocks is no longer awaited. */
  const ANSWER_BLOCKS = 8

  const answers = $derived(meme?.reactedBy ?? [])
  const bots = $derived(session.node.others.filter(({ isBot, online }) => online && isBot))
  const isRecent = $derived(meme === null || (session.node.status?.height ?? 0) < meme.height + ANSWER_BLOCKS)
  const hasAnswered = (key: string): boolean => key === meme?.creator || answers.some(each => each.publicKey === key)
  const awaited = $derived(isRecent ? bots.filter(({ publicKey }) => !hasAnswered(publicKey)) : [])
</script>

<section class="stack" aria-label={text.answers}>
  <ul aria-live="polite">
    {#each answers as { publicKey, name, reaction, remark } (publicKey)}
      {const mine = $derived(publicKey === session.node.me?.publicKey)}
      <AudienceRow {publicKey} {name} {mine} {reaction} {remark} verdict={text.reacted[reaction]} />
    {/each}
    {#each awaited as { publicKey, name } (publicKey)}<AudienceRow {publicKey} {name} verdict={text.awaited} />{/each}
  </ul>
  {#if answers.length + awaited.length === 0}
    <p class="muted">{bots.length === 0 ? text.noAnswersNoBots : text.noAnswers}</p>
    {#if bots.length === 0}<CompanyOffer />{/if}
  {:else if !session.full && answers.some(({ publicKey }) => session.node.isBot(publicKey))}
    <p class="small muted">{text.noReasons}</p>
  {/if}
</section>
