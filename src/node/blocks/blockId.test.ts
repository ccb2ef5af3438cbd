import { expect, it } from 'vitest'
import { VerificationCache } from '../../core/crypto/verificationCache'
import { createSyncVerifier } from '../../core/crypto/verifier'
import { createNodeFast } from '../../platform/crypto/nodeFast'
import { MemoryStore } from '../../platform/memoryStore'
import { NodeTable } from '../testing/table'
import { BlockDesk } from './blockDesk'
import { hashesFrom, blockNamed } from './blockId'

const verifier = createSyncVerifier({ cache: new VerificationCache(), fast: createNodeFast() })
const alone = () => new NodeTable({ verify: check => verifier.verify(check), founders: 1, parameters: { minCommittee: 1, heartbeatTtl: 100_000 } })

it('finds a block by height, hash or hash prefix in the common notations', async () => {
  const table = alone()
  table.run(8000)
  const core = table.cores[0]!
  const { hash, height } = core.tree.final
  const desk = new BlockDesk(core, new MemoryStore(), async () => null)
  for (const name of [
    height,
    String(height),
    `#${height}`,
    `Block ${height}`,
    hash,
    `0x${hash}`,
    ` ${hash.toUpperCase()}\n`,
    hash.slice(0, 12),
    `${hash.slice(0, 8)}…`
  ])
    expect(await desk.block(name), String(name)).toMatchObject({ ok: true, value: { hash } })
  expect(await desk.block('Moth')).toMatchObject({ ok: false, code: 'bad-block-id' })
  expect(await desk.block(null as never)).toMatchObject({ ok: false, code: 'bad-block-id' })
  expect(desk.witness(`${hash.slice(0, 8)}…`)).toMatchObject({ ok: false, code: 'bad-block-id' })
})

it('matches a hash prefix of a final block that has left the tree', () => {
  const table = alone()
  table.run(3000)
  const core = table.cores[0]!
  const { hash } = core.tree.at(1)[0]!
  table.run(200_000)
  expect(core.tree.at(1)).toHaveLength(0)
  expect(hashesFrom(core, hash.slice(0, 10))).toEqual([hash])
})

it('accepts only unsigned 32-bit integers as heights', () => {
  expect([blockNamed(0), blockNamed(2 ** 32), blockNamed(1.5), blockNamed(-1)]).toEqual([0, null, null, null])
})
