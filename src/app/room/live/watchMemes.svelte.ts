/** Loads the room's latest memes, and after that only those that an event is about. */
import { untrack } from 'svelte'
import type { MemeView } from '#shared/social/memes'
import type { Hex } from '#shared/hex'
import type { EventView } from '#shared/views/events'
import { browserStorage } from '../../session/browserStorage.ts'
import type { Session } from '../../session/session.svelte.ts'
import { HiddenMemes } from '../memes/gallery/hiddenMemes.svelte.ts'
import { blockMemes } from './blockMemes.svelte.ts'

/** The number of memes that are kept, besides the user's newest. It is one page of the gallery. */
const MAX_KEPT = 24

const isAboutMeme = ({ topic }: EventView): boolean => topic === 'meme' || topic === 'reaction'

/** Keeps `blockMemes` up to date. Call it while a component initialises. */
export function watchMemes(session: Session): void {
  const hidden = new HiddenMemes(browserStorage())
  let known = $state.raw<readonly MemeView[] | null>(null)
  let seenSeq = 0
  // A light node finds older memes bit by bit and without events, but its list is cheap to read.
  const source = $derived.by(() => {
    const { social, status } = session.node
    return social && (session.full ? status?.networkId : social.memes.version)
  })

  function keep(memes: readonly MemeView[]): void {
    const all = [...new Map(memes.map(meme => [meme.id, meme])).values()].sort(
      (a, b) => b.height - a.height || b.number - a.number
    )
    const own = all.find(({ mine }) => mine)
    known = all.filter((meme, i) => i < MAX_KEPT || meme === own)
  }
  async function loadEach(ids: readonly Hex[]): Promise<void> {
    const replies = await Promise.all(
      [...new Set(ids)].slice(-MAX_KEPT).map(id => session.tab.ask(api => api.meme(id)))
    )
    keep([...(known ?? []), ...replies.flatMap(reply => (reply.ok ? [reply.value] : []))])
  }
  async function loadPage(): Promise<void> {
    const { events } = session.node
    seenSeq = events.at(-1)?.seq ?? 0
    const recent = await session.tab.ask(api => api.recentMemes())
    if (recent.ok) keep(recent.value)
    const own = events.findLast(({ topic, mine }) => topic === 'meme' && mine)?.subject
    if (own !== undefined && !known?.some(({ id }) => id === own)) await loadEach([own])
  }

  $effect(hidden.follow)
  // The tab may be in another room, or a meme may be hidden, by the time the screen returns.
  $effect(() => () => (blockMemes.latest = []))
  $effect(() => {
    if (source) untrack(() => void loadPage())
  })
  $effect(() => {
    const { events } = session.node
    if (!source || !session.full) return
    const ids = events.filter(event => event.seq > seenSeq && isAboutMeme(event)).map(({ subject }) => subject!)
    seenSeq = events.at(-1)?.seq ?? 0
    if (ids.length > 0) untrack(() => void loadEach(ids))
  })
  $effect(() => {
    if (known !== null) blockMemes.latest = known.filter(meme => !hidden.has(meme))
  })
}
