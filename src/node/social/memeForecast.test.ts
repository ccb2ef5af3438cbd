/**
 * Compares the studio's forecast with what real nodes then do.
 * @module-tag slow
 */
import { describe, expect, it } from 'vitest'
import { DEFAULT_CONFIG } from '#agent/config/config'
import type { MemeDraft, MemeForecast } from '#shared/social/memes'
import { CAST } from '#shared/social/bots'
import { equalBytes } from '#core/encoding/bytes'
import { VERDICT_APPROVE } from '#core/schema'
import { recentMemes } from '#core/state/memes'
import { payloadOfDraft } from './memeContent.ts'
import { forecastMeme } from './memeForecast.ts'
import { memeView } from './memeView.ts'
import { MemeRoom } from '../testing/memeRoom.ts'

const BOTS = CAST.map(({ name }) => name)
const REACTING = { ...DEFAULT_CONFIG, meme: { ...DEFAULT_CONFIG.meme, enabled: false } }

/** The node that publishes the memes. It is the first guest. */
const AUTHOR = 1

/** Opens a room in which everyone after the author reacts to memes. */
function openRoom(family: 'midnight' | 'chaos', guests: readonly string[]): MemeRoom {
  const room = new MemeRoom(family, ['Me', ...guests])
  for (const at of guests.keys()) room.startAgent(AUTHOR + 1 + at, REACTING)
  return room
}

function draftOf(text: string, tags: string[], targets: string[] = []): MemeDraft {
  const layer = { kind: 'text', text, style: 'bold', x: 500, y: 500, size: 80, turn: 0, colour: 0 } as const
  const content = { format: 'picture' as const, picture: { template: 1, ground: 0, layers: [layer] } }
  return { content, caption: '', tags, references: [], targets }
}

function forecastOf(room: MemeRoom, draft: MemeDraft): MemeForecast {
  const payload = payloadOfDraft(draft)
  if (!payload.ok) throw new Error(payload.detail)
  return forecastMeme(room.core(AUTHOR), payload.value)
}

function publish(room: MemeRoom, draft: MemeDraft) {
  room.send(AUTHOR, { kind: 'meme', draft, attach: false })
  room.runBlocks(4)
  const [record] = recentMemes(room.state)
  return memeView(room.core(AUTHOR), record!, { content: draft.content, caption: '' })
}

describe('the forecast of a meme', () => {
  it('names the reaction and the reason that each bot then gives, and none for a person', () => {
    const room = openRoom('midnight', [...BOTS, 'Ada'])
    const given = new Set<string>()
    for (const draft of [
      draftOf('The first of its kind', []),
      draftOf('Who ordered all these blocks?', ['fees', 'plan', 'tea']),
      draftOf('Quorum is just a fancy crowd', ['tea', 'plan', 'meme'], [room.keyOf(AUTHOR + 1)]),
      draftOf('With love from the mempool', ['tea'], [room.keyOf(AUTHOR + 3)])
    ]) {
      const { audience, delaysVotes } = forecastOf(room, draft)
      const { reactedBy } = publish(room, draft)
      expect(delaysVotes).toBe(false)
      for (const name of BOTS) {
        const { reaction, remark } = reactedBy.find(each => each.name === name)!
        expect(remark).not.toBeNull()
        expect(audience.find(each => each.name === name)).toMatchObject({ reaction, remark, vote: null })
        given.add(reaction)
      }
      expect(audience.find(({ name }) => name === 'Ada')).toMatchObject({ reaction: null, remark: null })
      expect(reactedBy.find(({ name }) => name === 'Ada')).toMatchObject({ remark: null })
    }
    expect(given.size).toBe(4)
  })

  it('gives a tip that has the promised effect', () => {
    const room = openRoom('midnight', BOTS)
    publish(room, draftOf('Somebody has to start', ['tea']))
    const draft = draftOf('A quorum walks into a bar', [])
    const { change, quality, reactions } = forecastOf(room, draft).tip!
    if (change.kind !== 'tag' || change.add === null) throw new Error('expected a tag for an untagged meme')
    const published = publish(room, { ...draft, tags: [change.add] })
    expect(published.quality?.quality).toBe(quality)
    expect(reactions).not.toEqual([])
    for (const promised of reactions) expect(published.reactedBy).toContainEqual(expect.objectContaining(promised))
  })

  it('is right about every vote that it calls certain, with and without the meme', () => {
    const room = new MemeRoom('chaos', ['Me', ...BOTS])
    const tags = ['tea', 'cat', 'moon', 'slot']
    publish(room, draftOf('Somebody has to start', tags))
    const author = room.core(AUTHOR)
    const outcomes = new Set<string>()
    for (const [turn, text] of ['Vote early', 'x', 'Nobody expects a fork', 'y'].entries()) {
      // Let the good mood that the last meme caused wear off.
      room.runBlocks(6)
      const draft = draftOf(text, tags)
      const { audience } = forecastOf(room, draft)
      const which = turn % 2 === 0 ? 'withMeme' : 'withoutMeme'
      if (which === 'withMeme') room.send(AUTHOR, { kind: 'meme', draft, attach: true })
      const ownBlocks = () =>
        [0, 1]
          .flatMap(ahead => author.tree.at(room.state.height + ahead))
          .filter(({ header }) => header.rank === 0 && equalBytes(header.proposer, author.publicKey))
      const earlier = ownBlocks()
      const next = () => ownBlocks().find(block => !earlier.includes(block))
      room.runUntil(() => next() !== undefined)
      const { height, hash } = next()!
      room.runUntil(() => room.state.height > height)
      for (const { publicKey, name, vote } of audience) {
        const { chance } = vote![which]
        // A validator gives no opinion of a block that it never has to consider.
        const opinion = author.opinions.find(height, hash, publicKey)
        if (opinion === null || (chance > 0 && chance < 1000)) continue
        const approves = opinion.verdict === VERDICT_APPROVE
        expect(approves, `${name} at #${height}`).toBe(chance === 1000)
        outcomes.add(`${name} ${which} ${approves}`)
      }
    }
    expect([...outcomes]).toEqual(expect.arrayContaining(['GiggleBot withMeme true', 'GiggleBot withoutMeme false']))
  })
})
