import { describe, expect, it } from 'vitest'
import type { AgentView, BlockDetail, Candidate, Status } from '../../bridge/views'
import { FakeNetwork } from '../testing/fakeBackend'
import { whyText } from '../i18n/why'
import { aboutBlock, type BlockFacts } from './aboutBlock'
import { aboutMe } from './aboutMe'
import { aboutRoom } from './aboutRoom'

/** Six nodes; the second is one's own. */
const network = new FakeNetwork(6)
const { agents, status } = network.slices()
const line: Candidate[] = network.round(8).candidates.map(each => ({ ...each, hash: each.proposer }))
const signatures = (count: number) => network.nodes.slice(0, count).map(({ publicKey, name }) => ({ voter: publicKey, name, signature: '', heardAt: null }))

describe('why a block stands where it stands', () => {
  const block = { ...network.block(8), proposer: line[0]!.proposer, proposerName: line[0]!.name }
  const detail = {
    candidates: line,
    notarisation: null,
    finalisation: { signatures: signatures(5), weight: 5, totalWeight: 6, height: 8, hash: block.hash }
  } satisfies BlockFacts['detail']
  const about = (change: Partial<BlockFacts>) =>
    aboutBlock({
      block,
      detail,
      line: null,
      rules: network.rules,
      instead: null,
      isCut: false,
      room: null,
      ownNetwork: false,
      agents,
      quorum: status.quorum,
      live: true,
      ...change
    })

  it('says who drew the smallest ticket, how many voted, and that it is final', () => {
    const { question, sentence, steps, help } = about({})
    expect(question).toBe('Why did Moth-42’s block win?')
    expect(sentence).toBe('Moth-42 drew the smallest ticket and won; you were second.')
    expect(steps.map(({ title }) => title)).toEqual(['6 blocks were sent.', 'Moth-42 was first in line.', '5 of 6 votes made it final.', 'So it is final.'])
    expect(steps[2]!.faces?.map(({ name }) => name)).toEqual(signatures(5).map(({ name }) => name))
    expect(help).toBeNull()
  })

  it('counts the votes of the later block that made it final', () => {
    const finalisation = { ...detail.finalisation, height: 10 }
    expect(about({ detail: { ...detail, finalisation } }).steps[2]!.title).toBe('It became final together with block #10, which builds on it.')
  })

  it('claims nothing about votes that this tab has not seen', () => {
    const { steps } = about({ block: { ...block, notarisedWeight: 0, finalisedWeight: 0 }, detail: { ...detail, finalisation: null } })
    expect(steps[2]).toEqual({ state: 'done', title: 'Enough voted for it.', text: expect.stringContaining('no list') })
  })

  it('knows of a light node’s block what its signatures say, and names nobody', () => {
    const { steps } = about({ detail: null, agents: [] })
    expect(steps.map(({ title }) => title).slice(0, 3)).toEqual(['Moth-42 sent a block.', 'Moth-42 was first in line.', '6 of 6 votes made it final.'])
    expect(steps.some(({ faces }) => faces !== undefined)).toBe(false)
  })

  it('counts the missing votes of a block that waits, and says whom to ask', () => {
    const away: AgentView[] = agents.map((agent, i) => ({ ...agent, online: i < 4 }))
    const { question, sentence, steps, help } = about({
      block: { ...block, status: 'tentative', notarisedWeight: 4, finalisedWeight: 0 },
      agents: away,
      quorum: { validators: 6, weight: 6, present: 4, needed: 5 }
    })
    expect(question).toBe('Why is Moth-42’s block not final yet?')
    expect(sentence).toBe('One vote is missing. It takes 5 of 6.')
    expect(steps.map(({ state }) => state)).toEqual(['done', 'done', 'missing', 'later'])
    expect(steps[2]!.faces?.filter(({ here }) => !here).map(({ name }) => name)).toEqual(['Quill-3', 'Otter-61'])
    expect(help).toContain('Quill-3 and Otter-61')
  })

  it('asks nobody to wake up while everybody is here', () => {
    const { sentence, help } = about({ block: { ...block, status: 'notarised', notarisedWeight: 6, finalisedWeight: 3 } })
    expect(sentence).toBe('2 votes are missing. It takes 5 of 6.')
    expect(help).toBeNull()
  })

  it.each([0, 5])('misses as many votes as the room does where a block waits behind another, its voters known or not: %i', totalWeight => {
    const ahead = { ...block, status: 'tentative' as const, notarisedWeight: 0, finalisedWeight: 0, totalWeight }
    const { sentence, steps } = about({ block: ahead, quorum: { validators: 5, weight: 5, present: 3, needed: 4 } })
    expect(sentence).toBe('One vote is missing. It takes 4 of 5.')
    expect(steps[2]!.title).toBe('3 of 5 are here.')
    expect(about({ block: ahead, quorum: { validators: 5, weight: 5, present: 5, needed: 4 } }).sentence).toContain('by itself')
  })

  it('says whose block took the place of one that lost', () => {
    const own = agents.find(({ mine }) => mine)!
    const lost = about({ block: { ...block, status: 'stale', proposer: own.publicKey, proposerName: own.name }, instead: block })
    expect(lost.question).toBe('Why did your block lose?')
    expect(lost.sentence).toContain('Moth-42 drew the smallest ticket')
    expect(lost.steps.at(-1)!.title).toBe('Moth-42’s block became final in this place.')
  })

  it('says of a maker with two blocks what it did', () => {
    const candidates = line.map((each, i) => ({ ...each, disqualified: i === 0 }))
    expect(about({ block: { ...block, status: 'proposed' }, detail: { ...detail, candidates } as unknown as BlockDetail }).sentence).toContain(
      'two different blocks'
    )
  })

  it('credits a checkpoint, and no votes, for a block that a checkpoint finalised', () => {
    const { sentence, steps } = about({ block: { ...block, checkpointHeight: 99 } })
    expect(sentence).toBe('The authority’s checkpoint at #99 made it final, not a quorum.')
    expect(steps.filter(({ numbers }) => numbers === 'votes')).toEqual([])
  })

  it('calls nobody "you" in the practice room', () => {
    expect(JSON.stringify(about({ live: false }))).not.toMatch(/\byou\b/i)
  })
})

