/**
 * Compares the cost of an agent's meme work with the cost of building a block. Four real nodes
 * first fill a chain with memes. On the resulting state, the benchmark times reading the room,
 * drafting and scoring a meme with each strategy, and building a block.
 *
 * Block production never waits for meme work, but that work runs between two node inputs and must
 * take only a few milliseconds.
 */
import { DEFAULT_CONFIG } from '../src/agent/config/config'
import { makeMeme, PLAIN_STRATEGIES, preferencesOf } from '../src/agent/social/memeGenerator'
import type { Rewards } from '../src/agent/social/memeGenerator'
import { VerificationCache } from '../src/core/crypto/verificationCache'
import { createSyncVerifier } from '../src/core/crypto/verifier'
import { compose, signerAt } from '../src/core/testing/network'
import { buildBlock } from '../src/core/chain/execute'
import { SocialAgent, socialMomentOf, draftQuality } from '../src/node/social/socialAgent'
import { TestCluster } from '../src/node/testing/testCluster'
import { requesterOf, parseIntent } from '../src/node/transactions/intents'
import { createNodeFastVerifier } from '../src/platform/crypto/nodeFast'
import { timeInterleaved } from './measure'
import { formatDuration, formatRatio } from './report'
import type { Report } from './report'

const NODES = 4
/** Virtual time during which the nodes fill the chain with memes. */
const WARM_UP_MS = 120_000
const TRANSACTIONS = 100
const BUDGET_MS = 4_000

export function memes(): Report {
  const verifier = createSyncVerifier({ cache: new VerificationCache(), fast: createNodeFastVerifier() })
  const cluster = new TestCluster({
    verify: check => verifier.verify(check),
    founders: NODES,
    parameters: { minCommittee: 1, heartbeatTtl: 100_000 }
  })
  const config = {
    ...DEFAULT_CONFIG,
    meme: { ...DEFAULT_CONFIG.meme, enabled: true, qualityThreshold: 0, creationStrategy: 'adaptive' as const },
    social: { ...DEFAULT_CONFIG.social, influenceThreshold: 0 }
  }
  const agents = cluster.cores.map((core, node) => {
    cluster.give(node, { type: 'configure', config })
    return new SocialAgent(core)
  })
  for (let left = WARM_UP_MS; left > 0; left -= 500) {
    for (const [node, agent] of agents.entries())
      for (const intent of agent.step()) {
        const parsed =
          intent.kind === 'meme' || intent.kind === 'react'
            ? parseIntent(intent, requesterOf(cluster.cores[node]!))
            : null
        if (parsed?.ok === true) cluster.submit(node, parsed.value)
      }
    cluster.run(500)
  }
  const core = cluster.cores[0]!
  const head = core.head()
  const state = head.state!
  const own = state.agent(core.publicKey)!
  const moment = socialMomentOf(core, head, state, own)
  if (moment.memes.length < 8) throw new Error(`expected at least 8 memes on the chain, found ${moment.memes.length}`)
  let draw = 0
  const random = (_label: string, below: number): number =>
    (draw = (draw * 1_103_515_245 + 12_345) % 2_147_483_648) % below
  const view = { moment, preferences: preferencesOf(config, moment), random }
  const rewards = Object.fromEntries(PLAIN_STRATEGIES.map(name => [name, { points: 0, memes: 1 }])) as Rewards
  const signer = signerAt(0)
  const transfers = Array.from({ length: TRANSACTIONS }, (_, i) =>
    compose.transfer(core.networkId, signer, own.nonce + i, signerAt(1).publicKey, 1n)
  )
  const cases: [what: string, run: () => unknown][] = [
    [
      `build and sign a block of ${TRANSACTIONS} transfers, including roots`,
      () =>
        buildBlock(
          core.rules,
          state,
          head.hashBytes,
          signer,
          { rank: 0, claim: new Uint8Array(0) },
          state.timestamp + 2000,
          transfers
        )
    ],
    ['read the state of the room', () => socialMomentOf(core, head, state, own)],
    ...PLAIN_STRATEGIES.map((strategy): [string, () => unknown] => [
      `draft and score a meme (${strategy})`,
      () => makeMeme({ ...config.meme }, strategy, rewards, view, draft => draftQuality(core, draft))
    ])
  ]
  const measured = timeInterleaved(
    cases.map(([, run]) => run),
    BUDGET_MS
  )
  return {
    title: `Memes: ${moment.memes.length} on the chain, ${NODES} agents`,
    ratioOf: 'vs the block',
    rows: cases.map(([what], i) => ({
      what,
      absolute: formatDuration(measured[i]!),
      ratio: formatRatio(measured[i]! / measured[0]!)
    }))
  }
}
