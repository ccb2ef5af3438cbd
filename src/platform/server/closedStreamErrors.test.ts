import { spawnSync } from 'node:child_process'
import { expect, it } from 'vitest'

it('survives a write to a closed stream, and still exits on any other error', { tags: 'slow' }, () => {
  const program = `
    import { StreamStateError } from '@libp2p/interface'
    import { surviveClosedStreams } from '${new URL('./closedStreamErrors.ts', import.meta.url).href}'
    surviveClosedStreams()
    queueMicrotask(() => { throw new StreamStateError('closed') })
    setTimeout(() => { throw new Error('a ' + 'bug') })`
  const { status, stderr } = spawnSync(process.execPath, ['--import', 'tsx', '--input-type=module', '-e', program])
  expect(stderr.toString()).toContain('Error: a bug')
  expect(status).toBe(1)
})
