import { readFileSync } from 'node:fs'
import { beforeAll, describe, expect, it } from 'vitest'
import { HOUSE_AGENTS, PRESETS } from '#agent/config/presets'
import { IDLE_ENTRANT, presetEntrant } from '#shared/contest/contest'
import { formatMatchFile, parseMatchFile } from '#shared/match/matchFile'
import { matchRecords, rankMatch } from '#shared/match/matchRanking'
import { houseEntrant, runMatch } from '#shared/match/runMatch'
import { openScriptsInProcess } from '#platform/sandbox/testing/inProcess'
import { Match, playSeed } from './match.ts'

const readAgent = file => readFileSync(new URL(`../../../public/agents/${file}`, import.meta.url), 'utf8')
const house = name => houseEntrant(name, readAgent(`${name}.js`))
const scripted = (name, script) => ({ kind: 'file', name, program: { toml: '', script } })
/** An entry that stays on one square. `more` is the code of its further social fields. */
const at = (name, square, more = '') =>
  scripted(
    name,
    `function decide({ match, social, me }) { return { social: { meme: { square: [${square}] }, ${more} } } }`
  )
const keyOf = name => `match.entries.find(entry => entry.name === '${name}').key`
const ACCEPT_ALL = `answers: social.alliances.filter(a => a.state === 'offered-to-me').slice(0, 4).map(a => ({ alliance: a.id, accept: true }))`

let sandbox
beforeAll(async () => void (sandbox = await openScriptsInProcess()))
const play = (entrants, { seed = 1, blocks = 24, scripts = sandbox, ...more } = {}) =>
  playSeed({ entrants, seed, blocks, records: true, ...more }, scripts)
const scoresOf = ({ entries }) => entries.map(({ score }) => score)

describe('a match', () => {
  it('gives each entry the tickets of the listeners nearest to its meme, through the chain’s own draw', async () => {
    const { replay, entries } = await play([...HOUSE_AGENTS.map(house), IDLE_ENTRANT])
    for (const { entries: moves, listeners } of replay.turns) {
      for (const { square, love, like } of listeners) {
        const away = ({ meme }) =>
          meme ? Math.hypot(meme.square[0] - square[0], meme.square[1] - square[1]) : Infinity
        expect([away(moves[love]), away(moves[like])]).toEqual(
          moves
            .map(away)
            .sort((a, b) => a - b)
            .slice(0, 2)
        )
      }
      for (const [index, { chance }] of moves.entries()) {
        const thirds = listeners.reduce((sum, { love, like }) => sum + 2 * (love === index) + (like === index), 0)
        expect(chance).toBeCloseTo(0.5 + (0.5 * moves.length * thirds) / 3 / listeners.length)
      }
    }
    expect(entries.reduce((sum, { score }) => sum + score, 0)).toBeCloseTo(entries.length)
    expect(entries.reduce((sum, { blocksWon }) => sum + blocksWon, 0)).toBe(24)
    expect(entries.map(({ problem }) => problem)).toEqual(entries.map(() => null))
  })

  it('depends only on its seed and entrants', async () => {
    const field = HOUSE_AGENTS.map(house)
    const calm = await play(field)
    expect(await play(field)).toEqual(calm)
    expect((await play(field, { seed: 2 })).fingerprint).not.toBe(calm.fingerprint)
  })

  it('keeps every score when an entry changes only its words', async () => {
    const withCaption = caption =>
      scripted(
        'a',
        `const decide = () => ({ social: { meme: { square: [9, 9], caption: '${caption}', text: '${caption}' } } })`
      )
    const rivals = [house('wanderer'), house('tracker')]
    const [one, other] = [await play([withCaption('one'), ...rivals]), await play([withCaption('other'), ...rivals])]
    expect(scoresOf(one)).toEqual(scoresOf(other))
    expect(one.fingerprint).not.toBe(other.fingerprint)
  })

  it('places the memes of namesakes with the same script', async () => {
    const { entries } = await play([at('twin', [5, 5]), at('twin', [5, 5])])
    expect(entries).toMatchObject([{ memes: 3 }, { memes: 3 }])
  })

  it.each([1, 2, 3, 9])('plays %i blocks with a single entry', async blocks => {
    expect((await play([house('tracker')], { blocks })).entries).toMatchObject([{ score: 1, blocksWon: blocks }])
  })

  it('lets each preset play differently', async () => {
    const scores = []
    for (const name of PRESETS) {
      const field = [presetEntrant(name, readAgent(`${name}.toml`)), house('yes'), house('wanderer'), house('copier')]
      scores.push((await play(field, { blocks: 40 })).entries[0].score)
    }
    expect(new Set(scores).size).toBe(PRESETS.length)
  })

  it('takes a person’s moves', async () => {
    const person = { ...IDLE_ENTRANT, kind: 'hand', name: 'You' }
    const match = new Match({ entrants: [house('wanderer'), person, house('yes')], seed: 3, blocks: 24 }, sandbox)
    const own = async move => (await match.playTurn(move)).entries[1]
    expect(await own({ square: [1, 2], ally: 2 })).toMatchObject({ meme: { square: [1, 2] }, offer: 2, ally: null })
    expect(await own({ square: [3, 4], ally: 2 })).toMatchObject({ offer: null, ally: 2 })
    expect(await own({ square: [3, 4], ally: null })).toMatchObject({ ally: null })
    expect(match.isOver).toBe(true)
  })
})

