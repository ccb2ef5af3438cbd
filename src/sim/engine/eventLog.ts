/**
 * Summarises the history of a run as a hash, and optionally exports it as log lines. The hash
 * covers the content and time of every input to every node, so equal hashes mean equal histories,
 * in Node.js and in browsers alike. Exporting does not affect the run.
 */
import { toHex } from '#core/encoding/bytes'
import type { Input } from '#node/base/messages'

/**
 * One line of an exported log. `t` is the virtual time in milliseconds since the start, `n` is the
 * node, and `k` is the kind of input, event or fault. docs/reference/formats.md describes the other
 * fields.
 */
export type LogLine = { t: number; n: number; k: string } & Record<string, string | number | boolean | null>

/**
 * Returns the fields that describe an input in a log line, apart from its kind.
 * @param word for a gossip message, the first 32 bits of its id
 */
export function idsOf(input: Input, word: number): Record<string, string | number> {
  switch (input.type) {
    case 'gossip': {
      const { kind, value } = input.message
      const height = kind === 'announce' ? value.header.height : kind === 'transaction' ? null : value.height
      return {
        from: Number(input.from),
        id: (word >>> 0).toString(16).padStart(8, '0'),
        message: kind,
        ...(height === null ? {} : { h: height }),
        ...(kind === 'vote' ? { vote: value.kind, hash: toHex(value.hash).slice(0, 16) } : {})
      }
    }
    case 'feed':
      return { from: Number(input.from), message: input.message.kind }
    case 'request':
      return { from: Number(input.from), id: input.id, message: input.message.kind }
    case 'reply':
      return {
        from: Number(input.from),
        id: input.id,
        message: input.result.ok ? input.result.value.kind : input.result.code
      }
    case 'stored':
      return {
        row: input.row.kind,
        h: input.row.height,
        hash: input.row.hash.slice(0, 16),
        outcome: input.outcome === null ? 'failed' : input.outcome.ok ? 'ok' : input.outcome.code
      }
    case 'configure':
    case 'holdBack':
    case 'announceAll':
    case 'stepAside':
    case 'holdRecovery':
    case 'finalBlock':
    case 'adopt':
    case 'reserveNonce':
    case 'scriptSpent':
    case 'proved':
      return {}
    case 'decide':
      return { h: input.height }
    case 'links':
      return { peers: input.peers.length }
    case 'submit':
      return { intent: input.intent.kind }
    case 'chunks':
      return { chunks: input.chunks.length, last: input.last ? 1 : 0 }
    case 'chunksKept':
      return { chunks: input.roots.length }
    case 'tick':
      return {}
  }
}

/** Accumulates the hash of a run, input by input, and holds the sink for exported lines. */
export class EventLog {
  readonly sink: ((line: LogLine) => void) | null
  #low = 0x811c9dc5
  #high = 0xcbf29ce4

  /** @param sink receives the log lines; pass null to avoid the cost of building them */
  constructor(sink: ((line: LogLine) => void) | null) {
    this.sink = sink
  }

  /**
   * Adds one input to the hash. All arguments are integers, of which only the lower 32 bits are
   * used.
   */
  add(time: number, node: number, kind: number, word: number): void {
    this.#mix(time)
    this.#mix((node << 4) | kind)
    this.#mix(word)
  }

  #mix(number: number): void {
    this.#low = Math.imul(this.#low ^ (number | 0), 0x0100_0193)
    this.#high = (Math.imul(this.#high ^ this.#low, 0x0100_01b3) + 1) | 0
  }

  /** The current hash as 16 hex digits. */
  get hash(): string {
    return (this.#high >>> 0).toString(16).padStart(8, '0') + (this.#low >>> 0).toString(16).padStart(8, '0')
  }
}
