/**
 * Applies a user's script to a lab run. The script can rank proposers (`rank`), delay votes
 * (`taste`) and tamper with messages (`lie`). Each call runs in a fresh realm and sees only its
 * arguments, so a run is deterministic on every device. If a call fails, the default behaviour
 * applies.
 */
import type { OwnTrouble, OwnWords } from '../../bridge/lab'
import { hexOf, toHex } from '../../core/bytes'
import type { Family, RankedProposer } from '../../core/families/family'
import { fail, ok } from '../../core/result'
import type { Result } from '../../core/result'
import type { ChainConfig, Genesis, Header } from '../../core/schema'
import { blockHash } from '../../core/signing'
import type { WorldState } from '../../core/state/worldState'
import type { ScriptRun, ScriptView } from '../../agent/script/view'
import { byTicketOf, plainFamily, rankSeedOf } from '../asWritten/labFamily'
import type { SharedMessage } from '../sharedMessages'
import { aboutOf } from './hands'
import type { Lied } from './hands'

/** Runs one call of a script synchronously. */
export interface OwnSandbox {
  run(source: string, view: ScriptView): { result: ScriptRun['result'] }
}

/** The functions that a script may define. Each is called once per affected node. */
const FUNCTIONS = ['rank', 'taste', 'lie'] as const
type Name = (typeof FUNCTIONS)[number]

/**
 * Appended after the script, so that the script's line numbers do not change. One sandbox call
 * evaluates a function for all nodes.
 */
const DISPATCH = `
;function decide({ call, args }) {
  const own = { rank: typeof rank === 'function' ? rank : null, taste: typeof taste === 'function' ? taste : null, lie: typeof lie === 'function' ? lie : null }
  return call === 'names' ? Object.keys(own).filter(name => own[name] !== null) : args.map(each => own[call](...each))
}`

/** The longest vote delay that R8 allows. */
const MOST_SLOTS = 7
/** The longest delay that a script can add to a message. Longer delays are capped. */
const LATEST_MS = 60_000
/** The `luck` value passed to a script is below this, so that it is easy to read. */
const LUCK = 1000

interface Person {
  number: number
  name: string
}

const HONEST: Lied = { isLost: false, lateMs: 0, isDouble: false, isChanged: false }

const lineOf = (line: number | null, source: string): number | null => (line !== null && line <= source.split('\n').length ? line : null)

export class OwnRules {
  /** The first script error of the run, and when it occurred. */
  trouble: OwnTrouble | null = null
  /** Returns the virtual time since the start of the run, in ms. */
  now: () => number = () => 0
  #people: readonly Person[] = []
  readonly #numbers = new Map<string, number>()
  readonly #orders = new Map<string, readonly number[] | null>()
  readonly #tastes = new Map<string, readonly number[]>()
  readonly #lies = new WeakMap<SharedMessage, readonly Lied[]>()
  readonly #makers = new Map<string, number>()
  /** Nodes that have dropped a message. They also ignore requests for missed votes. */
  readonly #secretive = new Set<number>()

  private constructor(
    readonly sandbox: OwnSandbox,
    readonly words: OwnWords,
    readonly names: readonly Name[]
  ) {}

  /**
   * @returns the rules, or a `bad-script` failure whose detail is a message for the user, with the
   *   line number if known
   */
  static open(sandbox: OwnSandbox, words: OwnWords): Result<OwnRules> {
    const question = viewOf('', { call: 'names', args: [] })
    // Run the script alone first. Otherwise an unclosed bracket would be reported inside the
    // dispatch code.
    const alone = sandbox.run(words.text, question).result
    const result = alone.ok || alone.code === 'no-decide' ? sandbox.run(words.text + DISPATCH, question).result : alone
    if (!result.ok) {
      const line = lineOf(result.line, words.text)
      return fail('bad-script', line === null ? result.message : `Line ${line}: ${result.message}`)
    }
    const names = JSON.parse(result.json) as Name[]
    if (names.length === 0) return fail('bad-script', 'The script must define at least one of the functions rank, taste and lie.')
    return ok(new OwnRules(sandbox, words, names))
  }

  /**
   * Whether the script defines the function and the run uses it. `rank` and `taste` apply only if
   * the script is selected as the run's rules.
   */
  has(name: Name): boolean {
    return this.names.includes(name) && (name === 'lie' || this.words.isRule)
  }

  /** Registers the nodes of the run once their keys are known. */
  seat(people: readonly { publicKey: Uint8Array; name: string }[]): void {
    this.#people = people.map(({ name }, number) => ({ number, name }))
    people.forEach(({ publicKey }, number) => this.#numbers.set(toHex(publicKey), number))
  }

  /** @returns one result per argument list, or null if the script failed */
  #ask(call: Name, luck: string, args: readonly (readonly unknown[])[]): unknown[] | null {
    const { result } = this.sandbox.run(this.words.text + DISPATCH, viewOf(luck, { call, args }))
    if (result.ok) return JSON.parse(result.json) as unknown[]
    this.#fail(result.message, lineOf(result.line, this.words.text))
    return null
  }

