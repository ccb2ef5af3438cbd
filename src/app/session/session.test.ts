import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import type { FamilyRules } from '#shared/views/room'
import { NO_SERVER, type Bootstrap } from './bootstrap.ts'
import { createConsoleApi } from './consoleApi.ts'
import { FakeWorkers } from '../testing/fakeBackend.ts'
import { fakeStorage } from '../testing/fakeStorage.ts'
import { AgentPrograms } from './node/agentPrograms.ts'
import { MAX_EVENTS, NodeState, MAX_CACHED_RANKINGS } from './nodeState.svelte.ts'
import { MAX_UPDATE_LISTENERS } from './node/tabNode.svelte.ts'
import type { ClassPresence, SessionEnvironment } from './environment.ts'
import { Session } from './session.svelte.ts'
import { Settings } from './settings.svelte.ts'
import { DEFAULT_RULES, rulesFromQuery, seedFromQuery } from './simulation/simState.svelte.ts'

const SERVER: Bootstrap = { networkId: 'aa'.repeat(32), genesis: '0102', relays: ['/server'], iceServers: [] }

let workers: FakeWorkers
let storage: ReturnType<typeof fakeStorage>
const loadSettings = (search = '') => new Settings(storage, search)

function session(
  server: Bootstrap = SERVER,
  search = '',
  rules: FamilyRules | null = null,
  rtcWire: () => Promise<null> = async () => null,
  device: Partial<SessionEnvironment> = {}
): Session {
  return new Session({
    backend: workers.backend(),
    bootstrap: async () => server,
    rtcWire,
    programs: async () => new AgentPrograms(storage),
    requestPersistence: null,
    page: { secureContext: true, origin: 'http://host' },
    settings: loadSettings(search),
    isSmallDevice: false,
    suspendsHiddenPages: false,
    findClass: async () => null,
    classPresence: async () => 'none',
    roomHeight: async () => 0,
    seed: 0x7f3,
    rules,
    ...device
  })
}

beforeEach(() => {
  workers = new FakeWorkers()
  storage = fakeStorage()
})

describe('the role of a phone', () => {
  const phone = (classNetworkId: string | null) =>
    session(SERVER, '', null, undefined, { isSmallDevice: true, findClass: async () => classNetworkId })

  it('is light outside a class, and full from the first start in a class', async () => {
    await phone(null).tab.join()
    expect(workers.options).toMatchObject({ role: 'light' })
    await phone(SERVER.networkId).tab.join()
    expect(workers.options).toMatchObject({ role: 'full' })
    await phone(null).tab.join()
    expect(workers.options).toMatchObject({ role: 'light' })
  })

  it('is light in a linked room while the server runs a class in its own room', async () => {
    await phone(SERVER.networkId).tab.join({ networkId: 'bb'.repeat(32), relays: [] })
    expect(workers.options).toMatchObject({ role: 'light' })
  })

  it('stays light in a class if the user has chosen that, until the user takes the choice back', async () => {
    await phone(null).tab.changeRole('light')
    const { tab } = phone(SERVER.networkId)
    await tab.join()
    await tab.enterClass(SERVER.networkId!)
    expect(workers.options).toMatchObject({ role: 'light' })
    await tab.changeRole(null)
    expect(workers.options).toMatchObject({ role: 'full' })
  })
})

describe('who a tab is', () => {
  it('is not saved or changed when another tab runs the agent that it was to resume', async () => {
    loadSettings().change({ wasNode: true, name: 'Moth' })
    const { tab, settings } = session()
    workers.startFailure = { ok: false, code: 'agent-in-use', message: '', nextName: null }
    await tab.joinAgain()
    expect(workers.options).toMatchObject({ onlyResumes: true })
    expect([tab.phase, settings.name]).toEqual(['simulation', null])
    expect(loadSettings()).toMatchObject({ wasNode: true, name: 'Moth' })
  })

  it('may be a new agent if the user joins while the tab is still trying to resume', async () => {
    const { tab } = session()
    workers.startFailure = { ok: false, code: 'agent-in-use', message: '', nextName: null }
    await Promise.all([tab.joinAgain(), tab.join()])
    expect(workers.options?.onlyResumes).toBeUndefined()
  })

  it('is remembered while the tab watches after its key has turned up somewhere else', async () => {
    const { tab, settings } = session()
    await tab.join()
    settings.change({ name: 'Ada' })
    workers.reportKeyRunsElsewhere()
    await vi.waitFor(() => expect(tab.failure?.code).toBe('key-runs-elsewhere'))
    await tab.watch()
    expect(workers.options).toMatchObject({ role: 'light', temporary: true, isWatcher: true })
    expect([tab.live, settings.name, settings.role]).toEqual([true, 'Ada', null])
  })
})

