import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { decodeGenesis } from '#core/chain/genesis'
import { RULES_VERSION } from '#core/state/version'
import { openLevelStore } from '#platform/server/levelStore'
import { lockChain, planChain, writeManifest } from './chainPlan.ts'

const IN_USE = { code: 'bad-data', message: expect.stringContaining('in use by another process') }

async function dataFolder(): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), 'quorumble-plan-'))
  onTestFinished(() => rm(folder, { recursive: true, force: true }))
  return join(folder, 'chain')
}

it('lets only one of several testnets that start together create the chain', async () => {
  const data = await dataFolder()
  const [late, ...plans] = await Promise.all(Array.from({ length: 10 }, () => planChain({ nodes: 1 }, data)))
  const outcomes = await Promise.allSettled(
    plans.map(async plan => {
      const unlock = await lockChain(data)
      await writeManifest(data, plan).finally(unlock)
    })
  )
  const created = plans.filter((_, i) => outcomes[i].status === 'fulfilled')
  await expect(writeManifest(data, late)).rejects.toMatchObject(IN_USE)
  expect(created.map(({ networkId }) => networkId)).toEqual([(await planChain({}, data)).networkId])
})

it('refuses a folder in which only the last validator of another testnet is running', async () => {
  const data = await dataFolder()
  const plan = await planChain({}, data)
  const unlock = await lockChain(data)
  await writeManifest(data, plan).finally(unlock)
  const store = await openLevelStore(join(data, 'node-3', 'node'), null)
  await expect(planChain({}, data)).rejects.toMatchObject(IN_USE)
  await store.close()
  expect(await planChain({}, data)).toMatchObject({ resumed: true })
})

it.each([
  [{}, 0],
  [{ recovery: true }, 1],
  [{ recovery: true, anchor: false }, 0]
])('gives a chain with %j the current rules, and sets `anchored` to %i', async (given, anchored) => {
  const { genesis } = await planChain(given, undefined)
  expect(decodeGenesis(genesis)).toMatchObject({ value: { schemaVersion: RULES_VERSION, anchored } })
})

it('refuses an anchor without recovery', () =>
  expect(planChain({ anchor: true }, undefined)).rejects.toThrow('an anchor needs recovery'))

it('resumes a chain without an anchor only as it was created', async () => {
  const data = await dataFolder()
  const plan = await planChain({ recovery: true, anchor: false }, data)
  const unlock = await lockChain(data)
  await writeManifest(data, plan).finally(unlock)
  for (const given of [{}, { recovery: true }, { anchor: false }])
    expect(await planChain(given, data)).toMatchObject({ resumed: true, settings: { anchor: false } })
  await expect(planChain({ anchor: true }, data)).rejects.toThrow('was created with anchor false, not true')
})
