import { describe, expect, it } from 'vitest'
import { stateFolder, userFolder } from './userFolder.ts'

describe('userFolder', () => {
  it.each([
    ['linux', {}, '/home/ada/.local/share/quorumble'],
    ['linux', { XDG_DATA_HOME: '/srv/ada' }, '/srv/ada/quorumble'],
    ['linux', { XDG_DATA_HOME: 'relative' }, '/home/ada/.local/share/quorumble'],
    ['darwin', {}, '/home/ada/Library/Application Support/Quorumble']
  ] as const)(
    'returns the conventional data folder on the platform %s with the environment %j',
    (platform, env, folder) => {
      expect(userFolder(env, platform, '/home/ada')).toBe(folder)
    }
  )

  it('returns null without a home directory, unless the environment names a folder', () => {
    for (const platform of ['linux', 'darwin', 'win32'] as const) expect(userFolder({}, platform, '')).toBeNull()
    expect(userFolder({ XDG_DATA_HOME: '/srv/ada' }, 'linux', '')).toBe('/srv/ada/quorumble')
  })

  it('returns the conventional data folder on Windows', () => {
    expect(userFolder({ LOCALAPPDATA: 'D:\\local' }, 'win32', 'C:\\Users\\ada')).toBe('D:\\local\\Quorumble')
    expect(userFolder({}, 'win32', 'C:\\Users\\ada')).toBe('C:\\Users\\ada\\AppData\\Local\\Quorumble')
  })
})

it.each([
  ['linux', { HOME: '/home/ada' }, '/home/ada/.local/state/quorumble'],
  ['darwin', { HOME: '/Users/ada', XDG_STATE_HOME: '/srv/state' }, '/srv/state/quorumble'],
  ['linux', { HOME: '', XDG_STATE_HOME: 'relative' }, undefined],
  ['win32', { LOCALAPPDATA: 'D:\\local' }, 'D:\\local\\Quorumble State']
] as const)('the state folder on %s with %j is %s', (platform, env, folder) => {
  expect(stateFolder(env, platform)).toBe(folder)
})