describe('a requested name', () => {
  const tabWhere = (presence: ClassPresence) =>
    session(SERVER, '', null, undefined, { classPresence: async () => presence }).tab

  it.each([
    ['none', 'Erika'],
    ['class', null],
    ['unknown', null]
  ] as const)('with the presence “%s” reaches the node as %s', async (presence, name) => {
    const tab = tabWhere(presence)
    await tab.join(null, 'Erika')
    expect([workers.options?.name, tab.hasWithheldName]).toEqual([name, name === null])
  })

  it('is sent to another room than the class’s', async () => {
    await tabWhere('class').join({ networkId: 'bb'.repeat(32), relays: [] }, 'Erika')
    expect(workers.options).toMatchObject({ name: 'Erika' })
  })

  it('is withheld from a retry if a class has opened since the first attempt', async () => {
    const bootstrap = vi.fn(async () => SERVER).mockRejectedValueOnce(new Error('offline'))
    const { tab } = session(SERVER, '', null, undefined, { bootstrap, classPresence: async () => 'class' })
    await tab.join(null, 'Erika', true)
    expect(tab.phase).toBe('failed')
    await tab.retry()
    expect(workers.options).toMatchObject({ name: null })
  })
})

describe('the role of a computer', () => {
  const LARGE = { ...SERVER, stateBytes: 7_000_000 }
  const inClass = { findClass: async () => SERVER.networkId }

  it('depends on what the node has stored if the room’s state is large', async () => {
    await session(LARGE).tab.join()
    expect(workers.options).toMatchObject({ role: 'full', largeStateBytes: LARGE.stateBytes })
  })

  it.each([
    ['the state is small', () => session({ ...SERVER, stateBytes: 60_000 }).tab.join()],
    ['the server does not state its size', () => session(SERVER).tab.join()],
    ['the address asks for that', () => session(LARGE, '?role=full').tab.join()],
    ['a class is running', () => session(LARGE, '', null, undefined, inClass).tab.join()],
    ['a link leads to another room', () => session(LARGE).tab.join({ networkId: 'bb'.repeat(32), relays: [] })]
  ])('is full if %s', async (_, join) => {
    await join()
    expect(workers.options).toMatchObject({ role: 'full' })
    expect(workers.options).not.toHaveProperty('largeStateBytes')
  })
})

