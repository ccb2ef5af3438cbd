import { cpSync, mkdirSync, readdirSync, utimesSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { scratchFolder } from '../../testing/released.ts'
import { MAX_OUTSIDE_COUNTS, OutsideCounts } from './outsideCounts.ts'

const COUNT = { votes: 7, isExact: true, branch: 3 }

it('takes a count that was itself restored only as a lower bound', async () => {
  const [home, restoredHome] = [scratchFolder(), scratchFolder()]
  await new OutsideCounts(home).write('key', COUNT)
  cpSync(home, restoredHome, { recursive: true, preserveTimestamps: true })
  expect(await new OutsideCounts(home).read('key')).toEqual(COUNT)
  expect(await new OutsideCounts(restoredHome).read('key')).toEqual({ ...COUNT, isExact: false })
})

it('has no count where the folder cannot be made', async () => {
  const file = join(scratchFolder(), 'file')
  writeFileSync(file, '')
  const counts = new OutsideCounts(file)
  await expect(counts.write('key', COUNT)).rejects.toThrow('cannot be written')
  await counts.prune()
  expect(await counts.read('key')).toBeNull()
})

it('keeps the counts of the rooms that ran last', { tags: 'slow' }, async () => {
  const home = scratchFolder()
  const folder = join(home, 'watermarks')
  mkdirSync(folder)
  for (let room = 1; room <= MAX_OUTSIDE_COUNTS; room++) {
    writeFileSync(join(folder, `room ${room}`), '')
    utimesSync(join(folder, `room ${room}`), room, room)
  }
  const counts = new OutsideCounts(home)
  await counts.write('newest', COUNT)
  await counts.prune()
  expect(readdirSync(folder)).toHaveLength(MAX_OUTSIDE_COUNTS)
  expect(readdirSync(folder)).not.toContain('room 1')
  expect(await counts.read('newest')).toEqual(COUNT)
})