describe('a script in a match', () => {
  it('sees the last turn’s memes, captions and choices, but no listener’s square or key', async () => {
    const poster = scripted(
      'poster',
      `const decide = ({ match }) => ({ social: { meme: { square: [40, -3.2], caption: 'turn ' + match.turn } } })`
    )
    const { calls, replay } = await play([at('me', [7, 8]), poster], { follow: 0 })
    const [first, second] = calls.map(({ view }) => view)
    expect(first.match).toMatchObject({ turn: 1, turns: 3, listeners: [] })
    expect(second.match.entries.find(({ name }) => name === 'poster')).toMatchObject({
      square: [31, 0],
      caption: 'turn 1'
    })
    expect(second.social.memes.map(({ caption }) => caption).sort()).toEqual(['', 'turn 1'])
    const choiceOf = (entry, [x, y]) => {
      const { square } = replay.turns[0].entries[entry].meme
      return { square, distance: Math.round(Math.hypot(square[0] - x, square[1] - y)) }
    }
    expect(second.match.listeners).toEqual(
      replay.turns[0].listeners.map(({ square, love, like }) => ({
        love: choiceOf(love, square),
        like: choiceOf(like, square)
      }))
    )
    expect(second.agents).toHaveLength(2)
  })

  it('cannot work out a rival’s random numbers from its view', async () => {
    const field = [house('wanderer'), house('copier')]
    const hashes = async follow => (await play(field, { follow })).calls.map(({ view }) => view.head.hash)
    expect(new Set([...(await hashes(0)), ...(await hashes(1))]).size).toBe(6)
  })

  it('gains nothing from its friends’ reactions', async () => {
    const love = `reactions: social.memes.filter(m => m.by === ${keyOf('lord')}).slice(0, 2).map(m => ({ meme: m.id, reaction: 'love' }))`
    const fieldWith = more => [at('lord', [4, 4]), at('friend', [20, 20], more), house('tracker')]
    expect(scoresOf(await play(fieldWith(love)))).toEqual(scoresOf(await play(fieldWith(''))))
  })

  it.each([
    ['\nfunction decide( {{', 1, 2, 5, /^SyntaxError/],
    ['function choose() {}', 1, null, 5, /no function “decide”/],
    ['function decide() {\n  for (;;) Math.abs(1)\n}', 1, 2, 5, /ran out of fuel/],
    ['function decide() { const all = []; for (;;) all.push(new Uint8Array(1 << 20)) }', 1, null, 5, /MiB of memory/],
    ['export function decide({ match }) {\n\n  return match.turn === 2 ? match.no.such : {}\n}', 2, 3, 1, /^TypeError/],
    ['const decide = () => ({ social: { meme: { square: [NaN, 1] } } })', 1, null, 5, /square must be \[x, y\]/],
    [
      'const decide = () => ({ social: { meme: { square: [1, 1], tags: ["x".repeat(99)] } } })',
      1,
      null,
      5,
      /rejected.*a tag/
    ]
  ])('keeps its row if it fails, and harms nobody, case %#', async (script, turn, line, failedTurns, cause) => {
    const rivals = [house('copier'), house('tracker')]
    const broken = await play([scripted('x', script), ...rivals], { blocks: 40 })
    expect(broken.entries[0]).toMatchObject({
      failedTurns,
      problem: { turn, line, message: expect.stringMatching(cause) }
    })
    expect(scoresOf(broken)).toEqual(scoresOf(await play([IDLE_ENTRANT, ...rivals], { blocks: 40 })))
  })

  it('may be a script that was written for a room', async () => {
    const samples = new URL('../../../vectors/released/83bdf80b/agents/listener.js', import.meta.url)
    const field = [readAgent('attentive.js'), readFileSync(samples, 'utf8')].map((script, i) =>
      scripted(`old${i}`, script)
    )
    const { entries } = await play([...field, house('yes'), house('copier'), house('tracker')], { blocks: 48 })
    expect(entries.map(({ problem }) => problem)).toEqual(entries.map(() => null))
  })
})

