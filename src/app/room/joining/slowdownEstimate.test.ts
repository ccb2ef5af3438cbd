/**
 * Checks the UI's slowdown estimate against a real node whose room changes to one block a day.
 * @module-tag slow
 */
import { expect, it } from 'vitest'
import { verifyZip215 } from '#core/crypto/ed25519'
import { DAY_MS, encodeParameters } from '#core/families/midnight/parameters'
import { midnight } from '#core/families/midnight/rules'
import { playgroundConfig } from '#core/chain/genesis'
import { FIRST_VERSION, RULES_VERSION } from '#core/state/version'
import { signerAt, TEST_TIME } from '#core/testing/network'
import { TestCluster } from '#node/testing/testCluster'
import { roomOf, roomTerms, roundView } from '#node/views/nodeViews'
import { estimateSlowdown } from './governance.ts'

/**
 * The delay between proposer ranks. A long delay keeps the message count low over days of simulated
 * time.
 */
const SLOT_MS = 600_000
const quick = { ...playgroundConfig(midnight.defaultConfig(0)), slotMs: SLOT_MS }
const daily = { ...quick, blockIntervalMs: DAY_MS, parameters: encodeParameters({ daily: 1 }) }

it.each([
  ['the next midnight, and reverting takes one block', RULES_VERSION],
  ['the midnight after next under older rules, and reverting takes the estimated blocks', FIRST_VERSION.promptPace - 1]
])('predicts that a room slowed to one block a day makes its first daily block at %s', (_, schemaVersion) => {
  const parameters = {
    epochLength: 2,
    lookahead: 2,
    schemaVersion,
    config: quick,
    minCommittee: 1,
    heartbeatTtl: 1000,
    authority: signerAt(0).publicKey
  }
  const cluster = new TestCluster({ founders: 1, parameters, verify: check => verifyZip215(check) })
  const { tree } = cluster.cores[0]!
  const { promptPace } = roomOf(cluster.network.genesis, schemaVersion, signerAt(0).publicKey, () => '')
  const room = { blockIntervalMs: quick.blockIntervalMs, promptPace, terms: roomTerms(cluster.network.genesis) }
  cluster.run(8000)
  const estimate = estimateSlowdown(room, tree.final.height, cluster.now, {
    family: 'midnight',
    paceMs: DAY_MS,
    isDaily: true
  })!
  cluster.submit(0, { kind: 'configure', config: daily })
  cluster.run(30_000)
  const last = tree.final
  expect(last.state!.config).toEqual(daily)
  expect(estimate.isPrompt).toBe(schemaVersion === RULES_VERSION)
  expect(Math.floor((estimate.firstAt! - TEST_TIME) / DAY_MS), 'the test starts in the evening').toBe(
    estimate.isPrompt ? 0 : 1
  )
  const round = roundView(cluster.cores[0]!)!
  expect([round.startAt, round.startAt - round.blockIntervalMs]).toEqual([estimate.firstAt, last.header.timestamp])
  cluster.run(estimate.firstAt! - cluster.now - 1)
  expect(tree.final).toBe(last)
  cluster.run(1000)
  expect([tree.final.height, tree.final.header.timestamp]).toEqual([last.height + 1, estimate.firstAt])

  cluster.submit(0, { kind: 'configure', config: quick })
  let days = 0
  // Run for only one minute past the due time of each daily block. Running for a whole day would
  // simulate 40,000 blocks once the fast block interval is restored.
  for (cluster.run(60_000); days < estimate.revertBlocks && tree.final.state!.config.blockIntervalMs === DAY_MS; days++)
    cluster.run(DAY_MS)
  expect(tree.final.state!.config).toEqual(quick)
  if (estimate.isPrompt) expect(days).toBe(1)
  else expect(days).toBeGreaterThan(estimate.revertBlocks - 2)
})
