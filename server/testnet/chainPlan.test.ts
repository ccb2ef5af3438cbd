import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { decodeGenesis } from '#core/chain/genesis'
import { openLevelStore } from '#platform/server/levelStore'
import { lockChain, planChain, writeManifest } from './chainPlan'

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

it('creates a chain with older rules, and resumes it only with those', async () => {
  const data = await dataFolder()
  const plan = await planChain({ rules: 7 }, data)
  expect(decodeGenesis(plan.genesis)).toMatchObject({ value: { schemaVersion: 7, committeeSize: 0 } })
  const unlock = await lockChain(data)
  await writeManifest(data, plan).finally(unlock)
  for (const given of [{}, { rules: 7 }])
    expect(await planChain(given, data)).toMatchObject({ resumed: true, settings: { rules: 7 } })
  await expect(planChain({ rules: 8 }, data)).rejects.toThrow('was created with rules 7, not 8')
})
