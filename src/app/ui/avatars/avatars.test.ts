import { describe, expect, it } from 'vitest'
import { fakeHash } from '../../testing/fakeBackend'
import { avatarAt, fallbackAvatar, simulatedAvatarAt, AVATARS } from './avatars'
import { OUTLINES } from './outlines'

const countDistinct = (avatars: typeof AVATARS) =>
  new Set(avatars.map(({ outline, mouth, fill }) => `${outline.name} ${mouth} ${fill}`)).size

describe('avatars', () => {
  it('gives each of the first 32 nodes its own avatar shape and shape name', () => {
    expect(new Set(OUTLINES.map(({ name }) => name)).size).toBe(32)
    expect(new Set(OUTLINES.map(({ path }) => path)).size).toBe(32)
    expect(new Set(Array.from({ length: 32 }, (_, joinIndex) => avatarAt(joinIndex).outline)).size).toBe(32)
  })

  it('gives any five consecutive nodes different colours', () => {
    for (let joinIndex = 0; joinIndex < 32; joinIndex++)
      expect(new Set([0, 1, 2, 3, 4].map(next => avatarAt(joinIndex + next).fill)).size).toBe(5)
  })

  it('gives no simulated node the avatar of a room’s server', () => {
    const simulated = Array.from({ length: 32 }, (_, index) => simulatedAvatarAt(index))
    expect(countDistinct([avatarAt(0), ...simulated])).toBe(33)
    expect(simulated.map(({ outline }) => outline)).not.toContain(avatarAt(0).outline)
  })

  it('provides 512 distinct avatars', () => {
    expect(AVATARS.length).toBe(512)
    expect(countDistinct(AVATARS)).toBe(512)
  })

  it('draws the eyes of every avatar inside the avatar’s bounding box and without overlap', () => {
    for (const { name, eyes } of OUTLINES) {
      const [x, y, apart, radius] = eyes
      expect(apart, name).toBeGreaterThan(radius)
      expect(Math.min(x - apart, y) - radius, name).toBeGreaterThan(2)
      expect(Math.max(x + apart, y) + radius, name).toBeLessThan(22)
    }
  })

  it('always derives the same avatar from an unregistered public key, and uses the first avatar for an invalid key', () => {
    const key = fakeHash(7)
    expect(fallbackAvatar(key)).toBe(fallbackAvatar(key))
    expect(countDistinct(Array.from({ length: 64 }, (_, i) => fallbackAvatar(fakeHash(i))))).toBeGreaterThan(50)
    expect(fallbackAvatar('')).toBe(avatarAt(0))
    expect(fallbackAvatar('not hex')).toBe(avatarAt(0))
  })
})
