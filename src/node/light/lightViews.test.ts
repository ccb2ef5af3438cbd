import { expect, it } from 'vitest'
import { toHex } from '../../core/bytes'
import { createNodeFast } from '../../platform/crypto/nodeFast'
import { VerificationCache } from '../../core/crypto/verificationCache'
import { createSyncVerifier } from '../../core/crypto/verifier'
import { LightSeat } from '../testing/lightSeat'
import { NodeTable } from '../testing/table'
import { lightStatus } from './lightViews'

const verifier = createSyncVerifier({ cache: new VerificationCache(), fast: createNodeFast() })

it('reports in a light node\'s status when the chain stalled and how much voting weight is online', () => {
  const table = new NodeTable({ verify: check => verifier.verify(check), founders: 4, parameters: { minCommittee: 1, heartbeatTtl: 100_000 } })
  const seat = new LightSeat(table, 50, [0, 1, 2, 3])
  let linked = [0, 1, 2, 3]
  const status = () => {
    const peers = linked.map(peer => ({ peerId: String(peer), transport: 'webrtc' as const }))
    return lightStatus(seat.core, { peerId: 'me', name: 'Phone', role: 'light', peers, version: '' }, table.now)
  }
  const halfMinute = () => {
    for (let i = 0; i < 30; i++) {
      seat.run(1000)
      if (linked.length === 4) expect(status().stalledSince).toBeNull()
      if (linked.length === 4) expect(status().paused).toBeNull()
    }
  }
  halfMinute()
  expect(status().quorum).toMatchObject({ weight: 4, needed: 3 })

  linked = [2, 3]
  for (const gone of [0, 1]) table.cut(gone)
  seat.give({ type: 'links', peers: linked.map(String) })
  halfMinute()
  expect(status()).toMatchObject({ stalledSince: seat.core.head.timestamp, reasonCode: 'light', quorum: { present: 2, needed: 3 } })
  const gone = [0, 1].map(node => toHex(table.cores[node]!.publicKey))
  expect(status().paused).toMatchObject({ since: seat.core.head.timestamp, newcomers: 0 })
  expect(new Set(status().paused!.missing.map(({ publicKey }) => publicKey))).toEqual(new Set(gone))
})