  #fail(text: string, line: number | null = null): void {
    this.trouble ??= { at: this.now(), line, text }
  }

  #number(call: Name, value: unknown, otherwise: number): number {
    if (typeof value === 'number' && Number.isFinite(value)) return value
    this.#fail(`${call} must return a number, but returned ${value === null ? 'nothing' : JSON.stringify(value)}.`)
    return otherwise
  }

  // ------------------------------------------------------------------------------------------ rank

  /**
   * Creates a family in which all nodes propose simultaneously and the script ranks their blocks.
   */
  family(config: ChainConfig, genesis: Genesis): Family {
    return { ...plainFamily(config, genesis, parent => this.#ranking(parent)), proposalTime: (_parent, _turn, _self, clock) => clock.start }
  }

  #ranking(parent: WorldState): RankedProposer[] {
    const byTicket = byTicketOf(rankSeedOf(parent), parent.agents())
    const height = parent.height + 1
    const args = byTicket.map(({ publicKey, ticket }) => {
      const made = parent.agent(publicKey)!.blocksMade
      return [{ ...this.#people[this.#numbers.get(hexOf(publicKey))!]!, made, luck: ((ticket[0]! << 8) | ticket[1]!) % LUCK }, height]
    })
    // Every node makes the same call, so cache the result.
    const key = JSON.stringify(args)
    let order = this.#orders.get(key)
    if (order === undefined) this.#orders.set(key, (order = this.#ask('rank', key, args)?.map(value => this.#number('rank', value, 0)) ?? null))
    if (order === null) return byTicket
    const places = order
    return byTicket
      .map((ranked, i) => ({ ranked, place: places[i]!, i }))
      .sort((a, b) => a.place - b.place || a.i - b.i)
      .map(({ ranked }) => ranked)
  }

  // ----------------------------------------------------------------------------------------- taste

  /** Returns the number of slots by which a node delays its vote for a block. */
  taste(judge: number, header: Header): number {
    const key = `${header.height}/${hexOf(header.proposer)}`
    let tastes = this.#tastes.get(key)
    if (tastes === undefined) {
      const block = { height: header.height, rank: header.rank, maker: this.#people[this.#numbers.get(hexOf(header.proposer)) ?? 0]! }
      const answers = this.#ask(
        'taste',
        key,
        this.#people.map(person => [person, block])
      )
      tastes = this.#people.map((_, i) => (answers === null ? 0 : Math.max(0, Math.min(MOST_SLOTS, Math.floor(this.#number('taste', answers[i], 0))))))
      this.#tastes.set(key, tastes)
    }
    return tastes[judge]!
  }

  // ------------------------------------------------------------------------------------------- lie

  lie(from: number, to: number, message: SharedMessage, networkId: Uint8Array): Lied {
    let lies = this.#lies.get(message)
    if (lies === undefined) this.#lies.set(message, (lies = this.#liesOf(from, message, networkId)))
    if (lies[to]!.isLost) this.#secretive.add(from)
    return lies[to]!
  }

  keepsSecrets(node: number): boolean {
    return this.#secretive.has(node)
  }

  #liesOf(from: number, message: SharedMessage, networkId: Uint8Array): readonly Lied[] {
    const about = aboutOf(message)
    const { decoded } = message.reading
    if (about === null || !decoded.ok) return this.#people.map(() => HONEST)
    if (decoded.value.kind === 'announce') this.#makers.set(toHex(blockHash(networkId, decoded.value.value.header)), from)
    const maker = about.kind === 'block' ? from : this.#makers.get(toHex(about.hash!))
    const what = { kind: about.kind, height: about.height, maker: maker === undefined ? null : this.#people[maker]! }
    const answers = this.#ask(
      'lie',
      `${about.kind}/${about.height}/${from}`,
      this.#people.map(person => [this.#people[from]!, person, what])
    )
    return this.#people.map((_, to) => this.#lied(answers?.[to] ?? null))
  }

  #lied(answer: unknown): Lied {
    if (answer === null || answer === true) return HONEST
    if (answer === false) return { ...HONEST, isLost: true }
    if (answer === 'twice') return { ...HONEST, isDouble: true }
    if (answer === 'change') return { ...HONEST, isChanged: true }
    if (typeof answer === 'number' && answer >= 0) return { ...HONEST, lateMs: Math.min(LATEST_MS, Math.floor(answer)) }
    this.#fail(`lie must return false, “twice”, “change” or a delay in milliseconds, but returned ${JSON.stringify(answer)}.`)
    return HONEST
  }
}

/**
 * The sandbox seeds its random numbers from the head hash, so each call passes its own seed in that
 * field.
 */
const viewOf = (luck: string, question: { call: Name | 'names'; args: unknown }): ScriptView => ({ head: { hash: luck }, ...question }) as unknown as ScriptView
