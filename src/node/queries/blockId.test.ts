import { expect, it } from 'vitest'
import { VerificationCache } from '#core/crypto/verificationCache'
import { createSyncVerifier } from '#core/crypto/verifier'
import { createNodeFastVerifier } from '#platform/crypto/nodeFast'
import { MemoryStore } from '#platform/memoryStore'
import { TestCluster } from '../testing/testCluster.ts'
import { BlockQueries } from '../runtime/blocks/blockQueries.ts'
import { hashesWithPrefix, toBlockId } from './blockId.ts'

const verifier = createSyncVerifier({ cache: new VerificationCache(), fast: createNodeFastVerifier() })
const singleNodeCluster = () =>
  new TestCluster({
    verify: check => verifier.verify(check),
    founders: 1,
    parameters: { minCommittee: 1, heartbeatTtl: 100_000 }
  })

it('finds a block from the common ways of writing its height, hash or hash prefix', async () => {
  const cluster = singleNodeCluster()
  cluster.run(8000)
  const core = cluster.cores[0]!
  const { hash, height } = core.tree.final
  const queries = new BlockQueries(core, new MemoryStore(), async () => null)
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
    expect(await queries.block(name), String(name)).toMatchObject({ ok: true, value: { hash } })
  expect(await queries.block('Moth')).toMatchObject({ ok: false, code: 'bad-block-id' })
  expect(await queries.block(null as never)).toMatchObject({ ok: false, code: 'bad-block-id' })
  expect(queries.witness(`${hash.slice(0, 8)}…`)).toMatchObject({ ok: false, code: 'bad-block-id' })
})

it('finds a final block by its hash prefix after the block has been pruned from the in-memory tree', () => {
  const cluster = singleNodeCluster()
  cluster.run(3000)
  const core = cluster.cores[0]!
  const { hash } = core.tree.at(1)[0]!
  cluster.run(200_000)
  expect(core.tree.at(1)).toHaveLength(0)
  expect(hashesWithPrefix(core, hash.slice(0, 10))).toEqual([hash])
})

it('accepts only unsigned 32-bit integers as heights', () => {
  expect([toBlockId(0), toBlockId(2 ** 32), toBlockId(1.5), toBlockId(-1)]).toEqual([0, null, null, null])
})
