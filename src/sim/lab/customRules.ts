/**
 * Applies a user's script to a lab run. The script can rank proposers (`rank`), delay votes
 * (`taste`) and tamper with messages (`lie`). Each call runs in a fresh realm and sees only its
 * arguments, so a run is deterministic on every device. If a call fails, the default behaviour
 * applies.
 */
import type { CustomRulesError, CustomRules } from '#shared/lab/lab'
import { cachedHex, toHex } from '#core/encoding/bytes'
import type { Family, RankedProposer } from '#core/families/family'
import { fail, ok } from '#core/result'
import type { Result } from '#core/result'
import type { ChainConfig, Genesis, Header } from '#core/schema'
import { blockHash } from '#core/crypto/signing'
import type { WorldState } from '#core/state/worldState'
import type { ScriptRun, ScriptView } from '#agent/script/view'
import { rankByTicket, plainFamily, rankSeedOf } from '../flawedRules/plainFamily.ts'
import type { SharedMessage } from '../engine/messagePool.ts'
import { describeMessage } from './labInterceptor.ts'
import type { Tampering } from './labInterceptor.ts'

/** Runs one call of a script synchronously. */
export interface RulesSandbox {
  run(source: string, view: ScriptView): { result: ScriptRun['result'] }
}

/** The functions that a script may define. Each is called once per affected node. */
const FUNCTIONS = ['rank', 'taste', 'lie'] as const
type FunctionName = (typeof FUNCTIONS)[number]

/**
 * Appended after the script, so that the script's line numbers do not change. One sandbox call
 * evaluates a function for all nodes.
 */
const DISPATCH = `
;function decide({ call, args }) {
  const own = { rank: typeof rank === 'function' ? rank : null, taste: typeof taste === 'function' ? taste : null, lie: typeof lie === 'function' ? lie : null }
  return call === 'names' ? Object.keys(own).filter(name => own[name] !== null) : args.map(each => own[call](...each))
}`

/** The longest time, in slots, by which a validator may delay its vote (R8). */
const MAX_TASTE_SLOTS = 7
/** The longest delay that a script can add to a message. Longer delays are capped. */
const MAX_DELAY_MS = 60_000
/**
 * The exclusive upper bound of `luck`, the random number that a script receives for each node. It
 * is small so that the values are easy to read.
 */
const RANDOM_RANGE = 1000

interface ScriptNode {
  number: number
  name: string
}

const UNTAMPERED: Tampering = { isLost: false, lateMs: 0, isDouble: false, isChanged: false }

const lineOf = (line: number | null, source: string): number | null =>
  line !== null && line <= source.split('\n').length ? line : null

export class CustomRulesRunner {
  readonly sandbox: RulesSandbox
  readonly script: CustomRules
  readonly functionNames: readonly FunctionName[]
  /** The first script error of the run, and when it occurred. */
  firstError: CustomRulesError | null = null
  /** Returns the virtual time since the start of the run, in ms. */
  now: () => number = () => 0
  #nodes: readonly ScriptNode[] = []
  readonly #numbers = new Map<string, number>()
  readonly #orders = new Map<string, readonly number[] | null>()
  readonly #tastes = new Map<string, readonly number[]>()
  readonly #tamperings = new WeakMap<SharedMessage, readonly Tampering[]>()
  readonly #proposers = new Map<string, number>()
  /**
   * The nodes from which the script has dropped at least one message. These nodes also ignore their
   * peers' requests for missed votes.
   */
  readonly #withholders = new Set<number>()

  private constructor(sandbox: RulesSandbox, script: CustomRules, functionNames: readonly FunctionName[]) {
    this.sandbox = sandbox
    this.script = script
    this.functionNames = functionNames
  }

  /**
   * @returns the rules, or a `bad-script` failure whose detail is a message for the user, with the
   *   line number if known
   */
  static open(sandbox: RulesSandbox, script: CustomRules): Result<CustomRulesRunner> {
    const request = viewOf('', { call: 'names', args: [] })
    // Run the script alone first. Otherwise an unclosed bracket would be reported inside the
    // dispatch code.
    const alone = sandbox.run(script.text, request).result
    const result = alone.ok || alone.code === 'no-decide' ? sandbox.run(script.text + DISPATCH, request).result : alone
    if (!result.ok) {
      const line = lineOf(result.line, script.text)
      return fail('bad-script', line === null ? result.message : `Line ${line}: ${result.message}`)
    }
    const functionNames = JSON.parse(result.json) as FunctionName[]
    if (functionNames.length === 0)
      return fail('bad-script', 'The script must define at least one of the functions rank, taste and lie.')
    return ok(new CustomRulesRunner(sandbox, script, functionNames))
  }

  /**
   * Whether the script defines the function and the run uses it. `rank` and `taste` apply only if
   * the script is selected as the run's rules.
   */
  has(name: FunctionName): boolean {
    return this.functionNames.includes(name) && (name === 'lie' || this.script.isRule)
  }

  /** Registers the nodes of the run once their keys are known. */
  setNodes(nodes: readonly { publicKey: Uint8Array; name: string }[]): void {
    this.#nodes = nodes.map(({ name }, number) => ({ number, name }))
    nodes.forEach(({ publicKey }, number) => this.#numbers.set(toHex(publicKey), number))
  }

  /** @returns one result per argument list, or null if the script failed */
  #callScript(call: FunctionName, randomSeed: string, args: readonly (readonly unknown[])[]): unknown[] | null {
    const { result } = this.sandbox.run(this.script.text + DISPATCH, viewOf(randomSeed, { call, args }))
    if (result.ok) return JSON.parse(result.json) as unknown[]
    this.#recordError(result.message, lineOf(result.line, this.script.text))
    return null
  }

