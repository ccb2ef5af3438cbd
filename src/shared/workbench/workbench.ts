/**
 * The data of the protocol workbench, which the engine, the page, the command and the library share.
 * All times are virtual milliseconds from the start of a run.
 *
 * A run has one *instance* of the protocol per node, whose index is the node's id. Each Byzantine
 * node has a second instance, its twin, and these follow in the order of `Scenario.twins`. A store
 * has no twins, and its clients follow the nodes instead.
 */

export type FaultModel = 'crash' | 'byzantine'

/** One decision, a decision in each slot, or a key-value store that answers clients. */
export const GOALS = ['value', 'log', 'store'] as const

/** What a protocol file declares about itself. */
export interface ProtocolSettings {
  model: FaultModel
  nodes: number
  goal: (typeof GOALS)[number]
}

/** The number of faulty nodes that a protocol must tolerate. */
export const faultsAllowed = ({ model, nodes }: ProtocolSettings): number =>
  Math.floor((nodes - 1) / (model === 'crash' ? 2 : 3))

/** The number of clients. Three are enough for one to read what two others race to write. */
export const clientsOf = ({ goal }: ProtocolSettings): number => (goal === 'store' ? 3 : 0)

/**
 * What the search may do.
 * - `delay`: hold messages until later, across a partition or by type.
 * - `loss`: drop them instead.
 * - `crash`: stop up to `f` nodes permanently.
 * - `restart`: stop any node and start it again with only its disk.
 * - `twins`: run up to `f` nodes as two instances each, which may also omit messages.
 * - `alter`: change a field in messages from those nodes, or a condition in their code.
 * - `duplicate`: deliver a message twice.
 * - `drift`: make a node's clock run fast or slow.
 */
export const ATTACKS = ['delay', 'loss', 'crash', 'restart', 'twins', 'alter', 'duplicate', 'drift'] as const
export type Attack = (typeof ATTACKS)[number]

/** The attacks that each model allows. The search uses all of them unless it is told otherwise. */
export const MODEL_ATTACKS: Record<FaultModel, readonly Attack[]> = {
  crash: ['delay', 'loss', 'crash', 'restart'],
  byzantine: ['delay', 'crash', 'twins', 'alter']
}
export const BEYOND_MODEL = ATTACKS.filter(attack => !Object.values(MODEL_ATTACKS).flat().includes(attack))

/** The least and the greatest latency of a message on a good network. */
export const LATENCY_MS = { min: 5, max: 45 }

export const WORKBENCH_LIMITS = {
  /** Characters in a protocol file. The longest reference protocol has about a tenth of this. */
  sourceLength: 100_000,
  /** Nodes in a protocol. More would not fit in the diagram. */
  nodes: 10,
  /** Runs in one search. */
  runs: 1_000_000,
  /** Faults in a scenario, far more than the search generates. */
  faults: 1000,
  /** The latest time of a fault, which is later than the longest timer. */
  faultTimeMs: 2_000_000_000,
  /** The time that honest nodes have to decide once the network is stable. */
  terminationMs: 30_000,
  /** Handler calls in one run. A run that needs more is reported as a flood. */
  steps: 100_000,
  /** Messages, timers and decisions from one handler call. */
  actionsPerStep: 1000,
  /** Characters in one message as JSON, enough for a certificate of certificates. */
  messageLength: 100_000
} as const

/** The number of runs in a search, unless the user chooses another. */
export const DEFAULT_RUNS = 2000

/** Applies to the messages that are sent from `at` until just before `until`. */
interface Period {
  at: number
  until: number
}

/** What these instances do from `at`. Byzantine nodes can go on without end, which `until: null` says. */
interface Behaviour {
  at: number
  until: number | null
  from: number[]
}

/** Selects messages by their type (null for any) and by the instances at their ends. */
interface MessageFilter extends Behaviour {
  type: string | null
  to: number[]
}

