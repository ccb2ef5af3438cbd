/** @module-tag slow */
import { readFileSync } from 'node:fs'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { parseConfig } from '#agent/config/toml'
import { JOKES } from '#agent/social/memeGeneratorJokes'
import { isAutomatic } from '#agent/pictures/mark'
import { pictureOf } from '#agent/pictures/scenes'
import { fillIn } from '#agent/social/memeGeneratorTopics'
import { random } from '#agent/social/testing/moments'
import { checkName } from '#core/names'
import { recentMemes } from '#core/state/memes'
import { directionOf } from '#core/text/direction'
import { contentView, payloadOfDraft } from './memeContent.ts'
import { nameInMeme, roomNews } from './memeNews.ts'
import { MemeRoom } from '../testing/memeRoom.ts'

describe('names in generated memes', () => {
  const names = fc
    .oneof(
      fc.string({ unit: 'binary', maxLength: 8 }),
      fc.constantFrom(
        'W'.repeat(32),
        '{whom} $&',
        'שרה',
        '山田太郎',
        '\u3164',
        `e${'\u0301'.repeat(9)}`,
        'a b c d e f g h i'
      )
    )
    .filter(name => checkName(name).ok)

  it('any name gives a valid left-to-right meme that reaches the chain unchanged', async () => {
    await fc.assert(
      fc.property(names, fc.constantFrom(...Object.values(JOKES).flat()), (name, [scene, sticker, ...lines]) => {
        const who = nameInMeme(name)
        const texts = lines.map(line => fillIn(line, { topic: 'won', height: 123_456, who, whom: who, count: 16 }))
        const content = { format: 'picture', picture: pictureOf(scene, sticker, texts, true, random) } as const
        const payload = payloadOfDraft({ content, caption: '', tags: [], references: [], targets: [] })
        const published = payload.ok ? contentView(payload.value.format, payload.value.recipe) : null
        expect(published).toEqual(content)
        expect(isAutomatic(published)).toBe(true)
        expect(texts.map(directionOf)).not.toContain('rtl')
      }),
      { numRuns: 150 }
    )
  })
})

describe('a room', () => {
  it('without memes gets memes of the quality that the Meme preset asks for, after one opener', () => {
    const room = new MemeRoom('midnight', ['Ada'])
    const { config } = parseConfig(readFileSync('public/agents/meme.toml', 'utf8'))
    if (config === null) throw new Error('the preset must be valid')
    room.startAgent(1, config)
    room.runBlocks(60)
    const [opener, ...later] = [...recentMemes(room.state)].toReversed().map(({ quality }) => quality)
    expect(opener).toBeLessThan(500)
    expect(later.length).toBeGreaterThanOrEqual(4)
    expect(Math.min(...later)).toBeGreaterThanOrEqual(config.meme.qualityThreshold)
  })

  it('reports a payment and the latest winner from each agent’s own point of view', () => {
    const room = new MemeRoom('midnight', ['Ada', 'Bo'])
    room.send(1, { kind: 'interact', to: room.keyOf(2), what: 'offer', amount: '1' })
    room.runBlocks(3)
    const newsOf = (node: number) => roomNews(room.core(node), room.core(node).head(), room.state).happenings
    expect(newsOf(0)).toContainEqual(expect.objectContaining({ topic: 'gift', who: 'Ada', whom: 'Bo' }))
    expect(newsOf(2)).toContainEqual(expect.objectContaining({ topic: 'myGift', who: 'Ada' }))
    const { height, header } = room.core(0).head()
    const winner = room.state.positionOf(header.proposer)
    for (const node of [0, 1, 2]) {
      const topic = room.state.positionOf(room.core(node).publicKey) === winner ? 'iWon' : 'won'
      expect(newsOf(node)).toContainEqual(expect.objectContaining({ topic, height }))
    }
  })
})
