import { describe, expect, it } from 'vitest'
import type { JudgedBlockView } from '#shared/social/persuasion'
import type { Status } from '#shared/views/status'
import { FakeNetwork } from '../../testing/fakeBackend.ts'
import { goalStep, nextStep, type GoalFacts } from './goals.ts'
import { GOALS, type Goal } from './step.ts'
import { goalsShownBy, loadGoals } from './reachedGoals.svelte.ts'

const { status: base, agents } = new FakeNetwork(4).slices()
const critic = agents[0]!
const CHAOS = {
  family: 'chaos',
  room: { ...base.room, families: [{ name: 'chaos', modes: [], parameters: { tasteSlots: 1 } }] }
} as unknown as Status
const facts = (status: Partial<Status> = {}, change: Partial<GoalFacts> = {}): GoalFacts => ({
  status: { ...base, ...status },
  me: agents[1]!,
  agents,
  names: new Map((change.agents ?? agents).map(({ publicKey, name }) => [publicKey, name])),
  company: null,
  progress: null,
  ownTurn: null,
  hasTie: () => false,
  isAlly: () => false,
  win: null,
  isInChaosTestnet: false,
  hasPlayedChaos: false,
  isInClass: false,
  onlyWatches: false,
  ...change
})
const before = (goal: Goal) => GOALS.slice(0, GOALS.indexOf(goal))

describe('the next step in a room with backing', () => {
  const BACKED = { family: 'midnight', mode: 'backed' }

  it('never leads to a chaos testnet, nor asks for a goal that the room lacks', () => {
    const alone = facts(BACKED, { company: { host: 'server', step: { kind: 'invite', missing: 2 } } })
    const steps = [nextStep([], alone), ...GOALS.map(goal => nextStep(before(goal), facts(BACKED)))]
    expect(JSON.stringify(steps)).not.toMatch(/chaos|critic|influence/i)
    expect(nextStep(before('ally'), facts(BACKED)).title).toBe('Form an alliance')
    expect(nextStep(before('critic'), facts(BACKED)).title).toBe('Leave it to your agent')
  })

  it('reports whose ticket won a block, and why it was lent', () => {
    const step = (isAlly: boolean) =>
      nextStep([], facts(BACKED, { lentWin: { height: 52, lender: critic.publicKey, isAlly } }))
    expect(step(true).title).toBe(`You won #52 with ${critic.name}’s ticket.`)
    expect(step(true).how).toContain('as your ally')
    expect(step(false).how).toContain('for your meme')
  })
})