/** `releaseAt` is the time at which held messages continue on their way, or null if they are lost. */
export type Fault =
  | (Period & { kind: 'partition'; side: number[]; releaseAt: number | null })
  | (MessageFilter & { kind: 'hold'; releaseAt: number | null })
  /** `variant` selects the field and its new value. */
  | (MessageFilter & { kind: 'alter'; variant: number })
  /** Stops a node, with its twin. It restarts at `until`, or never if that is null. */
  | { kind: 'crash'; node: number; at: number; until: number | null }
  /** The messages take the longest time that a good network allows, so this may go on without end. */
  | (MessageFilter & { kind: 'slow' })
  /** A copy of each message arrives `afterMs` after the message itself. */
  | (MessageFilter & { kind: 'duplicate'; afterMs: number })
  /** A node's clock and timers run at `percent` of their speed. The clock keeps the time that it gained or lost. */
  | (Period & { kind: 'drift'; node: number; percent: number })
  /** Byzantine instances run the code with the `index`th condition on `line` forced, as conditions.ts describes. */
  | (Behaviour & { kind: 'mutate'; line: number; index: number })
export type FaultOf<Kind extends Fault['kind']> = Extract<Fault, { kind: Kind }>

/** A wait touches no message, and only keeps the network from counting as stable until its time. */
export const isWait = (fault: Fault): boolean => fault.kind === 'hold' && fault.from.length + fault.to.length === 0

/** Determines a run completely. The network is stable once every fault has ended, or has begun if it has no end. */
export interface Scenario {
  /** Determines message latencies and `node.random()`. */
  seed: number
  /** The ids of the Byzantine nodes. */
  twins: number[]
  faults: Fault[]
  /**
   * Determines values and signatures, so that a protocol cannot predict them. Without it, each node
   * counts its values from 1 and a twin's begin with "x", which is easier to read.
   */
  secret?: number
}

export type ViolationKind = 'agreement' | 'validity' | 'termination' | 'linearizability' | 'invariant'

/** What one client of a store asked for, however often it sent the request. */
export interface Operation {
  /** The client's instance. */
  client: number
  op: 'get' | 'put' | 'append'
  key: string
  /** What a put or an append writes, or what a get returned. Null for a get without a reply. */
  value: string | null
  startStep: number
  /** The step in which the client accepted a reply, or null if it never did. */
  endStep: number | null
}

export interface Violation {
  kind: ViolationKind
  /** One sentence that says what went wrong. */
  summary: string
  /** The steps that show it, such as two conflicting decisions. Empty for termination. */
  steps: number[]
  /** For linearizability, the indices of the operations that no order can explain. The wrong read is the last. */
  operations?: number[]
}

/** Why a protocol could not be loaded, or could not continue. */
export interface ProtocolError {
  /**
   * `invalid` means wrong exports, options or checks, `timeout` that the protocol needed too many
   * steps or too much time, and `unavailable` that the interpreter could not be started.
   */
  code: 'syntax' | 'invalid' | 'exception' | 'endless-loop' | 'out-of-memory' | 'flood' | 'timeout' | 'unavailable'
  /** The cause and, where one is known, the remedy. */
  message: string
  line: number | null
  /** The step that failed, or null if no run had started. */
  step: number | null
}

/** An error in an assignment's own checks begins with these words, and is not the student's fault. */
export const CHECKS_FAILED = 'The assignment’s checks failed'

export interface TracedMessage {
  /** Instances. A message to a Byzantine node appears once for each of its two instances. */
  from: number
  to: number
  type: string
  /** The message as JSON, as the receiver gets it. */
  text: string
  /** The message as it was sent, if a fault altered it. */
  original: string | null
  sentAt: number
  /** Null if it is lost. It may lie after the end of the run. */
  arrivesAt: number | null
  sentInStep: number
  /** Null if it was lost, found its receiver stopped, or was still on its way when the run ended. */
  receivedInStep: number | null
  /** The index of the fault that held, dropped or altered it, or made it as a copy. */
  fault: number | null
}