describe('starting and stopping the tab’s node', () => {
  it('shows the simulation before joining and the live node afterwards', async () => {
    const page = session()
    await page.simulation.open()
    expect(page.sim.nodes).toHaveLength(5)
    expect(page.view).toBe(page.sim)
    await page.tab.join()
    expect(page.tab.phase).toBe('live')
    expect(page.view).toBe(page.node)
    expect(page.view.agents).toHaveLength(6)
  })

  it('joins the server’s network using the genesis and relays that the server provides', async () => {
    await session().tab.join()
    expect(workers.options).toMatchObject({
      networkId: SERVER.networkId,
      genesis: SERVER.genesis,
      relays: ['/server'],
      name: null,
      page: { secureContext: true, origin: 'http://host' }
    })
  })

  it('starts the node without a network id or genesis when there is no server', async () => {
    await session(NO_SERVER).tab.join()
    expect(workers.options).toMatchObject({ networkId: null, genesis: null, relays: [] })
  })

  it('prefers a room link’s relays to the server’s, and ignores the server’s genesis when joining the linked room', async () => {
    const room = { networkId: 'bb'.repeat(32), relays: ['/room'] }
    await session().tab.join(room, 'Moth-42')
    expect(workers.options).toMatchObject({
      networkId: room.networkId,
      genesis: null,
      relays: ['/room', '/server'],
      name: 'Moth-42'
    })
  })

  it('keeps starting a light node from the room link’s trusted checkpoint until the user discards that checkpoint', async () => {
    const checkpoint = { height: 33, hash: 'cc'.repeat(32) }
    const page = session()
    await page.tab.join({ networkId: 'bb'.repeat(32), relays: [], checkpoint })
    expect(workers.options).toMatchObject({ checkpoint, role: 'light' })
    const after = session()
    await after.tab.join()
    expect(workers.options).toMatchObject({ checkpoint, role: 'light' })
    after.settings.forgetCheckpoint()
    await after.tab.restart()
    expect(workers.options).toMatchObject({ checkpoint: null, networkId: 'bb'.repeat(32) })
  })

  it('discards a trusted checkpoint after the node fails to start because the checkpoint contradicts the stored chain', async () => {
    workers.startFailure = { ok: false, code: 'checkpoint-contradicts', message: 'two chains' }
    const page = session()
    await page.tab.join({ networkId: 'bb'.repeat(32), relays: [], checkpoint: { height: 33, hash: 'cc'.repeat(32) } })
    expect(page.tab).toMatchObject({ phase: 'failed', failure: { code: 'checkpoint-contradicts' } })
    workers.startFailure = null
    await page.tab.join()
    expect(workers.options).toMatchObject({ checkpoint: null, networkId: 'bb'.repeat(32) })
  })

  it('rejoins the same room under the same name after a reload', async () => {
    await session().tab.join({ networkId: 'bb'.repeat(32), relays: ['/room'] })
    expect(loadSettings()).toMatchObject({
      wasNode: true,
      name: workers.live.status().name,
      room: { networkId: 'bb'.repeat(32), relays: ['/room'] }
    })
    await session().tab.join()
    expect(workers.options?.networkId).toBe('bb'.repeat(32))
  })

  it('fails with a message instead of hanging when a module cannot be loaded', async () => {
    const page = session(SERVER, '', null, () =>
      Promise.reject(new TypeError('Failed to fetch dynamically imported module'))
    )
    await page.tab.join()
    expect(page.tab.phase).toBe('failed')
    expect(page.tab.failure?.message).toContain('Failed to fetch')
  })

  it('reports a failed node start and keeps showing the simulation until a retry succeeds', async () => {
    workers.startFailure = { ok: false, code: 'denied', message: 'Storage is denied. Allow it and try again.' }
    const page = session()
    await page.simulation.open()
    await page.tab.join()
    expect(page.tab.phase).toBe('failed')
    expect(page.tab.failure?.message).toBe('Storage is denied. Allow it and try again.')
    expect(page.view).toBe(page.sim)
    expect(page.settings.wasNode).toBe(false)
    workers.startFailure = null
    await page.tab.join()
    expect(page.tab.phase).toBe('live')
  })

  it('shows the simulation again after the user stops the node, and does not restart the node on the next visit', async () => {
    const page = session()
    await page.tab.join()
    await page.tab.stop()
    expect(page.tab.phase).toBe('simulation')
    expect(page.tab.api).toBeNull()
    expect(loadSettings().wasNode).toBe(false)
    expect(page.sim.nodes).toHaveLength(5)
  })

  it('does not show the simulation between one node and the next', async () => {
    const page = session()
    await page.tab.join()
    const open = vi.spyOn(page.simulation, 'open')
    await page.tab.stop(() => {
      const joined = page.tab.join()
      expect(page.tab).toMatchObject({ phase: 'starting', isRestarting: true })
      return joined
    })
    expect(open).not.toHaveBeenCalled()
    expect(page.tab).toMatchObject({ phase: 'live', isRestarting: false })
    await page.tab.stop(() => undefined)
    expect(page.tab).toMatchObject({ phase: 'simulation', isRestarting: false })
    expect(page.sim.nodes).toHaveLength(5)
  })

  it('resolves pending requests with the error "not-a-node" when the node stops', async () => {
    const page = session()
    await page.tab.join()
    const pending = page.tab.ask(() => new Promise<never>(() => undefined))
    await page.tab.stop()
    expect(await pending).toMatchObject({ ok: false, code: 'not-a-node' })
  })

  it('requests social data from the node while any screen needs that data, even if the screen opened before the node started', async () => {
    const page = session()
    const [first, second] = [page.tab.social.subscribe(), page.tab.social.subscribe()]
    await page.tab.join()
    expect(workers.socialWatched).toBe(true)
    first()
    expect(workers.socialWatched).toBe(true)
    second()
    expect(workers.socialWatched).toBe(false)
  })

  it('prefers the transports in the URL to the stored ones', async () => {
    const page = session(SERVER, '?transports=relay')
    await page.tab.join()
    expect(workers.options?.transports).toEqual({ tab: false, webrtc: false, relay: true })
  })
})

