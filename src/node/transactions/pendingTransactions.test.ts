/**
 * Runs the same payments against a full and a light node.
 * @module-tag slow
 */
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { signTransaction } from '#core/crypto/signing'
import { VerificationCache } from '#core/crypto/verificationCache'
import { createSyncVerifier } from '#core/crypto/verifier'
import { MAX_MEMPOOL_PER_SENDER } from '#core/limits'
import type { Result } from '#core/result'
import { DepositPayload, SocialPayload } from '#core/schema'
import type { Transaction } from '#core/schema'
import { signerAt } from '#core/testing/network'
import { payloadOf, TX_DEPOSIT, TX_SOCIAL } from '#core/transactions/dispatcher'
import { SOCIAL_OFFER } from '#core/transactions/social'
import { createNodeFastVerifier } from '#platform/crypto/nodeFast'
import type { Input } from '../base/messages.ts'
import { TestCluster } from '../testing/testCluster.ts'
import { TestLightNode } from '../testing/testLightNode.ts'
import type { Tamper } from '../testing/testLightNode.ts'
import { idOf } from './journal.ts'
import type { TransactionJournal } from './journal.ts'
import { composeIntent, transferOf } from './payloads.ts'
import type { ComposedIntent } from './payloads.ts'

const verifier = createSyncVerifier({ cache: new VerificationCache(), fast: createNodeFastVerifier() })
const FULL = 1
const LIGHT = 50
const STRANGER = signerAt(99).publicKey
/** It ends the wait for outcomes that never come. */
const MAX_SETTLING_SECONDS = 400

const pay = (amount: bigint, fee = 0n) => transferOf(signerAt(0).publicKey, amount, fee)
const deposit = (amount: bigint) => composeIntent(TX_DEPOSIT, DepositPayload, { amount })
const offer = (amount: bigint) =>
  composeIntent(TX_SOCIAL, SocialPayload, { to: signerAt(0).publicKey, kind: SOCIAL_OFFER, amount })

interface Driver {
  /** The index of the node's key. */
  number: number
  journal(): Pick<TransactionJournal, 'entries' | 'find'>
  give(input: Extract<Input, { type: 'submit' | 'adopt' }>): readonly { type: string; result?: unknown }[]
  run(ms: number): void
  /** Starts the node again from what it has stored. What it had yet to send is lost. */
  restart(): void
}

function fullNode(cluster: TestCluster): Driver {
  return {
    number: FULL,
    journal: () => cluster.cores[FULL]!.journal,
    give: input => cluster.give(FULL, input),
    run: ms => cluster.run(ms),
    restart() {
      cluster.open(FULL, cluster.stores[FULL]!.load())
      cluster.give(FULL, { type: 'links', peers: ['0'] })
    }
  }
}

function lightNode(cluster: TestCluster, tamper?: Tamper): Driver {
  let light = new TestLightNode(cluster, LIGHT, [0, 1], {}, tamper)
  light.run(14_000)
  return {
    number: LIGHT,
    journal: () => light.core.account.journal,
    give: input => light.give(input),
    run: ms => light.run(ms),
    restart() {
      const { storedSteps, storedJournal } = light
      light = new TestLightNode(cluster, LIGHT, [0, 1], { steps: storedSteps, journal: storedJournal }, tamper)
      Object.assign(light, { storedSteps, storedJournal })
      while (light.core.own === null) light.run(50)
    }
  }
}

