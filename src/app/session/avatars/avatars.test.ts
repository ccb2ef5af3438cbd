import { describe, expect, it } from 'vitest'
import { FACE_SHAPES, facesOf } from '#shared/social/faces'
import { CAST } from '#shared/social/bots'
import { avatarAt, avatarNamed, simulatedAvatarAt, AVATARS, UNKNOWN_AVATAR } from './avatars.ts'
import { OUTLINES } from './outlines.ts'

const countDistinct = (avatars: typeof AVATARS) =>
  new Set(avatars.map(({ outline, mouth, fill }) => `${outline.name} ${mouth} ${fill}`)).size

describe('avatars', () => {
  it('gives each of the first 32 simulated nodes its own avatar shape and shape name', () => {
    expect(new Set(OUTLINES.map(({ name }) => name)).size).toBe(32)
    expect(new Set(OUTLINES.map(({ path }) => path)).size).toBe(32)
    expect(new Set(Array.from({ length: 32 }, (_, index) => avatarAt(index).outline)).size).toBe(32)
  })

  it('gives any five consecutive simulated nodes different colours', () => {
    for (let index = 0; index < 32; index++)
      expect(new Set([0, 1, 2, 3, 4].map(next => avatarAt(index + next).fill)).size).toBe(5)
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
})

describe('the faces of a room’s members', () => {
  const RESIDENTS = ['Lighthouse', ...CAST.map(({ name }) => name)]
  const numbered = (count: number, stem: string) => Array.from({ length: count }, (_, index) => `${stem}-${index}`)
  const avatarsOf = (names: string[]) => facesOf(names.map(name => ({ name }))).map(avatarAt)

  it('gives the server and each bot a shape that no other name gets, whenever they join', () => {
    expect(OUTLINES.length).toBe(FACE_SHAPES)
    const shapes = RESIDENTS.map(name => avatarNamed(name).outline.name)
    expect(shapes).toEqual(['house', 'sun', 'heart', 'crown'])
    const avatars = avatarsOf([...numbered(300, 'Wren'), ...RESIDENTS])
    expect(avatars.slice(300)).toEqual(RESIDENTS.map(avatarNamed))
    expect(avatars.slice(0, 300).filter(({ outline }) => shapes.includes(outline.name))).toEqual([])
  })

  it('gives a user the same face alone, in a server’s room and in a testnet with bots', () => {
    for (const name of ['Ada', 'Zoë', '李雷', ...numbered(100, 'Lark')])
      expect([avatarsOf([...RESIDENTS, name]).at(-1), avatarsOf([name, ...RESIDENTS])[0]]).toEqual([
        avatarNamed(name),
        avatarNamed(name)
      ])
  })

  it('gives 30 members different shapes or colours, and each the shape of its name', () => {
    for (const stem of numbered(100, 'Class')) {
      const names = numbered(30, stem)
      const avatars = avatarsOf(names)
      expect(countDistinct(avatars.map(avatar => ({ ...avatar, mouth: false })))).toBe(30)
      expect(avatars.map(({ outline }) => outline)).toEqual(names.map(name => avatarNamed(name).outline))
    }
  })

  it('gives 300 members different faces, even if they all have one name', () => {
    for (const names of [numbered(300, 'Vole'), Array<string>(300).fill('Ada'), Array<string>(300).fill('DivaBot')])
      expect(countDistinct([...avatarsOf(names), UNKNOWN_AVATAR])).toBe(301)
  })

  it('never changes a face when others join, even once the faces run out', () => {
    const names = numbered(1000, 'Newt')
    for (const count of [30, 300, 500])
      expect(avatarsOf(names).slice(0, count)).toEqual(avatarsOf(names.slice(0, count)))
  })
})