describe('the simulation’s consensus family', () => {
  const LEADER = { family: 'midnight', mode: 'leader' }
  const SPACE = { family: 'spacetime', mode: 'space' }

  it('simulates the consensus family named "midnight" by default', async () => {
    const page = session()
    await page.simulation.open()
    expect(workers.simStarts).toHaveLength(1)
    expect(workers.simStarts[0]).toMatchObject({ ...DEFAULT_RULES, seed: 0x7f3 })
  })

  it('simulates the consensus family that an earlier release stored', async () => {
    storage.items.set('quorumble.settings', JSON.stringify({ simulated: SPACE }))
    const page = session()
    await page.simulation.open()
    expect(page.sim.rules).toEqual(SPACE)
  })

  it('prefers the consensus family in the URL to the stored choice, without overwriting that choice', async () => {
    storage.items.set('quorumble.settings', JSON.stringify({ simulated: SPACE }))
    const page = session(SERVER, '', rulesFromQuery('?seed=7f3&family=midnight&mode=leader'))
    await page.simulation.open()
    expect(workers.simStarts.at(-1)).toMatchObject(LEADER)
    expect(loadSettings().simulated).toEqual(SPACE)
  })

  it('falls back to the default consensus family if the stored one no longer exists', async () => {
    storage.items.set('quorumble.settings', JSON.stringify({ simulated: { family: 'yesterday', mode: '' } }))
    const page = session()
    await page.simulation.open()
    expect(workers.simStarts.map(({ family }) => family)).toEqual(['yesterday', 'midnight'])
    expect(page.sim.nodes).toHaveLength(5)
    expect(page.simulation.failure).toBeNull()
    expect(loadSettings().simulated).toBeNull()
  })

  it('uses the consensus family’s default variant (mode) if the URL names none', async () => {
    const page = session(SERVER, '', rulesFromQuery('?family=tomorrow'))
    await page.simulation.open()
    expect(workers.simStarts[0]).not.toHaveProperty('mode')
    expect(page.sim.rules).toEqual({ family: 'tomorrow', mode: 'byLot' })
  })

  it('reads the seed and the consensus family from a simulation link', () => {
    const query = '?seed=7f3&family=midnight&mode=leader'
    expect([seedFromQuery(query), rulesFromQuery(query)]).toEqual([0x7f3, LEADER])
    expect(rulesFromQuery('?seed=7f3')).toBeNull()
  })
})

describe('window.quorumble', () => {
  it('returns a null status before joining and the node’s status afterwards', async () => {
    const page = session()
    const api = createConsoleApi(page)
    expect(await api.status()).toBeNull()
    expect(await api.submit({ kind: 'leave' })).toMatchObject({ ok: false, code: 'not-a-node' })
    expect((await api.join())?.name).toBe(workers.live.status().name)
    expect(await api.block(3)).toMatchObject({ ok: true, value: { height: 3 } })
    await api.cut(['peer'])
    expect(workers.cuts).toEqual([['peer']])
  })

  it('delivers every update to a subscriber until the subscriber unsubscribes', async () => {
    const page = session()
    await page.simulation.open()
    await page.tab.join()
    const listener = vi.fn()
    const stop = createConsoleApi(page).subscribe(listener)
    workers.push()
    expect(listener).toHaveBeenCalledOnce()
    expect(listener.mock.calls[0]![0].slices.status.name).toBe(workers.live.status().name)
    stop()
    workers.push()
    expect(listener).toHaveBeenCalledOnce()
  })

  it('throws when more update listeners subscribe than the limit allows', () => {
    const api = createConsoleApi(session())
    for (let i = 0; i < MAX_UPDATE_LISTENERS; i++) api.subscribe(() => undefined)
    expect(() => api.subscribe(() => undefined)).toThrow(RangeError)
  })

  it('lists every console command in the help text', () => {
    const api = createConsoleApi(session())
    for (const name of Object.keys(api).filter(key => key !== 'help'))
      expect(api.help()).toContain(`quorumble.${name}(`)
  })
})

