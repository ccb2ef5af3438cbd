/**
 * Checks that data written by a released version can still be opened and used.
 * vectors/released/<commit> holds a server's data folder, a tab's database, node files, a key file,
 * proofs and a recording. They come from two nodes that ran that commit's code and were stopped in
 * the middle of height 74.
 * @module-tag slow
 */
import 'fake-indexeddb/auto'
import { openDB } from 'idb'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { gunzipSync } from 'node:zlib'
import { describe, expect, it } from 'vitest'
import type { VoteRow } from '#core/consensus/voteGuard'
import { createSigner } from '#core/crypto/ed25519'
import { VerificationCache } from '#core/crypto/verificationCache'
import { createAsyncVerifier, createSyncVerifier } from '#core/crypto/verifier'
import { checkProof } from '#core/proofs/checkProofFile'
import { parseProofFile } from '#core/proofs/proofFile'
import { loadChain } from '#node/storage/storedChain'
import { readKeyFile } from '#node/storage/keyFile'
import { unlockStore } from '#node/storage/keyLock'
import { watermarkFileName } from '#node/storage/watermarkFileName'
import { storeNodeContents, readNodeFile } from '#node/runtime/storage/nodeFile'
import type { NodeStore } from '#node/ports'
import { NodeRuntime } from '#node/runtime/nodeRuntime'
import { NO_OWNER_RECORD } from '#node/storage/store/backendStore'
import { Hub, TestClock } from '#node/testing/inMemoryPorts'
import { createRecorder, playBack } from '#sim/engine/recording'
import { openIdbStore } from './browser/idbStore.ts'
import { createNodeFastVerifier, nodeFastSign } from './crypto/nodeFast.ts'
import { openLevelStore } from './server/levelStore.ts'
import { watermarksInFolder } from './server/watermarkFiles.ts'
import { MemoryStore } from './memoryStore.ts'

const PASSPHRASE = 'correct horse battery staple'
const fast = createNodeFastVerifier()
const cache = new VerificationCache()
const verifier = createAsyncVerifier({ cache, fast: { verify: async check => fast.verify(check) } })
const syncVerifier = createSyncVerifier({ cache, fast })
const failIfCalled = (): never => {
  throw new Error('not expected to be called: the store already holds a key and a readable chain')
}

interface Index {
  networkId: string
  server: Tip
  browser: Tip
  /** The nodes' clock time when they were stopped. */
  at: number
  /** The last final block in the recording. */
  recorded: { height: number; hash: string }
}
interface Tip {
  height: number
  hash: string
  votes: VoteRow[]
}