describe('alliances in a match', () => {
  const alliesIn = ({ replay }) => replay.turns.map(({ entries }) => entries.map(({ ally }) => ally))

  it('give an entry one ally, however many ask and it accepts', async () => {
    const vassals = ['a', 'b', 'c', 'd'].map(name => at(name, [0, 0], `offer: ${keyOf('lord')}`))
    const allies = alliesIn(await play([at('lord', [9, 9], ACCEPT_ALL), ...vassals], { blocks: 40 }))
    expect(allies.map(turn => turn.filter(ally => ally === 0).length)).toEqual([0, 1, 1, 1, 1])
  })

  it('form once if two entries ask each other, and lend each a ticket', async () => {
    const silent = (name, friend) =>
      scripted(name, `const decide = ({ match }) => ({ social: { offer: ${keyOf(friend)} } })`)
    const result = await play([silent('a', 'b'), silent('b', 'a'), IDLE_ENTRANT])
    expect(alliesIn(result).at(-1)).toEqual([1, 0, null])
    expect(result.replay.turns.at(-1).entries.map(({ chance }) => chance.toFixed(2))).toEqual(['1.20', '1.20', '0.60'])
  })

  it('never give two allies to entries that ask, accept and leave at random', async () => {
    const script = `function decide({ match, social }) {
      const answers = social.alliances.slice(0, 4).map(({ id }) => ({ alliance: id, accept: Math.random() < 0.7 }))
      return { social: { answers, offer: match.entries[Math.floor(Math.random() * match.entries.length)].key } }
    }`
    const result = await play(
      Array.from({ length: 8 }, (_, i) => scripted(`e${i}`, script)),
      { blocks: 200 }
    )
    for (const { entries } of result.replay.turns) {
      const tickets = entries.length + entries.filter(({ ally }) => ally !== null).length
      for (const [index, { ally, chance }] of entries.entries()) {
        if (ally !== null) expect(entries[ally].ally).toBe(index)
        expect(chance).toBeCloseTo(((ally === null ? 1 : 2) * entries.length) / tickets)
      }
    }
    expect(new Set(alliesIn(result).map(String)).size).toBeGreaterThan(10)
  })
})

describe('the results of a match', () => {
  const settings = { firstSeed: 4, seeds: 5, blocks: 16 }
  const badConfig = {
    ...IDLE_ENTRANT,
    kind: 'file',
    name: 'typo',
    program: { toml: '\nblock_intervall = 1', script: null }
  }
  const field = [house('wanderer'), badConfig, house('copier'), house('yes'), IDLE_ENTRANT]
  const lane = job => playSeed(job, sandbox)

  it('are the same on any number of lanes, mark ties, and name an entrant that cannot play', async () => {
    const results = await runMatch(field, settings, [lane])
    expect(await runMatch(field, settings, [lane, lane, lane])).toEqual(results)
    expect(rankMatch(results).slice(2)).toMatchObject([
      { rank: 3, clearLead: false },
      { rank: 3, clearLead: null }
    ])
    expect(matchRecords(results).at(-1)).toMatchObject({
      rank: null,
      name: 'typo',
      problem: expect.stringMatching(/^line 2: /)
    })
  })

  it('open whole from a file, and a damaged or newer file is refused', async () => {
    const results = await runMatch(field, { ...settings, seeds: 2 }, [lane])
    const text = formatMatchFile(results)
    expect(parseMatchFile(text)).toEqual({ ok: true, value: results })
    expect(parseMatchFile(text.slice(0, -20))).toMatchObject({ code: 'not-a-match' })
    expect(parseMatchFile(text.replace('"version":2', '"version":3'))).toMatchObject({ code: 'newer-match' })
    expect(parseMatchFile(text.replace(/"love":\d/, '"love":7'))).toMatchObject({ code: 'damaged-match' })
  })
})