/** Returns a registered agent on the given kind of node, in a room of two validators. */
function payer(open: typeof lightNode, tamper?: Tamper) {
  const parameters = { minCommittee: 1, heartbeatTtl: 100_000 }
  const cluster = new TestCluster({ verify: check => verifier.verify(check), founders: 2, parameters })
  cluster.run(4000)
  const node = open(cluster, tamper)
  const signer = signerAt(node.number)
  const { publicKey: sender } = signer
  const chain = cluster.cores[0]!
  const record = () => chain.tree.final.state!.agent(sender)!
  /** For each request in turn, its id or the code of its refusal. */
  const answers: Result<{ id: string }>[] = []

  /** Signs as another holder of the key would, `ahead` of the final chain's next nonce. */
  const sign = ({ transaction: kind, fee = 0n, payload }: ComposedIntent, ahead = 0): Transaction =>
    signTransaction(chain.networkId, { kind, sender, nonce: record().nonce + ahead, fee, payload }, signer)

  return {
    ...node,
    sign,
    publicKey: sender,
    answers,
    /** Two of these exceed the balance, even with a validator's rewards. */
    most: (record().balance * 9n) / 10n,
    submit(...intents: ComposedIntent[]): void {
      for (const intent of intents) {
        const effects = node.give({ type: 'submit', id: 1, intent })
        answers.push(effects.find(({ type }) => type === 'submitted')!.result as Result<{ id: string }>)
      }
    },
    adopt(...signed: Transaction[]): void {
      node.give({
        type: 'adopt',
        transactions: signed.map(transaction => ({ transaction, submittedAt: 0, outcome: null }))
      })
      for (const transaction of signed) answers.push({ ok: true, value: { id: idOf(transaction) } })
    },
    sendElsewhere(transaction: Transaction): void {
      cluster.ask(0, 'another tab', { kind: 'submitRequest', value: { transactions: [transaction] } })
    },
    /** Waits for every outcome, and describes what has become of each request. */
    fates(): string[] {
      const isPending = () => node.journal().entries.some(({ outcome }) => outcome === null)
      for (let i = 0; i < MAX_SETTLING_SECONDS && isPending(); i++) node.run(1000)
      node.run(1000)
      return answers.map(answer => {
        if (!answer.ok) return `refused: ${answer.code}`
        const outcome = node.journal().find(answer.value.id)?.outcome
        return outcome?.status === 'failed' ? `failed: ${outcome.reason.code}` : (outcome?.status ?? 'no outcome')
      })
    },
    /** Returns the transfers that the final chain has executed. */
    executed: (): Transaction[] =>
      Array.from({ length: chain.tree.final.height }, (_, i) => cluster.finalBlock(0, i + 1)!)
        .flatMap(({ transactions }) => transactions)
        .filter(transaction => payloadOf(transaction, 'transfer') !== null)
  }
}

type Payer = ReturnType<typeof payer>

const TOO_POOR = 'refused: insufficient-balance'

const CASES: [string, (node: Payer) => void, string[]][] = [
  ['a payment above the balance', node => node.submit(pay(2n * node.most)), [TOO_POOR]],
  ['a fee that the rest of the balance cannot cover', node => node.submit(pay(node.most, node.most)), [TOO_POOR]],
  ['a deposit above the balance', node => node.submit(deposit(2n * node.most)), [TOO_POOR]],
  ['an offer above the balance', node => node.submit(offer(2n * node.most)), [TOO_POOR]],
  [
    'a payment that a pending one leaves no funds for',
    node => node.submit(pay(node.most), pay(node.most)),
    ['final', TOO_POOR]
  ],
  [
    'a payment that a pending deposit leaves no funds for',
    node => node.submit(deposit(node.most), pay(node.most)),
    ['final', TOO_POOR]
  ],
  [
    'a payment that a pending offer leaves no funds for',
    node => node.submit(offer(node.most), pay(node.most)),
    ['final', TOO_POOR]
  ],
  ['a payment of nothing', node => node.submit(pay(0n)), ['refused: bad-amount']],
  ['a deposit of nothing', node => node.submit(deposit(0n)), ['refused: bad-amount']],
  ['a payment to itself', node => node.submit(transferOf(node.publicKey, 5n)), ['refused: bad-recipient']],
  [
    'a payment behind one that can never be afforded',
    node => {
      node.adopt(node.sign(pay(2n * node.most)))
      node.submit(pay(5n))
    },
    ['failed: insufficient-balance', 'final']
  ],
  [
    'a payment whose nonce is stale',
    node => {
      const stale = node.sign(pay(5n))
      node.sendElsewhere(node.sign(pay(7n)))
      node.run(10_000)
      node.adopt(stale)
    },
    ['failed: nonce-used']
  ],
  ['a payment whose nonce is in the future', node => node.adopt(node.sign(pay(5n), 2)), ['final']],
  [
    'a payment that another tab makes unaffordable',
    node => {
      node.sendElsewhere(node.sign(pay(node.most)))
      node.adopt(node.sign(pay(node.most), 1))
    },
    ['failed: insufficient-balance']
  ],
  [
    'a signed payment to an unknown recipient',
    node => node.adopt(node.sign(transferOf(STRANGER, 5n))),
    ['failed: bad-recipient']
  ],
  [
    'one payment more than may be pending',
    node => node.submit(...Array.from({ length: MAX_MEMPOOL_PER_SENDER + 1 }, () => pay(1n))),
    [...Array.from({ length: MAX_MEMPOOL_PER_SENDER }, () => 'final'), 'refused: mempool-sender-full']
  ],
  [
    'a restart with most of the balance pending',
    node => {
      node.submit(pay(node.most))
      node.restart()
      node.submit(pay(node.most), pay(5n))
    },
    ['final', TOO_POOR, 'final']
  ]
]