describe('NodeState', () => {
  const update = { version: 1, slices: {}, events: [], pulses: [], droppedPulses: 0 }

  it('replaces only the parts of the state that an update contains, and reuses unchanged rows', () => {
    const state = new NodeState()
    state.apply({ ...update, slices: workers.live.slices(5) })
    const [agents, blocks] = [state.agents, state.chain!.blocks]
    state.apply({ ...update, slices: { chain: workers.live.slices(6).chain } })
    expect(state.agents).toBe(agents)
    expect(state.chain!.headHeight).toBe(6)
    expect(state.chain!.blocks[0]).toBe(blocks[0])
  })

  it('caches at most MAX_CACHED_RANKINGS proposer rankings', () => {
    const state = new NodeState()
    for (let height = 1; height <= MAX_CACHED_RANKINGS + 10; height++)
      state.apply({ ...update, slices: { round: workers.live.round(height) } })
    expect(state.rankings.size).toBe(MAX_CACHED_RANKINGS)
    expect(state.rankings.has(10)).toBe(false)
    expect(state.rankings.get(11)?.candidates).toHaveLength(6)
    expect(state.rankings.get(11)?.rules).toEqual(workers.live.rules)
  })

  it('retains only MAX_EVENTS events: the newest, and those that concern the user', () => {
    const state = new NodeState()
    const events = Array.from({ length: MAX_EVENTS + 50 }, (_, i) => ({
      seq: i,
      at: 0,
      kind: 'peer' as const,
      text: '',
      height: null,
      hash: null,
      agents: []
    }))
    state.apply({ ...update, events })
    expect(state.events).toHaveLength(MAX_EVENTS)
    expect(state.events.at(-1)!.seq).toBe(MAX_EVENTS + 49)

    const offer = { ...events[0]!, kind: 'social' as const, mine: true as const }
    state.apply({ ...update, events: [offer, ...events] })
    expect([state.events.length, state.events[0]]).toEqual([MAX_EVENTS, offer])
  })
})

describe('Settings', () => {
  it('uses the default settings when the stored settings are malformed', () => {
    for (const malformed of [
      '',
      '{',
      'null',
      '7',
      '{"theme":"pink","wasNode":"yes","room":{"networkId":1},"simulated":{"family":7},"transports":null}'
    ]) {
      storage.items.set('quorumble.settings', malformed)
      expect(loadSettings()).toMatchObject({
        theme: 'auto',
        wasNode: false,
        room: null,
        simulated: null,
        transports: { tab: true, webrtc: true, relay: true }
      })
    }
  })

  it('keeps settings working when the browser denies access to storage', () => {
    const settings = new Settings(null, '')
    settings.change({ theme: 'dark' })
    expect(settings.theme).toBe('dark')
  })
})

describe('seedOf', () => {
  it('uses the hexadecimal simulation seed in the URL, or a random seed if the URL has no valid one', () => {
    expect(seedFromQuery('?seed=7f3')).toBe(0x7f3)
    expect(seedFromQuery('?seed=zz')).toBeLessThan(2 ** 32)
  })
})

it.each([
  ['follows the server to a new room if it is not registered', null, 'bb'],
  ['stays in its room if it was registered while hidden', 3, 'aa']
])('when the server starts hosting a different room, a hidden tab %s', async (_, registeredLater, expected) => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  const server = { ...SERVER }
  const [status, slices] = [workers.live.status(), workers.live.slices()]
  let registeredAt = null
  workers.live.status = () => ({
    ...status,
    networkId: server.networkId,
    registration: { ...status.registration, registeredAt }
  })
  workers.live.slices = () => ({
    ...slices,
    status: workers.live.status(),
    peers: [{ ...slices.peers[0], transport: 'websocket' }]
  })
  const { tab } = session(server)
  await tab.join()
  await tab.visibility.set(false)
  registeredAt = registeredLater
  server.networkId = 'bb'.repeat(32)
  await vi.advanceTimersByTimeAsync(20_000)
  expect(workers.options.networkId).toBe(expected.repeat(32))
  await tab.stop()
})
