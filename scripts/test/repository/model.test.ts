/** @module-tag slow */
import { expect, it } from 'vitest'
import { runCommand } from '../../build/runCommand.ts'
import { scaledTimeout } from '../timeouts.ts'

it('Spin finds what npm run model expects of each model', async () => {
  const { ok, output } = await runCommand([process.execPath, 'model/check.ts'], { timeoutMs: scaledTimeout(240_000) })
  expect(ok, output).toBe(true)
})