describe('the next step', () => {
  it('offers bots in a small room, whatever has been reached, and then counts down to the vote', () => {
    const small = facts({ validator: false }, { company: { host: 'server', step: { kind: 'offer' } } })
    expect(nextStep(GOALS, small).action).toEqual({ kind: 'addBots', label: 'Add bots and vote', host: 'server' })
    const soon = { validator: false, height: 10, registration: { ...base.registration, votesFrom: 15 } }
    expect(nextStep(['join'], facts(soon)).title).toBe('You vote in 5 blocks.')
  })

  it('explains a win without a vote, but only to a node that has won a block', () => {
    const status = { validator: false, quorum: { ...base.quorum, validators: 1 } }
    const company = { host: 'server', step: { kind: 'offer' } } as const
    const how = (blocksFinal: number) => nextStep([], facts(status, { company, me: { ...critic, blocksFinal } })).how
    expect(how(1)).toMatch(/^Your node proposes blocks by itself, but only the server votes/)
    expect(how(0)).toMatch(/^Only the server votes/)
  })

  it('tells a stranger in an invited room whom to send the key to', () => {
    const room = { ...base.room, membership: 'invited', authority: { name: 'Fern' } } as Status['room']
    const step = nextStep(GOALS, facts({ room, registration: { ...base.registration, registeredAt: null } }))
    expect(step).toMatchObject({ how: expect.stringContaining('Fern'), action: { kind: 'copyKey' } })
  })

  it('waits for a first block in a small room, but not in a large one', () => {
    expect(nextStep(before('block'), facts()).title).toBe('Win a block')
    expect(nextStep(before('block'), facts({ quorum: { ...base.quorum, validators: 30 } })).title).toBe(
      'Make your moves count'
    )
  })

  it('offers a phone the vote, but not a user who chose to watch', () => {
    expect(nextStep(['join'], facts({ role: 'light' })).action).toEqual({ kind: 'becomeFull' })
    expect(nextStep(['join'], facts({ role: 'light' }, { onlyWatches: true })).title).toBe('Make your moves count')
  })

  it('leads to memes and alliances only where they decide blocks, except for a student', () => {
    for (const goal of ['ally', 'allyBlock', 'meme', 'memeBlock', 'loved', 'critic', 'lead'] as const)
      expect(nextStep(before(goal), facts()).action).toEqual({ kind: 'openChaos' })
    expect(nextStep(before('ally'), facts({}, { isInClass: true })).title).toBe('Form an alliance')
    expect(nextStep(before('critic'), facts({}, { isInClass: true })).title).toBe('Lead the standings')
    const inTestnet = facts(CHAOS, { isInChaosTestnet: true })
    expect(GOALS.filter(goal => goalStep(goal, inTestnet).action?.kind === 'openChaos')).toEqual([])
  })

  it('says that the testnet has its own account, and does not send a user back who has played there', () => {
    expect(nextStep(before('ally'), facts()).how).toContain('its own account and agent')
    const back = facts({}, { hasPlayedChaos: true })
    for (const goal of GOALS) expect(nextStep(before(goal), back).action?.kind).not.toBe('openChaos')
    const allButCritic = GOALS.filter(goal => goal !== 'critic')
    expect(nextStep(allButCritic, back).title).toBe('Keep playing')
    expect(goalStep('critic', back).action).toEqual({ kind: 'openChaos' })
  })

  it('names one bot to ally with, waits while it is the only ally, and then reports the win', () => {
    const diva = { ...critic, name: 'DivaBot', mine: false }
    const others = agents.slice(1).map(agent => ({ ...agent, mine: false }))
    const step = (change: Partial<GoalFacts>) =>
      nextStep(before('allyBlock'), facts(CHAOS, { isInChaosTestnet: true, agents: [diva, ...others], ...change }))
    expect(step({}).action).toMatchObject({ kind: 'node', publicKey: diva.publicKey })
    expect(step({ isAlly: key => key === diva.publicKey }).title).toContain('watch your turns')
    expect(step({ isAlly: () => true }).title).toBe('Win a block')
    const win = { height: 34, ally: diva.publicKey, rival: others[0]!.publicKey }
    expect(step({ win }).title).toMatch(/^You won block #34 because of your ally \W?DivaBot\W?\.$/)
    expect(step({ win: { ...win, ally: null } })).toMatchObject({
      title: 'You won block #34 because of your meme.',
      how: expect.stringContaining(others[0]!.name)
    })
  })

  it('gives advice after a lost turn, and returns to the goals after a win', () => {
    const after = (outcome: string) => {
      const ownTurn = { outcome, stances: [{ judge: critic.publicKey, objection: 'noMeme' }] } as JudgedBlockView
      return nextStep(before('ally'), facts(CHAOS, { ownTurn }))
    }
    expect(after('heldBack')).toMatchObject({ how: expect.stringContaining(critic.name), action: { href: '#/memes' } })
    expect(after('won').title).toBe('Form an alliance')
  })

  it('names the critic and says what it wants', () => {
    const view = { publicKey: critic.publicKey, height: 12, score: -80, target: 0, latest: -30, wants: 'meme' as const }
    const step = goalStep(
      'critic',
      facts(CHAOS, { progress: { reached: [], wins: [], critic: view, lead: { blocks: 0, needed: 5 } } })
    )
    expect(step.title).toContain(critic.name)
    expect(step.how).toMatch(/#12.*−80.*−30.*wants a good meme/)
  })
})

describe('reached goals', () => {
  const stored = (items: Record<string, unknown>) =>
    loadGoals({ getItem: (key: string) => JSON.stringify(items[key] ?? null) } as Storage)

  it('reads the goals and the guide of earlier releases', () => {
    expect(stored({ 'quorumble.goals': ['ally', 'loved', 'lead'] })).toEqual(['join', 'ally', 'meme', 'loved', 'lead'])
    const passed = { start: 'done', block: 'done', votes: 'done', meme: 'skipped', ally: 'done' }
    expect(stored({ 'quorumble.guide': { passed } })).toEqual(['join', 'block', 'agent'])
  })

  it.each([null, 7, 'text', ['unknown'], { passed: null }])('ignores the stored value %j', junk =>
    expect(stored({ 'quorumble.goals': junk, 'quorumble.guide': junk })).toEqual([])
  )

  it('notices an alliance and a loved meme on a light node, which has no standings', () => {
    const view = { status: { ...base, role: 'light' }, events: [{ topic: 'alliance', mine: true }] }
    const memes = [{ mine: true, reactedBy: [{ reaction: 'love' }] }]
    expect(goalsShownBy(view as never, memes as never)).toEqual(['join', 'ally', 'meme', 'loved'])
  })

  it('counts neither an open offer nor what others did', () => {
    const view = {
      status: { ...base, validator: false },
      events: [{ topic: 'alliance' }, { topic: 'meme' }, { topic: 'offer', mine: true }],
      chain: { blocks: [{ proposer: base.publicKey, status: 'tentative', height: 3 }] },
      social: { alliances: [{ mine: true, formedAt: 0 }] }
    }
    expect(goalsShownBy(view as never, [{ mine: false, reactedBy: [{ reaction: 'love' }] }] as never)).toEqual(['join'])
  })
})