describe.each(['9e61ab7'])('data written by release %s', commit => {
  const file = (name: string): Buffer =>
    readFileSync(fileURLToPath(new URL(`../../vectors/released/${commit}/${name}`, import.meta.url)))
  const json = (name: string): unknown =>
    JSON.parse((name.endsWith('.gz') ? gunzipSync(file(name)) : file(name)).toString())
  const index = json('index.json') as Index

  async function openServer(folder: string): Promise<NodeStore> {
    for (const [name, bytes] of Object.entries(json('server.json.gz') as Record<string, string>)) {
      mkdirSync(dirname(join(folder, name)), { recursive: true })
      writeFileSync(join(folder, name), Buffer.from(bytes, 'base64'))
    }
    return openLevelStore(join(folder, 'node'), watermarksInFolder(join(folder, 'promises'), watermarkFileName))
  }

  async function openTab(): Promise<NodeStore> {
    const { name, version, stores } = json('browser.json.gz') as DumpedDatabase
    const db = await openDB(name, version, {
      upgrade(upgrading) {
        for (const [store, { keyPath, autoIncrement, indexes }] of Object.entries(stores)) {
          const created = upgrading.createObjectStore(store, { keyPath, autoIncrement })
          for (const [each, path] of Object.entries(indexes)) created.createIndex(each, path)
        }
      }
    })
    for (const [store, { keyPath, rows }] of Object.entries(stores))
      for (const [key, row] of rows) await db.put(store, reviveBytes(row), keyPath === null ? key : undefined)
    db.close()
    return openIdbStore(index.networkId, 0, { openWatermark: null, ownerRecord: NO_OWNER_RECORD })
  }

  it('a server and a tab resume from their stored data and finalise more blocks, but refuse to contradict their stored votes', async () => {
    const folder = await mkdtemp(join(tmpdir(), 'quorumble-released-'))
    const storeCalls = new PendingStoreCalls()
    const stores = [storeCalls.watch(await openServer(folder)), storeCalls.watch(await openTab())]
    const clock = new TestClock(() => storeCalls.waitUntilIdle(), index.at)
    const hub = new Hub(clock)
    const nodes: NodeRuntime[] = []
    const lines: string[] = []
    for (const [i, { height, hash, votes }] of [index.server, index.browser].entries()) {
      const store = stores[i]!
      expect(await unlockStore(store, PASSPHRASE)).toMatchObject({ ok: true })
      const loaded = await loadChain(store, failIfCalled)
      expect(loaded.stored).toMatchObject({ final: { height, hash }, votes })
      for (const vote of votes)
        expect(await store.castVote({ ...vote, hash: 'aa' }, [])).toMatchObject({ ok: false, existing: vote })
      expect(store.findings()).toEqual([])
      const identity = await store.identity(failIfCalled)
      const network = hub.member(`peer ${i}`)
      const role = i === 0 ? 'archive' : 'full'
      const options = {
        store,
        network,
        identity,
        genesis: loaded.stored!.genesis,
        role,
        clock,
        verifier,
        fastSign: nodeFastSign,
        version: 'test',
        onInput: createRecorder(line => lines.push(line), i)
      } as const
      nodes.push(await NodeRuntime.open(options, loaded))
    }
    await clock.runFor(10_000)
    const finalHeights = nodes.map(node => node.status().finalHeight)
    expect(Math.min(...finalHeights)).toBeGreaterThan(index.server.height)
    expect(await nodes[0]!.block(index.server.height)).toMatchObject({ ok: true, value: { hash: index.server.hash } })
    for (const node of nodes) await node.stop()
    // A run that started from a snapshot can be replayed as well.
    const replayed = playBack(lines, {
      signer: createSigner(new Uint8Array(32).fill(21), nodeFastSign),
      verifier: syncVerifier
    })
    expect(replayed.difference).toBeNull()
    expect(replayed.core.tree.final.height).toBe(finalHeights[0])
    await rm(folder, { recursive: true })
  })

  it.each([
    ['node.file', null],
    ['node-with-key.file', null],
    ['node-with-sealed-key.file', PASSPHRASE]
  ])('imports the exported node file "%s"', async (name, passphrase) => {
    const contents = await readNodeFile(file(name), passphrase, verifier, index.at)
    if (!contents.ok) throw new Error(contents.detail)
    const store = new MemoryStore()
    const identity = await storeNodeContents(store, contents.value, () => ({
      secretKey: new Uint8Array(32).fill(1),
      name: 'Newcomer'
    }))
    expect(identity.name).toBe(name === 'node.file' ? 'Newcomer' : 'Lighthouse')
    expect((await store.load())?.final).toEqual({ height: index.server.height, hash: index.server.hash })
  })

  it('reads an exported key file, including the last height at which the key signed', () => {
    const key = readKeyFile(file('key.json').toString())
    expect(key).toMatchObject({
      ok: true,
      value: {
        identity: { name: 'Moth' },
        promised: { networkId: index.networkId, height: index.browser.votes[0]!.height }
      }
    })
  })

  it('verifies the saved proofs', () => {
    const proofs = Object.entries(json('proofs.json') as Record<string, unknown>)
    expect(proofs.map(([subject]) => subject.split('/')[0])).toEqual(['head', 'agent', 'transaction', 'state'])
    for (const [subject, proof] of proofs) {
      const parsed = parseProofFile(JSON.stringify(proof))
      if (!parsed.ok) throw new Error(`${subject}: ${parsed.detail}`)
      expect(checkProof(parsed.value, syncVerifier), subject).toMatchObject({ ok: true, failed: null })
    }
  })

  it('replays the saved recording of a node’s inputs and reaches the same final block', () => {
    const lines = gunzipSync(file('recording.jsonl.gz')).toString().split('\n')
    const { core } = playBack(lines, {
      signer: createSigner(new Uint8Array(32).fill(21), nodeFastSign),
      verifier: syncVerifier
    })
    expect([core.tree.final.height, core.tree.final.hash]).toEqual([index.recorded.height, index.recorded.hash])
  })
})

interface DumpedDatabase {
  name: string
  version: number
  stores: Record<
    string,
    {
      keyPath: string | string[] | null
      autoIncrement: boolean
      indexes: Record<string, string | string[]>
      rows: [IDBValidKey, unknown][]
    }
  >
}

/** Converts the `{ $bytes: base64 }` objects of a JSON dump back to byte arrays. */
function reviveBytes(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value
  if (Array.isArray(value)) return value.map(reviveBytes)
  if ('$bytes' in value) return new Uint8Array(Buffer.from(value.$bytes as string, 'base64'))
  return Object.fromEntries(Object.entries(value).map(([name, field]) => [name, reviveBytes(field)]))
}

/** Counts the store calls in flight, so that the test clock does not advance during real I/O. */
class PendingStoreCalls {
  #pending = 0

  watch(store: NodeStore): NodeStore {
    return new Proxy(store, {
      get: (target, name) => {
        const method: unknown = Reflect.get(target, name)
        if (typeof method !== 'function') return method
        return (...args: unknown[]) => {
          const result: unknown = method.apply(target, args)
          if (!(result instanceof Promise)) return result
          this.#pending++
          return result.finally(() => this.#pending--)
        }
      }
    })
  }

  async waitUntilIdle(): Promise<void> {
    for (let idleTicks = 0; idleTicks < 6; idleTicks = this.#pending === 0 ? idleTicks + 1 : 0)
      await new Promise(resolve => setImmediate(resolve))
  }
}