/** A light node's peers may not say why a transaction is stuck. */
const givesNoReason: Tamper = (_peer, name, bytes) => (name === 'rehearsalRequest' ? null : bytes)

describe.for([
  ['full', fullNode],
  ['light', lightNode]
] as const)('a %s node', ([kind, open]) => {
  it.each(CASES)('settles %s', (_name, act, fates) => {
    const node = payer(open)
    act(node)
    expect(node.fates()).toEqual(fates)
  })

  it('knows without its peers that a payment is unaffordable', () => {
    const node = payer(open, givesNoReason)
    node.adopt(node.sign(pay(2n * node.most)))
    expect(node.fates()).toEqual(['failed: insufficient-balance'])
  })

  // No proof shows that a key is missing from the registry, so a light node learns it only after signing.
  it('does not pay an unknown recipient', () => {
    const node = payer(open)
    node.submit(transferOf(STRANGER, 5n), pay(5n))
    expect(node.fates()).toEqual([kind === 'full' ? 'refused: bad-recipient' : 'failed: bad-recipient', 'final'])
  })

  it('pays at most once and reports the true outcome, whatever happens in between', async () => {
    const step = fc.record({
      action: fc.constantFrom('pay', 'pay', 'pay most', 'mistype', 'rival', 'adopt', 'adopt again', 'restart'),
      ahead: fc.nat(2),
      pauseMs: fc.constantFrom(0, 0, 50, 1000, 5000)
    })
    const property = fc.property(fc.array(step, { minLength: 6, maxLength: 12 }), steps => {
      const node = payer(open)
      const adopted: Transaction[] = []
      let hasRivals = false
      for (const [i, { action, ahead, pauseMs }] of steps.entries()) {
        // The amount identifies the request, even if the node were to sign it twice.
        const amount = BigInt(i + 1)
        if (action === 'pay') node.submit(pay(amount))
        else if (action === 'pay most') node.submit(pay(node.most + amount))
        else if (action === 'mistype') node.submit(transferOf(STRANGER, amount))
        else if (action === 'restart') node.restart()
        else if (action === 'adopt again') node.adopt(...adopted.slice(-1))
        else if (action === 'rival') {
          hasRivals = true
          node.sendElsewhere(node.sign(pay(amount), ahead))
        } else {
          // An outbox gives each nonce to one transaction only.
          const used = node.journal().entries.map(({ transaction }) => transaction.nonce + 1)
          const next = node.sign(pay(amount)).nonce
          adopted.push(node.sign(pay(amount), Math.max(next, ...used) - next + ahead))
          hasRivals = true
          node.adopt(adopted.at(-1)!)
        }
        node.run(pauseMs)
      }
      const fates = node.fates()
      const executed = node.executed()
      const amounts = executed.map(transaction => payloadOf(transaction, 'transfer')!.amount)
      expect(amounts).toEqual([...new Set(amounts)])
      for (const [i, answer] of node.answers.entries()) {
        if (!answer.ok) continue
        const isExecuted = executed.some(transaction => idOf(transaction) === answer.value.id)
        expect(fates[i]).toMatch(isExecuted ? /^final$/ : /^failed/)
      }
      if (!hasRivals) expect(fates).not.toContain('failed: nonce-used')
    })
    await fc.assert(property, { numRuns: fc.readConfigureGlobal().numRuns ?? 12 })
  })
})
