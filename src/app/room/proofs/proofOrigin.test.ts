import { expect, it } from 'vitest'
import { proofOrigin } from './proofOrigin.ts'

it.each([
  ['own', 'aa', 'aa', false],
  ['own', 'aa', null, false],
  ['server', null, 'aa', false],
  ['server', 'bb', 'aa', true],
  ['testnet', 'aa', 'bb', true],
  ['other', null, 'bb', false],
  ['other', 'bb', 'bb', false],
  ['unknown', null, null, false],
  ['unknown', 'bb', null, true]
])('says “%s” of network aa if the tab is in %s and the server in %s', (origin, own, server, isInTestnet) => {
  expect(proofOrigin({ network: 'aa', checkpoint: null }, { own, server, isInTestnet })).toBe(origin)
})

it('does not believe the network that a proof from a checkpoint names', () => {
  const report = { network: 'aa', checkpoint: { height: 5, hash: 'cc' } }
  expect(proofOrigin(report, { own: 'aa', server: 'aa', isInTestnet: false })).toBe('unproved')
})
