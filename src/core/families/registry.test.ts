import { describe, expect, it } from 'vitest'
import { checkConfig, configWith, FAMILIES, familyModule, parametersOf } from './registry.ts'

describe('configWith', () => {
  const vision = familyModule('vision')!

  it.each(FAMILIES.map(module => [module.name, module] as const))(
    'returns the valid default configuration of the %s family when nothing is overridden',
    (_, module) => {
      for (const mode of module.modes.keys()) {
        expect(configWith(module, mode, {})).toEqual({ ok: true, value: module.defaultConfig(mode) })
        const same = configWith(module, mode, parametersOf(module, module.defaultConfig(mode)))
        expect(same.ok && checkConfig(same.value)).toBeNull()
      }
    }
  )

  it('overrides parameters by name and leaves the others unchanged', () => {
    const set = configWith(vision, 0, { backups: 3, jitterMaxMs: 200 })
    if (!set.ok) throw new Error(set.detail)
    expect(vision.parameters.deserialize(set.value.parameters)).toEqual({
      ...parametersOf(vision, vision.defaultConfig(0)),
      backups: 3,
      jitterMaxMs: 200
    })
    expect(checkConfig(set.value)).toBeNull()
  })

  it.each<[string, Record<string, number>]>([
    ['vision has no parameter "backup"; known: heartbeatWithin', { backup: 3 }],
    ['vision has no parameter "constructor"', { constructor: 1 }],
    ['backups must be a whole number from 0 to 255 (got 256)', { backups: 256 }],
    ['backups must be a whole number', { backups: 1.5 }],
    ['backups must be a whole number', { backups: -1 }]
  ])('rejects an invalid parameter override with the message "%s"', (reason, changes) => {
    const set = configWith(vision, 0, changes)
    expect(set.ok ? '' : set.detail).toContain(reason)
  })

  it('accepts an out-of-range parameter value if it fits in the encoded field, and leaves the rejection to checkConfig', () => {
    const set = configWith(vision, 0, { backups: 200 })
    expect(set.ok && checkConfig(set.value)).toMatchObject({ code: 'bad-config' })
  })
})
