/** A Vitest setup file that skips the tests in `WINE_SKIPS`. */
import { beforeEach } from 'vitest'
import { WINE_SKIPS } from './wineSkips.ts'

beforeEach(({ task, skip }) => {
  const entry = WINE_SKIPS.find(({ file, test }) => file === task.file.name && test === task.name)
  if (entry !== undefined) skip(entry.reason)
})