  #recordError(text: string, line: number | null = null): void {
    this.firstError ??= { at: this.now(), line, text }
  }

  #expectNumber(call: FunctionName, value: unknown, fallback: number): number {
    if (typeof value === 'number' && Number.isFinite(value)) return value
    this.#recordError(
      `${call} must return a number, but returned ${value === null ? 'nothing' : JSON.stringify(value)}.`
    )
    return fallback
  }

  // ------------------------------------------------------------------------------------------ rank

  /**
   * Creates a family in which all nodes propose simultaneously and the script ranks their blocks.
   */
  family(config: ChainConfig, genesis: Genesis): Family {
    return {
      ...plainFamily(config, genesis, parent => this.#ranking(parent)),
      proposalTime: (_parent, _turn, _self, clock) => clock.start
    }
  }

  #ranking(parent: WorldState): RankedProposer[] {
    const byTicket = rankByTicket(rankSeedOf(parent), parent.agents())
    const height = parent.height + 1
    const args = byTicket.map(({ publicKey, ticket }) => {
      const made = parent.agent(publicKey)!.blocksMade
      return [
        {
          ...this.#nodes[this.#numbers.get(cachedHex(publicKey))!]!,
          made,
          luck: ((ticket[0]! << 8) | ticket[1]!) % RANDOM_RANGE
        },
        height
      ]
    })
    // Every node makes the same call, so cache the result.
    const key = JSON.stringify(args)
    let order = this.#orders.get(key)
    if (order === undefined)
      this.#orders.set(
        key,
        (order = this.#callScript('rank', key, args)?.map(value => this.#expectNumber('rank', value, 0)) ?? null)
      )
    if (order === null) return byTicket
    const scores = order
    return byTicket
      .map((ranked, i) => ({ ranked, place: scores[i]!, i }))
      .sort((a, b) => a.place - b.place || a.i - b.i)
      .map(({ ranked }) => ranked)
  }

  // ----------------------------------------------------------------------------------------- taste

  /** Returns the number of slots by which a node delays its vote for a block. */
  taste(voter: number, header: Header): number {
    const key = `${header.height}/${cachedHex(header.proposer)}`
    let tastes = this.#tastes.get(key)
    if (tastes === undefined) {
      const proposer = this.#nodes[this.#numbers.get(cachedHex(header.proposer)) ?? 0]!
      // The scripts in stored lab links may call the proposer `maker`.
      const block = { height: header.height, rank: header.rank, proposer, maker: proposer }
      const answers = this.#callScript(
        'taste',
        key,
        this.#nodes.map(node => [node, block])
      )
      tastes = this.#nodes.map((_, i) =>
        answers === null
          ? 0
          : Math.max(0, Math.min(MAX_TASTE_SLOTS, Math.floor(this.#expectNumber('taste', answers[i], 0))))
      )
      this.#tastes.set(key, tastes)
    }
    return tastes[voter]!
  }

  // ------------------------------------------------------------------------------------------- lie

  tamper(from: number, to: number, message: SharedMessage, networkId: Uint8Array): Tampering {
    let tamperings = this.#tamperings.get(message)
    if (tamperings === undefined)
      this.#tamperings.set(message, (tamperings = this.#tamperingsOf(from, message, networkId)))
    if (tamperings[to]!.isLost) this.#withholders.add(from)
    return tamperings[to]!
  }

  hasWithheld(node: number): boolean {
    return this.#withholders.has(node)
  }

  #tamperingsOf(from: number, message: SharedMessage, networkId: Uint8Array): readonly Tampering[] {
    const description = describeMessage(message)
    const { decoded } = message.reading
    if (description === null || !decoded.ok) return this.#nodes.map(() => UNTAMPERED)
    if (decoded.value.kind === 'announce')
      this.#proposers.set(toHex(blockHash(networkId, decoded.value.value.header)), from)
    const index = description.kind === 'block' ? from : this.#proposers.get(toHex(description.hash!))
    const proposer = index === undefined ? null : this.#nodes[index]!
    const what = { kind: description.kind, height: description.height, proposer, maker: proposer }
    const answers = this.#callScript(
      'lie',
      `${description.kind}/${description.height}/${from}`,
      this.#nodes.map(node => [this.#nodes[from]!, node, what])
    )
    return this.#nodes.map((_, to) => this.#parseTampering(answers?.[to] ?? null))
  }

  #parseTampering(answer: unknown): Tampering {
    if (answer === null || answer === true) return UNTAMPERED
    if (answer === false) return { ...UNTAMPERED, isLost: true }
    if (answer === 'twice') return { ...UNTAMPERED, isDouble: true }
    if (answer === 'change') return { ...UNTAMPERED, isChanged: true }
    if (typeof answer === 'number' && answer >= 0)
      return { ...UNTAMPERED, lateMs: Math.min(MAX_DELAY_MS, Math.floor(answer)) }
    this.#recordError(
      `lie must return false, “twice”, “change” or a delay in milliseconds, but returned ${JSON.stringify(answer)}.`
    )
    return UNTAMPERED
  }
}

/**
 * Builds the input of one sandbox call. The sandbox seeds its random numbers from the input's head
 * hash, so each call passes its own seed in that field.
 */
const viewOf = (randomSeed: string, request: { call: FunctionName | 'names'; args: unknown }): ScriptView =>
  ({ head: { hash: randomSeed }, ...request }) as unknown as ScriptView
