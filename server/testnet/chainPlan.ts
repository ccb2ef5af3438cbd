/** Decides which chain a testnet runs: a new one, or the one in its data folder. */
import { getRandomValues } from 'node:crypto'
import { existsSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { decodeGenesis } from '#core/chain/genesis'
import { publicKeyOf } from '#core/crypto/ed25519'
import { networkIdOf } from '#core/crypto/signing'
import { fromHex, toHex } from '#core/encoding/bytes'
import { encode } from '#core/encoding/codec'
import { familyModule } from '#core/families/registry'
import { Genesis } from '#core/schema'
import { testnetGenesis } from '#node/testnet/testnetGenesis'
import { validatorIdentity } from '#node/testnet/testnetKeys'
import { inUseError, isDatabaseInUse, lockFolder } from '#platform/server/levelDatabase'
import { hasDatabase } from '#platform/server/levelStore'
import { storeDirectory } from '../data/dataDirectory.ts'
import { describeWriteFailure, writeAtomically } from '#platform/server/atomicFile'
import { DEFAULT_SETTINGS, readOptions, show } from './settings.ts'
import type { ChainSettings } from './settings.ts'
import { badOption, TestnetError } from './testnetError.ts'

const MANIFEST = 'testnet.json'
/** The longest wait for the first block, whatever the block interval. */
const FIRST_BLOCK_MS = 500
/** Length of the random salt, which keeps testnets with the same seed apart. */
const SALT_BYTES = 32

export interface ChainPlan {
  settings: ChainSettings
  genesis: Uint8Array
  networkId: string
  resumed: boolean
}

/**
 * When a chain resumes, omitted settings take their stored values.
 * @throws TestnetError if the settings are invalid or differ from the stored ones, or if another
 *   testnet is using the folder
 */
export async function planChain(given: Partial<ChainSettings>, data: string | undefined): Promise<ChainPlan> {
  const stored = data === undefined ? null : await readManifest(data)
  if (stored === null) return newChain({ ...DEFAULT_SETTINGS, ...given })
  for (const [name, value] of Object.entries(given)) {
    const before = stored.settings[name as keyof ChainSettings]
    if (!isDeepStrictEqual(value, before))
      throw new TestnetError(
        'data-mismatch',
        `The testnet in ${data} was created with ${name} ${show(before)}, not ${show(value)}. Omit ${name} to resume it, or choose another data folder.`
      )
  }
  // A server that runs in one node's folder does not hold the testnet's lock.
  for (let index = 0; index < stored.settings.nodes; index++)
    if (await isDatabaseInUse(storeDirectory(join(data!, `node-${index}`)))) throw inUse(data!)
  return stored
}

const inUse = (data: string): TestnetError => new TestnetError('bad-data', inUseError(data).message)

function newChain(settings: ChainSettings): ChainPlan {
  const validators = Array.from({ length: settings.nodes }, (_, index) => {
    const { secretKey, name } = validatorIdentity(settings.seed, index)
    return { publicKey: publicKeyOf(secretKey), name }
  })
  const genesis = testnetGenesis(
    validators,
    { ...settings, grant: BigInt(settings.balance) },
    {
      time: Date.now() - Math.max(0, settings.blockIntervalMs - FIRST_BLOCK_MS),
      salt: getRandomValues(new Uint8Array(SALT_BYTES))
    }
  )
  if (!genesis.ok) throw badOption(`The testnet cannot be created: ${genesis.detail}.`)
  const mode = familyModule(settings.family)!.modes[genesis.value.config.mode]!
  return planOf({ ...settings, mode }, genesis.value, false)
}

function planOf(settings: ChainSettings, genesis: Genesis, resumed: boolean): ChainPlan {
  return {
    settings: { ...settings, anchor: genesis.anchored === 1 },
    genesis: encode(Genesis, genesis),
    networkId: toHex(networkIdOf(genesis)),
    resumed
  }
}

async function readManifest(data: string): Promise<ChainPlan | null> {
  const file = join(data, MANIFEST)
  try {
    const manifest = JSON.parse(await readFile(file, 'utf8')) as { settings: unknown; genesis: string }
    const genesis = decodeGenesis(fromHex(manifest.genesis) ?? new Uint8Array(0))
    if (!genesis.ok && genesis.code === 'newer-rules')
      throw new TestnetError(
        'bad-data',
        `${data} cannot be opened: ${genesis.detail}. Upgrade to a newer version, or choose another data folder.`
      )
    if (!genesis.ok) throw new Error('its genesis is invalid')
    const settings = { ...DEFAULT_SETTINGS, ...readOptions(manifest.settings) }
    return planOf(settings, genesis.value, true)
  } catch (error) {
    if (error instanceof TestnetError && error.code === 'bad-data') throw error
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') {
      if (!(await hasDatabase(storeDirectory(join(data, 'node-0'))))) return null
      throw new TestnetError(
        'bad-data',
        `${file} is missing, although a testnet has run in ${data}. Put that file back, or choose another data folder.`
      )
    }
    throw new TestnetError(
      'bad-data',
      `${file} cannot be read (${(error as Error).message}). Choose another data folder.`
    )
  }
}

/**
 * Keeps other testnets out of the folder, even while all its nodes are crashed.
 * @returns a function that releases it
 * @throws TestnetError if another testnet has it
 */
export const lockChain = (data: string): Promise<() => Promise<void>> =>
  lockFolder(data).catch(() => Promise.reject(inUse(data)))

/**
 * Stores a new chain's settings and genesis, so that the next start resumes it. Lock the folder first.
 * @throws TestnetError if that fails, or if another testnet has taken the folder since `planChain`
 */
export async function writeManifest(data: string, { settings, genesis }: ChainPlan): Promise<void> {
  const file = join(data, MANIFEST)
  try {
    if (existsSync(file)) throw inUse(data)
    const manifest = { settings, genesis: toHex(genesis) }
    await writeAtomically(file, JSON.stringify(manifest, null, 2))
  } catch (error) {
    if (error instanceof TestnetError) throw error
    throw new TestnetError('bad-data', describeWriteFailure(file, error, 'Choose another data folder.'))
  }
}
