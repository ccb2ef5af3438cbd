import { describe, expect, it } from 'vitest'
import type { AgentView } from '#shared/views/agents'
import type { BlockDetail, Candidate } from '#shared/views/chain'
import type { Status } from '#shared/views/status'
import { FakeNetwork } from '../../testing/fakeBackend.ts'
import { whyText } from '../../i18n/room/why.ts'
import { explainBlock, type BlockFacts } from './explainBlock.ts'
import { explainOwnVote } from './explainOwnVote.ts'
import { explainRoom } from './explainRoom.ts'

/** A network of six nodes, of which the second is the user's. */
const network = new FakeNetwork(6)
const { agents, status } = network.slices()
const line: Candidate[] = network.round(8).candidates.map(each => ({ ...each, hash: each.proposer }))
const signatures = (count: number) =>
  network.nodes.slice(0, count).map(({ publicKey, name }) => ({ voter: publicKey, name, signature: '', heardAt: null }))

describe('explanation of a block’s status', () => {
  const block = { ...network.block(8), proposer: line[0]!.proposer, proposerName: line[0]!.name }
  const detail = {
    candidates: line,
    validators: [],
    notarisation: { signatures: signatures(6), weight: 6, totalWeight: 6 },
    finalisation: { signatures: signatures(5), weight: 5, totalWeight: 6, height: 8, hash: block.hash }
  } satisfies BlockFacts['detail']
  const about = (change: Partial<BlockFacts>) =>
    explainBlock({
      block,
      detail,
      line: null,
      rules: network.rules,
      winningBlock: null,
      isCut: false,
      room: null,
      ownNetwork: false,
      agents,
      quorum: status.quorum,
      live: true,
      ...change
    })

  it('explains that a final block won because its proposer drew the smallest lottery ticket and enough validators voted for the block', () => {
    const { question, sentence, steps, help } = about({})
    expect(question).toBe('Why did Moth-42’s block win?')
    expect(sentence).toBe(`Moth-42 won the lottery for block #${block.height}; you were ranked second.`)
    expect(steps.map(({ title }) => title)).toEqual([
      '6 blocks were proposed.',
      'Moth-42 was ranked first among the proposers.',
      'First voting phase: the block got 6 of 6 votes.',
      'Second voting phase: the block got 5 of 6 commit votes.',
      'The block is therefore final.'
    ])
    expect(steps[3]!.faces?.map(({ name }) => name)).toEqual(signatures(5).map(({ name }) => name))
    expect(help).toBeNull()
  })

  it('counts the same first-phase votes as the block’s page, although the certificate ends at a quorum', () => {
    const validators = network.nodes.map(({ publicKey, name }) => ({ publicKey, name, weight: 1, vote: 'notarise' }))
    const notarisation = { signatures: signatures(5), weight: 5, totalWeight: 6 }
    const step = about({ detail: { ...detail, notarisation, validators } }).steps[2]
    expect(step.title).toBe('First voting phase: the block got 6 of 6 votes.')
    expect(step.faces).toHaveLength(6)
  })

  it.each([
    [{ authority: null, recovery: 'none', leakAfter: null }, []],
    [{ authority: 'a', recovery: 'proven', leakAfter: null }, ['force a restart']],
    [{ authority: 'a', recovery: 'anchored', leakAfter: null }, ['force a restart']],
    [{ authority: null, recovery: 'none', leakAfter: 16 }, ['inactivity leak']]
  ] as const)('names every exception to finality in a room with %j', (room, exceptions) => {
    const { text } = about({ room }).steps.at(-1)!
    expect(text!.match(/force a restart|one Byzantine validator|inactivity leak/g) ?? []).toEqual(exceptions)
  })

  it('rests a final block on the anchor only if the anchor voted for it', () => {
    const guarantee = (authority: number, anchor: Status['anchor']) => {
      const { publicKey, name } = network.nodes[authority]!
      const room = { authority: { publicKey, name, mine: false }, recovery: 'anchored', leakAfter: null } as const
      return about({ room, anchor }).steps.at(-1)!.text
    }
    expect(guarantee(0, 'handed-over')).toMatch(/^No block is final without the server’s vote/)
    expect(guarantee(5, 'seated')).toContain('more than a third')
    expect(guarantee(0, undefined)).toContain('more than a third')
  })

  it('says that a pending block waits for the anchor', () =>
    expect(about({ block: { ...block, status: 'notarised' }, anchor: 'awaited' }).sentence).toBe(
      'Finality waits for the server.'
    ))

  it('names the descendant block when a block became final through that descendant’s votes', () => {
    const finalisation = { ...detail.finalisation, height: 10 }
    expect(about({ detail: { ...detail, finalisation } }).steps[3]!.title).toBe(
      'Second voting phase: a quorum committed to block #10, which builds on this one.'
    )
  })

  it.each([1, 100])(
    'says that a sole validator with weight %i decided alone, and claims no fault tolerance',
    weight => {
      const finalisation = { ...detail.finalisation, signatures: signatures(1), weight, totalWeight: weight }
      const { steps } = about({ block: { ...block, totalWeight: weight }, detail: { ...detail, finalisation } })
      expect(steps[2]!.title).toBe('Moth-42 alone voted for the block, in both voting phases.')
      expect(JSON.stringify(steps)).not.toMatch(/third/)
    }
  )

  it('gives no vote count when this tab has not seen the votes', () => {
    const { steps } = about({
      block: { ...block, notarisedWeight: 0, finalisedWeight: 0 },
      detail: { ...detail, notarisation: null, finalisation: null }
    })
    expect(steps[2]!.title).toBe('First voting phase: a quorum voted for the block.')
    expect(steps[3]).toEqual({
      state: 'done',
      title: 'Second voting phase: a quorum committed to this block or to one that builds on it.',
      text: expect.stringContaining('no list')
    })
  })

  it('shows a block’s vote count but not its voters when this tab is a light node', () => {
    const { steps } = about({ detail: null, agents: [] })
    expect(steps.map(({ title }) => title).slice(0, 4)).toEqual([
      'Moth-42 proposed a block.',
      'Moth-42 was ranked first among the proposers.',
      'First voting phase: a quorum voted for the block.',
      'Second voting phase: the block got 6 of 6 commit votes.'
    ])
    expect(steps.some(({ faces }) => faces !== undefined)).toBe(false)
  })

  it('counts the missing votes of a pending block and names the offline validators', () => {
    const away: AgentView[] = agents.map((agent, i) => ({ ...agent, online: i < 4 }))
    const { question, sentence, steps, help } = about({
      block: { ...block, status: 'tentative', notarisedWeight: 4, finalisedWeight: 0 },
      agents: away,
      quorum: { validators: 6, weight: 6, present: 4, needed: 5 }
    })
    expect(question).toBe('Why is Moth-42’s block not final yet?')
    expect(sentence).toBe('One vote is missing. A quorum is 5 of 6.')
    expect(steps.map(({ state }) => state)).toEqual(['done', 'done', 'missing', 'later', 'later'])
    expect(steps[2]!.faces?.filter(({ here }) => !here).map(({ name }) => name)).toEqual(['Quill-3', 'Otter-61'])
    expect(help).toContain('Quill-3 and Otter-61')
  })

  it('gives no advice about a pending block when all validators are online', () => {
    const { sentence, help, steps } = about({
      block: { ...block, status: 'notarised', notarisedWeight: 6, finalisedWeight: 3 }
    })
    expect(steps.slice(2, 4)).toMatchObject([
      { state: 'done', title: 'First voting phase: the block got 6 of 6 votes.' },
      { state: 'missing', title: 'Second voting phase: the block has 3 of 6 votes and needs 5.' }
    ])
    expect(sentence).toBe('2 votes are missing. A quorum is 5 of 6.')
    expect(help).toBeNull()
  })

  it.each([0, 5])(
    'explains a block above a stalled height by reporting how many votes the room lacks (total weight %i)',
    totalWeight => {
      const ahead = { ...block, status: 'tentative' as const, notarisedWeight: 0, finalisedWeight: 0, totalWeight }
      const { sentence, steps } = about({ block: ahead, quorum: { validators: 5, weight: 5, present: 3, needed: 4 } })
      expect(sentence).toBe('One vote is missing. A quorum is 4 of 5.')
      expect(steps[2]!.title).toBe('Online validators hold 3 of 5 votes.')
      expect(about({ block: ahead, quorum: { validators: 5, weight: 5, present: 5, needed: 4 } }).sentence).toContain(
        'automatically'
      )
    }
  )

  it('names the winning block when explaining a block that lost', () => {
    const own = agents.find(({ mine }) => mine)!
    const lost = about({
      block: { ...block, status: 'stale', proposer: own.publicKey, proposerName: own.name },
      winningBlock: block
    })
    expect(lost.question).toBe('Why did your block lose?')
    expect(lost.sentence).toContain('Moth-42 won the lottery')
    expect(lost.steps.at(-1)!.title).toBe('Moth-42’s block became final at this height.')
  })

  it('explains that a disqualified proposer signed two different blocks', () => {
    const candidates = line.map((each, i) => ({ ...each, disqualified: i === 0 }))
    expect(
      about({ block: { ...block, status: 'proposed' }, detail: { ...detail, candidates } as unknown as BlockDetail })
        .sentence
    ).toContain('two different blocks')
  })

  it('explains that a recovery checkpoint, and not votes, made a block final', () => {
    const { sentence, steps } = about({ block: { ...block, checkpointHeight: 99 } })
    expect(sentence).toBe('This block became final by the authority’s checkpoint at #99, not by a quorum of votes.')
    expect(steps.filter(({ numbers }) => numbers === 'votes')).toEqual([])
  })

  it('never calls a node "you" in the simulated practice room', () => {
    expect(JSON.stringify(about({ live: false }))).not.toMatch(/\byou\b/i)
  })
})

