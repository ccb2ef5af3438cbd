import { getPriority } from 'node:os'
import { expect, it } from 'vitest'
import { runCommand } from '../build/runCommand.ts'
import { withLowPriority } from './lowPriority.ts'
import { scaledTimeout } from './timeouts.ts'

it('lowers the priority of a command, and passes on its arguments and its failure', async () => {
  const script = 'console.log(os.getPriority(), process.argv[1]); process.exitCode = 3'
  const command = withLowPriority([process.execPath, '--eval', script, 'two $words'])
  const { ok, output } = await runCommand(command, { timeoutMs: scaledTimeout(10_000), env: { FORCE_COLOR: '0' } })
  expect(output).toContain(`${Math.min(19, getPriority() + 10)} two $words`)
  expect(ok).toBe(false)
})