describe('why nothing becomes final', () => {
  const stuck: Status = { ...status, reasonCode: 'no-quorum', quorum: { validators: 6, weight: 6, present: 3, needed: 5 } }
  const away = agents.map((agent, i) => ({ ...agent, online: i < 3 }))
  const founder = (i: number) => ({ publicKey: agents[i]!.publicKey, name: agents[i]!.name, mine: agents[i]!.mine })
  const about = (authority: Status['room']['authority'], ownNetwork = false) =>
    aboutRoom({ status: { ...stuck, room: { ...stuck.room, authority, carriesOn: false } }, agents: away, ownNetwork, isCut: false })

  it('names the missing votes and whoever could go on without them', () => {
    const { question, sentence, steps, help } = about(founder(0))
    expect([question, sentence]).toEqual(['Why does nothing become final?', '2 votes are missing, because nodes are away.'])
    expect(steps[2]!.text).toBe('Moth-42 opened this room and could force a restart without them, which may lose final blocks.')
    expect(help).toContain('Wren-88, Quill-3 and Otter-61')
  })

  it('tells the one who opened the room that it can', () => expect(about(founder(1)).steps[2]!.text).toMatch(/^You opened this room/))
  it('waits for whoever opened the room and is away', () => expect(about(founder(5)).steps[2]!.text).toMatch(/^Otter-61 opened this room and is away/))
  it('leads to another tab where the room lives in one browser', () => expect(about(founder(5), true).help).toContain('open another tab'))
  it('blames nobody else when this tab was cut off by hand', () => {
    const { sentence, help, steps } = aboutRoom({ status: stuck, agents: away, ownNetwork: false, isCut: true })
    expect(sentence).toMatch(/^You cut yourself off/)
    expect(help).toContain('Reconnect')
    expect(JSON.stringify([help, steps])).not.toContain('wake')
  })
  it('names whoever asked who is here, and went away, where all the others are', () => {
    const called: Status = { ...status, reasonCode: 'called', reason: 'It had just asked.', room: { ...status.room, authority: founder(5) } }
    const { question, sentence, steps, help } = aboutRoom({ status: called, agents, ownNetwork: false, isCut: false })
    expect([question, sentence]).toEqual(['Why does nothing become final?', 'It had just asked.'])
    expect(steps.map(({ state }) => state)).toEqual(['done', 'done', 'missing'])
    expect(help).toContain('Otter-61')
  })
  it('asks for the one who can get the room going, and for nobody else: a server opens no page', () => {
    expect(about(founder(5)).help).toBe('ask whoever runs Otter-61 to start it again.')
    const called: Status = { ...status, reasonCode: 'called', room: { ...status.room, authority: founder(5) } }
    expect(aboutRoom({ status: called, agents, ownNetwork: true, isCut: false }).help).toContain('open another tab')
  })
  it('tells a phone what it can know: whose absence it is, as a rule, or that it sees no votes', () => {
    const light: Status = { ...status, role: 'light', reasonCode: 'light', stalledSince: 1, room: { ...status.room, authority: founder(5), carriesOn: true } }
    const phone = (change: Partial<Status>, online: boolean) =>
      aboutRoom({
        status: { ...light, ...change },
        agents: agents.map((agent, i) => ({ ...agent, online: i !== 5 || online })),
        ownNetwork: false,
        isCut: false
      })
    const gone = phone({}, false)
    expect([gone.question, gone.steps[1]!.title]).toEqual(['Why does nothing become final?', expect.stringMatching(/^Otter-61 opened this room and is away/)])
    expect(gone.help).toContain('Otter-61')
    expect(phone({}, true)).toMatchObject({ help: null, steps: [{}, { title: expect.stringContaining('cannot be seen') }] })
    expect(phone({ quorum: stuck.quorum }, false).steps[2]!.text).toMatch(/^Otter-61 opened this room and is away/)
  })
  it('tells since when, and takes no count of one for a rule', () => {
    const noon = new Date(2026, 5, 1, 12, 4).getTime()
    expect(whyText.time(noon, noon + 60_000)).toBe('12:04')
    expect(whyText.time(noon, noon + 86_400_000)).toContain('1 Jun')
    expect(whyText.room.banner('12:04', 1, 1, 1)).toBe('Nothing has become final since 12:04: one vote is missing.')
    expect(whyText.room.banner(null, 2, 5, 6)).toBe('Nothing becomes final: 2 votes are missing. It takes 5 of 6.')
  })
  it('says that the room is paused, even if enough validators are reachable', () => {
    const paused = { since: 1, missing: [], newcomers: 0 }
    for (const each of [stuck, status])
      expect(aboutRoom({ status: { ...each, paused }, agents, ownNetwork: false, isCut: false }).sentence).toMatch(/^The room is paused/)
  })
  it('says that all is well once enough are back', () => {
    const { sentence, steps } = aboutRoom({ status, agents, ownNetwork: false, isCut: false })
    expect(sentence).toMatch(/^No\./)
    expect(steps.every(({ state }) => state === 'done')).toBe(true)
  })
})

describe('why this tab votes or not', () => {
  const me = agents.find(({ mine }) => mine)!
  const about = (change: Partial<Status>) => aboutMe({ status: { ...status, ...change }, me, agents })

  it('follows the way of a newcomer', () => {
    const { question, sentence, steps } = about({ validator: false, seat: { ...status.seat, votesFrom: 17 } })
    expect(question).toBe('Why do I not vote yet?')
    expect(sentence).toContain('#17')
    expect(steps.map(({ state }) => state)).toEqual(['done', 'done', 'missing'])
  })
  it('does not call somebody a voter who is away', () => {
    const { question, sentence } = about({ reasonCode: 'resting', reason: 'This agent says that it is away.', eligible: false })
    expect([question, sentence]).toEqual(['Why do I not vote yet?', 'This agent says that it is away.'])
  })
  it('says of a light node what it leaves to others, and the way out', () => {
    const { steps, help } = about({ role: 'light', reasonCode: 'light', validator: false, eligible: false })
    expect(steps).toHaveLength(1)
    expect(help).not.toBeNull()
  })
  it('is content with a voter', () => expect(about({}).steps.every(({ state }) => state === 'done')).toBe(true))
})
