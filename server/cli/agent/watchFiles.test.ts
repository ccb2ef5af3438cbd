import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { folderWith } from '#server/testing/submissions'
import { savesOf } from './watchFiles.ts'

it.each(['out/dist/main.js', 'out/dist'])('watches %s across builds that remake its folders', async watched => {
  const root = folderWith({ 'out/dist/main.js': 'first', 'next/main.js': 'swapped' })
  const file = join(root, 'out/dist/main.js')
  using saves = savesOf([join(root, watched)])
  const iterator = saves[Symbol.asyncIterator]()
  async function notices(text: string | null): Promise<void> {
    do expect((await iterator.next()).done).toBe(false)
    while ((existsSync(file) ? readFileSync(file, 'utf8') : null) !== text)
  }

  rmSync(join(root, 'out'), { recursive: true })
  await notices(null)
  mkdirSync(join(root, 'out/dist'), { recursive: true })
  writeFileSync(file, 'built')
  await notices('built')
  writeFileSync(file, 'saved')
  await notices('saved')
  renameSync(join(root, 'out/dist'), join(root, 'previous'))
  renameSync(join(root, 'next'), join(root, 'out/dist'))
  await notices('swapped')
  writeFileSync(file, 'saved again')
  await notices('saved again')
})
