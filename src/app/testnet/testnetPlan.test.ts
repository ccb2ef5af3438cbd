import { expect, it } from 'vitest'
import { fakeHash } from '../testing/fakeBackend.ts'
import { fakeStorage } from '../testing/fakeStorage.ts'
import { isChaosTestnet, loadPlans, newWorkerPlan } from './testnetPlan.ts'

const member = { name: 'GiggleBot', publicKey: fakeHash(9), peerId: 'peer' }
const worker = { member, isStopped: true, restarts: 2, preset: null }
const released = (network: number) => ({
  networkId: fakeHash(network),
  workers: [worker],
  partition: { a: ['tab'], b: ['peer'] },
  isRemoved: false
})

function storageWith(values: Record<string, unknown>): Storage {
  const storage = fakeStorage()
  for (const [key, value] of Object.entries(values)) storage.setItem(key, JSON.stringify(value))
  return storage
}

it('lists the testnet and the chaos room of release 0.4.0 whole, after newer testnets', () => {
  const newer = {
    ...released(3),
    rules: { family: 'chaos', mode: 'rotation' },
    hasBots: false,
    conflicts: 'influence',
    createdAt: 5
  }
  const plans = loadPlans(
    storageWith({
      'quorumble.testnet': released(1),
      'quorumble.chaosRoom': released(2),
      [`quorumble.testnet.${fakeHash(3)}`]: newer
    })
  )
  expect(plans).toMatchObject([
    newer,
    { ...released(2), key: 'quorumble.chaosRoom', rules: { family: 'chaos' }, hasBots: true },
    { ...released(1), key: 'quorumble.testnet', rules: { family: 'midnight', mode: 'lowestHash' }, hasBots: false }
  ])
  expect(plans.map(({ conflicts }) => conflicts)).toEqual(['influence', 'majority', 'majority'])
  expect(plans.map(isChaosTestnet)).toEqual([false, true, false])
})

it('replaces damaged fields with their defaults', () => {
  const damaged = { networkId: fakeHash(1), workers: [{ preset: 'x', member: 1 }], partition: { b: ['p'] }, rules: 3 }
  expect(loadPlans(storageWith({ 'quorumble.testnet': damaged }))).toMatchObject([
    { workers: [newWorkerPlan(null)], partition: null, isRemoved: false, rules: { family: 'midnight' }, createdAt: 0 }
  ])
})

it('skips damaged plans, other settings and a denied storage', () => {
  const values = {
    'quorumble.testnet': { networkId: 'x' },
    'quorumble.chaosRoom': 7,
    'quorumble.practice': released(1)
  }
  expect([loadPlans(storageWith(values)), loadPlans(null)]).toEqual([[], []])
})