/** One handler call, or a crash. */
export interface Step {
  at: number
  instance: number
  event:
    | { kind: 'start' | 'restart' | 'crash' }
    | { kind: 'receive'; message: number }
    | { kind: 'timeout'; name: string }
  decisions: { slot: number; value: string | null }[]
  /** The timers that the handler set, or cleared (`ms` is null). */
  timers: { name: string; ms: number | null }[]
  /** The lines that it wrote with `console.log`. */
  output: string[]
  /**
   * The fields of `node.state` and `node.disk` that changed, under names such as `disk.term`, and
   * likewise top-level variables (`file.seen`) and properties added to the node (`node.seen`). Each
   * value is one line in JavaScript notation, or null if the field is gone.
   */
  changes: Record<string, string | null>
  /** Whether a chain of messages and local steps leads from this step to the violation or error. */
  isCause: boolean
}

/** The complete record of one run. */
export interface RunTrace {
  settings: ProtocolSettings
  scenario: Scenario
  /** The id and the display name of each instance, such as "node 2", "node 2′" or "client 3". */
  instances: { id: number; name: string; isByzantine: boolean; isClient: boolean }[]
  /** One sentence for each fault of the scenario. */
  faultDescriptions: string[]
  stableAt: number
  endedAt: number
  steps: Step[]
  messages: TracedMessage[]
  /** The operations of a store's clients, in the order of their starts. */
  operations: Operation[]
  /** True if the run was too long to record, so that `steps` and `messages` hold only its beginning. */
  isTruncated: boolean
  violation: Violation | null
  error: ProtocolError | null
}

export interface CheckOptions {
  /** The most runs to make. The default is 2,000. */
  runs?: number
  /** The same seed gives the same search. The default is 1. */
  seed?: number
  /** The default is every attack that the protocol's model allows. */
  attacks?: readonly Attack[]
  /** Refuses a protocol that declares other settings. */
  require?: Partial<ProtocolSettings>
  /** A scenario to run before the search, such as an earlier counterexample. */
  replay?: Scenario
  /** The counterexamples of the protocol's earlier versions. The search starts only if it passes them all. */
  counterexamples?: readonly Scenario[]
  /** The module with an assignment's own checks, which src/workbench/checks.ts describes. */
  checks?: string
  /** The steps that the search may spend on the protocol. Long handlers and long messages count as several. */
  stepLimit?: number
}

export interface CheckResult {
  /** Null if no run violated a property. `error` then says whether the protocol ran at all. */
  violation: ViolationKind | null
  error: ProtocolError | null
  /** One sentence: what went wrong, or "No violation in N runs." */
  summary: string
  /** The number of runs up to and including the first that failed. */
  runs: number
  seed: number
  /** The faults of the shrunk counterexample, each with a sentence that describes it. */
  faults: (Fault & { description: string })[]
  /** The shrunk counterexample, or null if no run failed. */
  scenario: Scenario | null
  /** What became of `options.replay`: null if there was none, or if it does not fit the protocol. */
  replayed: 'failed' | 'passed' | null
  /** Null if the file could not be loaded. */
  settings: ProtocolSettings | null
  attacks: Attack[]
  /** Reasons to read a protocol that passed, each a sentence. They name what the search cannot attack. */
  suspicions?: string[]
}

export type CheckProgress =
  | { phase: 'search'; runs: number; of: number }
  | { phase: 'shrink'; runs: number; faults: number }

/** `error` is for a file that cannot be loaded. An error during the run is part of the trace. */
export type TraceResult = { trace: RunTrace; error: null } | { trace: null; error: ProtocolError }

/** A one-line change that breaks a reference protocol. */
export interface PlantedBug {
  id: string
  /** Text that occurs exactly once in the protocol's file, within one line. */
  find: string
  replace: string
  violation: ViolationKind
  /** The seed with which the page starts its search, if the default gives a counterexample that is hard to read. */
  seed?: number
}

export type WorkbenchJob =
  | { type: 'check'; source: string; options: CheckOptions }
  | { type: 'trace'; source: string; scenario: Scenario; checks?: string }

/** A message from the workbench's worker. After `failed`, the worker is unusable. */
export type WorkbenchNote =
  /** Sent during a long run, so that only a handler that hangs counts as silence. */
  | { type: 'heartbeat' }
  | { type: 'progress'; progress: CheckProgress }
  | { type: 'done'; result: CheckResult | TraceResult }
  | { type: 'failed'; error: ProtocolError }
