/**
 * Links each term to the simulated run that shows it. The tests beside this file play the runs and
 * check what the glossary says about them.
 */
import { LAB_RULES_VERSION } from '#shared/lab/lab'
import type { TermId } from '#app/i18n/learn/glossary'

const LOTTERY = 'r=midnight.lowestHash&n=5&s=7'
const LEADER = 'r=midnight.leader&n=5&s=7'
const CRASHED_LEADER = `${LEADER}&a=off.4.4500`
const EQUIVOCATION = `${LOTTERY}&a=lie.two.1.3000`
const TWO_FINAL_BLOCKS = 'r=midnight.lowestHash&n=4&s=6&a=lie.two.2.4500_lie.two.3.4500_split.0.4500'
const MINERS = 'r=midnight.lowestHash&n=5&s=14c9'
const PARTITIONED_MINERS = `${MINERS}&a=split.0-1.5000.19000`
const EXAMPLE_PROOF = '#/proof/example'

/** A link that names no version runs the rules of an old release. */
const queryOf = (run: string, at: number): string => `${run}&v=${LAB_RULES_VERSION}&t=${at}`
const moment = (run: string, at: number): string => `#/lab?${queryOf(run, at)}`
const chainMoment = (run: string, at: number): string => `#/lab/longest-chain?${queryOf(run, at)}`
const flawedRule = (id: string): string => `#/lab/rule/${id}`

export const TERM_RUNS: Readonly<Record<TermId, string>> = {
  consensus: moment(LOTTERY, 4282),
  'state-machine-replication': moment(`${LOTTERY}&a=forget.3.1000.9000`, 9182),
  'double-spend': '#/lab/double-spend?q=30&z=2&s=1&n=5',
  block: moment(LOTTERY, 4005),
  hash: flawedRule('lowest-block-hash'),
  signature: moment('r=midnight.lowestHash&n=4&s=7&a=off.3.0_change.vote.2.1.0.0', 4326),
  proposer: moment(LEADER, 4005),
  validator: moment(LOTTERY, 4135),
  quorum: moment(LOTTERY, 4158),
  validity: flawedRule('personality-approves-invalid'),
  finality: moment(LOTTERY, 4272),

  safety: moment(TWO_FINAL_BLOCKS, 7209),
  partition: moment(`${LOTTERY}&a=split.0-1.4500`, 7500),
  'cap-theorem': `#/lab/longest-chain/both?${queryOf(PARTITIONED_MINERS, 13_600)}`,
  'byzantine-fault': moment(EQUIVOCATION, 4005),
  bft: moment(EQUIVOCATION, 4400),
  'quorum-intersection': moment('r=midnight.lowestHash&n=4&s=2&a=lie.two.3.4500_split.0.4500', 6271),
  notarisation: moment(LOTTERY, 4215),
  certificate: moment(LOTTERY, 4158),
  locking: flawedRule('revote-without-lock'),
  equivocation: moment(EQUIVOCATION, 4200),
  slashing: moment(EQUIVOCATION, 8005),
  'accountable-safety': moment(TWO_FINAL_BLOCKS, 7209),

  liveness: moment(`${LOTTERY}&a=off.3.4500_off.1.4500.9000`, 9448),
  'crash-fault': moment(`${LOTTERY}&a=off.3.4500`, 6310),
  'fault-threshold': moment('r=midnight.lowestHash&n=4&s=7&a=lie.quiet.2.4500_lie.quiet.3.4500', 7000),
  timeout: moment(CRASHED_LEADER, 7205),
  'view-change': moment(CRASHED_LEADER, 7513),
  'message-complexity': moment('r=midnight.leader&n=10&s=7', 4130),
  synchrony: moment(`${LEADER}&a=slow.400.4.4500`, 6685),
  asynchrony: moment(`${LEADER}&a=slow.3000.4.4500`, 7513),
  'partial-synchrony': moment(`${LOTTERY}&a=slow.3000.0.4500.12000_slow.3000.1.4500.12000`, 12_417),
  flp: moment(`${LOTTERY}&a=slow.6000.1.4500`, 9000),
  censorship: flawedRule('veto-for-ever'),

  'leader-election': moment(LEADER, 6005),
  ticket: moment(LOTTERY, 4215),
  'random-beacon': flawedRule('lowest-block-hash'),
  vrf: flawedRule('challenge-is-block-hash'),
  fairness: moment(`${LOTTERY}&a=slow.1500.3.0`, 3430),
  'sybil-attack': chainMoment('r=midnight.lowestHash&n=20&s=7', 40_000),
  'proof-of-stake': chainMoment(`${MINERS}&h=60-10-10-10-10`, 120_000),
  grinding: flawedRule('lowest-block-hash'),
  'proof-of-work': chainMoment(MINERS, 10_000),
  'proof-of-space': flawedRule('plot-not-bound'),
  commitment: flawedRule('plot-not-bound'),

  'longest-chain': chainMoment(MINERS, 10_000),
  'hash-power': chainMoment(`${MINERS}&h=60-10-10-10-10`, 120_000),
  fork: chainMoment(MINERS, 11_000),
  'fork-choice': chainMoment(MINERS, 13_600),
  'stale-block': chainMoment(MINERS, 13_600),
  reorganisation: chainMoment(PARTITIONED_MINERS, 19_300),
  'confirmation-depth': chainMoment(MINERS, 10_000),
  'probabilistic-finality': '#/lab/double-spend?q=10&z=6&s=1&n=1',
  'majority-attack': '#/lab/double-spend?q=60&z=6&s=1&n=1',
  'selfish-mining': '#/lab/selfish-mining?q=40&g=0&s=1&n=1',

  'merkle-proof': EXAMPLE_PROOF,
  'light-client': EXAMPLE_PROOF,
  'weak-subjectivity': EXAMPLE_PROOF,
  reconfiguration: flawedRule('forced-restart'),
  checkpoint: flawedRule('forced-restart')
}