describe('explanation of a stalled room', () => {
  const stuck: Status = {
    ...status,
    reasonCode: 'no-quorum',
    quorum: { validators: 6, weight: 6, present: 3, needed: 5 }
  }
  const away = agents.map((agent, i) => ({ ...agent, online: i < 3 }))
  const founder = (i: number) => ({ publicKey: agents[i]!.publicKey, name: agents[i]!.name, mine: agents[i]!.mine })
  const about = (authority: Status['room']['authority'], ownNetwork = false) =>
    explainRoom({
      status: { ...stuck, room: { ...stuck.room, authority, carriesOn: false } },
      agents: away,
      ownNetwork,
      isCut: false
    })

  it('explains a stall by counting the missing votes and naming the authority that can force a restart', () => {
    const { question, sentence, steps, help } = about(founder(0))
    expect([question, sentence]).toEqual([
      'Why are no blocks becoming final?',
      '2 votes are missing, because too many validators are offline.'
    ])
    expect(steps[2]!.text).toBe(
      'Moth-42 opened this room and could force a restart without the missing validators, which may lose final blocks.'
    )
    expect(help).toContain('Wren-88, Quill-3 and Otter-61')
  })

  const withAnchor = (change: Partial<Status>, isCut = false) =>
    explainRoom({
      status: { ...stuck, room: { ...stuck.room, authority: founder(0) }, ...change },
      agents: away,
      ownNetwork: false,
      isCut,
      isAnchorAwaited: change.anchor === 'awaited'
    })

  it('blames no validator while the anchor is awaited, unless the user has cut the tab off', () => {
    const answer = withAnchor({ anchor: 'awaited' })
    expect(answer.sentence).toBe('Finality waits for the server.')
    expect(JSON.stringify(answer)).not.toMatch(/offline|Wren-88/)
    expect(withAnchor({ anchor: 'awaited' }, true).sentence).toBe(whyText.room.cut)
  })

  it('asks nobody to return while the anchor can replace them', () => {
    const { steps, help } = withAnchor({ anchor: 'seated' })
    expect([steps[2]!.text, help]).toEqual(['The server replaces missing validators by itself.', null])
  })

  it('says that a room which was handed over needs two thirds', () => {
    const { steps, help } = withAnchor({ anchor: 'handed-over' })
    expect(steps[0]).toMatchObject({
      title: expect.stringContaining('handed'),
      text: expect.stringContaining('two thirds')
    })
    expect(help).toContain('Wren-88')
  })

  it('says that a restored authority signs nothing', () => {
    const paused = { cause: 'restored', since: 1, missing: [], newcomers: 0 } satisfies Status['paused']
    expect(withAnchor({ paused }).sentence).toContain('runs from a backup')
  })

  it('addresses the user as "you" when the user is the stalled room’s authority', () =>
    expect(about(founder(1)).steps[2]!.text).toMatch(/^You opened this room/))
  it('reports that the stalled room’s authority is offline', () =>
    expect(about(founder(5)).steps[2]!.text).toMatch(/^Otter-61 opened this room and is offline/))
  it('suggests opening another tab to recover a stalled room that has no server', () =>
    expect(about(founder(5), true).help).toContain('Open another tab'))
  it('gives reconnecting as the only advice when the user has disconnected this tab from its peers', () => {
    const { sentence, help, steps } = explainRoom({ status: stuck, agents: away, ownNetwork: false, isCut: true })
    expect(sentence).toMatch(/^You cut yourself off/)
    expect(help).toContain('Reconnect')
    expect(JSON.stringify([help, steps])).not.toContain('wake')
  })
  it('names the room’s authority when it started a recovery and then went offline', () => {
    const called: Status = {
      ...status,
      reasonCode: 'called',
      reason: 'It had just asked.',
      room: { ...status.room, authority: founder(5) }
    }
    const { question, sentence, steps, help } = explainRoom({
      status: called,
      agents: away,
      ownNetwork: false,
      isCut: false
    })
    expect([question, sentence]).toEqual(['Why are no blocks becoming final?', 'It had just asked.'])
    expect(steps.map(({ state }) => state)).toEqual(['done', 'done', 'missing'])
    expect(help).toContain('Otter-61')
  })
  it('does not wait for the return of an authority that is online', () => {
    const called: Status = { ...status, reasonCode: 'called', room: { ...status.room, authority: founder(5) } }
    const answer = explainRoom({ status: called, agents, ownNetwork: false, isCut: false })
    expect(answer).toMatchObject({ sentence: expect.stringMatching(/^Otter-61 is replacing/), help: null })
    expect(JSON.stringify(answer)).not.toMatch(/offline|is back/)
  })
  it('advises restarting the room’s offline authority, or opening another tab if the room has no server', () => {
    expect(about(founder(5)).help).toBe('Ask the person who runs Otter-61 to start it again.')
    const called: Status = { ...status, reasonCode: 'called', room: { ...status.room, authority: founder(5) } }
    expect(explainRoom({ status: called, agents: away, ownNetwork: true, isCut: false }).help).toContain(
      'Open another tab'
    )
  })
  it('on a light node, attributes a stall to the room’s authority if it is offline, and otherwise says the cause is unknown', () => {
    const light: Status = {
      ...status,
      role: 'light',
      reasonCode: 'light',
      stalledSince: 1,
      room: { ...status.room, authority: founder(5), carriesOn: true }
    }
    const phone = (change: Partial<Status>, online: boolean) =>
      explainRoom({
        status: { ...light, ...change },
        agents: agents.map((agent, i) => ({ ...agent, online: i !== 5 || online })),
        ownNetwork: false,
        isCut: false
      })
    const gone = phone({}, false)
    expect([gone.question, gone.steps[1]!.title]).toEqual([
      'Why are no blocks becoming final?',
      expect.stringMatching(/^Otter-61 opened this room and is offline/)
    ])
    expect(gone.help).toContain('Otter-61')
    expect(phone({}, true)).toMatchObject({ help: null, steps: [{}, { title: expect.stringContaining('cannot see') }] })
    expect(phone({ quorum: stuck.quorum }, false).steps[2]!.text).toMatch(/^Otter-61 opened this room and is offline/)
  })
  it('shows when the stall began, and mentions the quorum size only if there are several validators', () => {
    const noon = new Date(2026, 5, 1, 12, 4).getTime()
    expect(whyText.time(noon, noon + 60_000)).toBe('12:04')
    expect(whyText.time(noon, noon + 86_400_000)).toContain('1 Jun')
    expect(whyText.room.banner('12:04', 1, 1, 1)).toBe('No block has become final since 12:04: one vote is missing.')
    expect(whyText.room.banner(null, 2, 5, 6)).toBe(
      'No blocks are becoming final: 2 votes are missing. A quorum is 5 of 6.'
    )
  })
  it('still reports that a paused room is paused when enough validators are reachable', () => {
    const paused = { since: 1, missing: [], newcomers: 0 }
    for (const each of [stuck, status])
      expect(explainRoom({ status: { ...each, paused }, agents, ownNetwork: false, isCut: false }).sentence).toMatch(
        /^The room is paused/
      )
  })
  it('reports no problem once enough validators are online', () => {
    const { sentence, steps } = explainRoom({ status, agents, ownNetwork: false, isCut: false })
    expect(sentence).toMatch(/^No\./)
    expect(steps.every(({ state }) => state === 'done')).toBe(true)
  })
})

