import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import type { TransactionIntent } from '#shared/api'
import type { Status } from '#shared/views/status'
import type { NodeRuntime } from '#node/runtime/nodeRuntime'
import { scheduleGovernance } from './governance.ts'
import { readOptions } from '../cli/options/options.ts'
import { consoleReporter } from '#platform/server/output'

const status = {
  family: 'midnight',
  mode: 'lowestHash',
  reasonCode: 'eligible',
  room: { blockIntervalMs: 10_000, families: [{ name: 'midnight', parameters: { daily: 0 } }] }
} as unknown as Status
const log = vi.spyOn(console, 'log')

beforeEach(() => {
  vi.useFakeTimers()
  log.mockImplementation(() => undefined)
})
afterEach(() => {
  vi.useRealTimers()
  log.mockReset()
})

/**
 * Returns the transaction requests that a server submits when it is restarted with these options.
 */
async function submittedWith(...options: string[]) {
  const submitted: TransactionIntent[] = []
  const submit = async (intent: TransactionIntent) => ({ ok: true, value: submitted.push(intent) })
  scheduleGovernance(
    { status: () => status, submit } as unknown as NodeRuntime,
    readOptions(options, {})!,
    consoleReporter
  )
  await vi.advanceTimersByTimeAsync(10_000)
  return submitted
}

it('keeps the block interval when the consensus family changes, unless --block-interval is given', async () => {
  expect(await submittedWith('--family', 'vision')).toMatchObject([
    { kind: 'configure', family: 'vision', blockIntervalMs: 10_000 }
  ])
  expect(await submittedWith('--family', 'vision', '--block-interval', '3000')).toMatchObject([
    { family: 'vision', blockIntervalMs: 3000 }
  ])
})

it('changes and logs only the block interval when --family names the consensus family already in use', async () => {
  const [submitted] = await submittedWith('--family', 'midnight', '--block-interval', '3000')
  expect(submitted).toMatchObject({
    family: 'midnight',
    mode: 'lowestHash',
    blockIntervalMs: 3000,
    parameters: { daily: 0 }
  })
  expect(log).toHaveBeenCalledWith(
    'The rules of midnight will change. The node status shows the height at which this takes effect.'
  )
})

it('submits no rule change when the room already has the requested settings', async () => {
  expect(await submittedWith('--family', 'midnight')).toEqual([])
  expect(await submittedWith('--family', 'midnight:lowestHash', '--block-interval', '10000')).toEqual([])
})
