import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { keyInRoom, roomInPath } from '#shared/rooms/roomInPath'
import { fakeStorage } from '../testing/fakeStorage.ts'
import { forgetRoom, knownRooms, MAX_JOINED_ROOMS, rememberRoom, updateRoom } from './knownRooms.ts'
import { roomStorage } from './roomStorage.ts'
import { Settings } from './settings.svelte.ts'

let origin: Storage
let a: Storage
let b: Storage
beforeEach(() => {
  origin = fakeStorage()
  a = roomStorage(origin, '/r/a/')
  b = roomStorage(origin, '/r/b/')
})
afterEach(() => void vi.unstubAllGlobals())

describe('a room’s storage', () => {
  it.each(['/', '/quorumble/', '/r/', '/our/a/', '/r/a/docs/', '/r/Not_A_Name/'])(
    'keeps the plain keys at %s',
    folder => {
      expect(roomInPath(folder)).toEqual({ server: folder, name: null })
      expect(keyInRoom(folder, 'quorumble.settings')).toBe('quorumble.settings')
    }
  )

  it('finds a room below a proxy’s path, apart from one of the same name elsewhere', () => {
    expect(roomInPath('/quorumble/r/a/')).toEqual({ server: '/quorumble/', name: 'a' })
    expect(keyInRoom('/quorumble/r/a/', 'key')).not.toBe(keyInRoom('/r/a/', 'key'))
  })

  it.each(['class.teacher', 'class.code', 'class.name', 'displayName', 'questions.new', 'agents', 'roomsOfTomorrow'])(
    'hides %s from the other rooms',
    name => {
      const key = `quorumble.${name}`
      origin.setItem(key, 'main')
      a.setItem(key, 'a')
      expect([origin, a, b].map(storage => storage.getItem(key))).toEqual(['main', 'a', null])
      a.removeItem(key)
      expect([origin, a].map(storage => storage.getItem(key))).toEqual(['main', null])
    }
  )

  it.each(['lessons', 'agentDraft', 'agentDraft.earlier', 'protocolDraft.paxos', 'testnet.00ff', 'rooms'])(
    'shares %s',
    name => {
      const key = `quorumble.${name}`
      a.setItem(key, 'work')
      expect([origin, b].map(storage => storage.getItem(key))).toEqual(['work', 'work'])
    }
  )

  it('lists its own keys and the shared ones', () => {
    origin.setItem('quorumble.class.code', 'main')
    b.setItem('quorumble.displayName', 'b')
    a.setItem('quorumble.settings', 'a')
    b.setItem('quorumble.testnet.00ff', 'plan')
    const keys = Array.from({ length: a.length }, (_, index) => a.key(index))
    expect(keys).toEqual(['quorumble.settings', 'quorumble.testnet.00ff'])
  })

  it('shares the preferences among the settings, but neither the agent nor the consent to join', () => {
    const open = (storage: Storage) => new Settings(storage, '', null, origin)
    open(origin).change({ wasNode: true, name: 'Main', network: '00', shortcuts: false })
    open(a).change({ wasNode: true, name: 'Ada', network: 'aa', theme: 'dark' })
    const preferences = { theme: 'dark', shortcuts: false }
    expect(open(b)).toMatchObject({ ...preferences, wasNode: false, name: null, network: null })
    expect(open(a)).toMatchObject({ ...preferences, wasNode: true, name: 'Ada', network: 'aa' })
    expect(open(origin)).toMatchObject({ ...preferences, wasNode: true, name: 'Main', network: '00' })
    open(b).change({ theme: 'light' })
    expect(open(a).theme).toBe('light')
  })
})

describe('the list of rooms', () => {
  const paths = () => knownRooms().map(({ path }) => path)
  beforeEach(() => {
    vi.stubGlobal('localStorage', origin)
    vi.stubGlobal('sessionStorage', fakeStorage())
  })

  it('drops the oldest joined room when it is full, and never an owner’s link', () => {
    rememberRoom('/r/own/', { secret: 'secret' })
    for (let index = 0; index <= MAX_JOINED_ROOMS; index++) rememberRoom(`/r/${index}/`, { hasJoined: true })
    expect(paths().slice(-2)).toEqual(['/r/1/', '/r/own/'])
  })

  it('neither adds nor moves a room whose title is updated', () => {
    rememberRoom('/r/a/', {})
    rememberRoom('/r/b/', {})
    updateRoom('/r/a/', { title: 'A' })
    updateRoom('/r/c/', { title: 'C' })
    expect(knownRooms().map(({ title }) => title)).toEqual([null, 'A'])
  })

  it('takes a forgotten room’s secret out of the tab too', () => {
    const tabs = ['/r/a/', '/r/b/'].map(folder => roomStorage(sessionStorage, folder))
    for (const tab of tabs) tab.setItem('quorumble.class.teacher', 'secret')
    forgetRoom('/r/a/')
    expect(tabs.map(tab => tab.getItem('quorumble.class.teacher'))).toEqual([null, 'secret'])
  })

  it('leaves out a path that leads to another host', () => {
    for (const path of ['//other.example/', '/\\other.example/', '/\t/other.example/']) rememberRoom(path, {})
    expect(paths()).toEqual([])
  })
})