describe('explanation of whether this tab votes', () => {
  const me = agents.find(({ mine }) => mine)!
  const about = (change: Partial<Status>) => explainOwnVote({ status: { ...status, ...change }, me, agents })

  it('shows a newcomer the height at which it starts voting', () => {
    const { question, sentence, steps } = about({
      validator: false,
      registration: { ...status.registration, votesFrom: 17 }
    })
    expect(question).toBe('Why can I not vote yet?')
    expect(sentence).toContain('#17')
    expect(steps).toEqual([])
  })
  it('explains that an agent does not vote while it is marked as away', () => {
    const { question, sentence } = about({
      reasonCode: 'resting',
      reason: 'This agent says that it is away.',
      eligible: false
    })
    expect([question, sentence]).toEqual(['Why can I not vote yet?', 'This agent says that it is away.'])
  })
  it('explains that a light node does not vote and how to change that', () => {
    const { sentence, help } = about({ role: 'light', reasonCode: 'light', validator: false, eligible: false })
    expect(sentence).toContain('light node')
    expect(help).not.toBeNull()
  })
  it('tells a validator how many votes a block needs', () =>
    expect(about({})).toMatchObject({
      question: 'Why can I vote?',
      sentence: expect.stringMatching(/needs \d+ of \d+/)
    }))
})
