/** The codes with which the library's calls fail. docs/reference/failures.md gives the cause and the remedy of each. */

/** A node could not start. */
type StartCode =
  | 'bad-address'
  | 'server-unreachable'
  | 'not-a-server'
  | 'no-such-room'
  | 'room-unavailable'
  | 'password-needed'
  | 'newer-room'
  | 'other-room'
  | 'checkpoint-damaged'
  | 'checkpoint-other-chain'
  | 'checkpoint-contradicts'
  | 'checkpoint-unproved'
  | 'checkpoint-dead-end'
  | 'bad-data'
  | 'bad-key'
  | 'wasm-blocked'
  | 'wasm-disabled'
  | 'no-browser'
  | 'worker-blocked'

/** A transaction or an action was not sent, or the wait for it ended. */
type SendCode = 'dropped' | 'timeout' | 'aborted' | 'interrupted' | 'busy' | 'mempool-sender-full' | 'nonce-unknown'

/** A lookup or a stream got no verified answer. */
type ReadCode =
  | 'not-current'
  | 'no-peer'
  | 'unknown-agent'
  | 'unknown-transaction'
  | 'bad-reply'
  | 'too-slow'
  | 'history-unavailable'
  | 'bad-signature'

/** An application refused an action, or cannot run. */
type AppCode =
  | 'refused'
  | 'bad-app'
  | 'bad-channel'
  | 'channel-pruned'
  | 'channel-expired'
  | 'no-channels'
  | 'signatures-unavailable'
  | 'not-in-room'
  | 'read-only'

/** The node cannot continue. */
type FatalCode = 'stopped' | 'worker-failed' | 'crashed' | 'room-replaced' | 'diverged' | 'fork'

/** The call itself was wrong. */
type MistakeCode = 'bad-option' | 'bad-argument' | 'bad-name' | 'bad-network' | 'bad-agent-key' | 'needs-node' | 'light'

/** A testnet could not start, or its nodes disagree. */
type TestnetCode =
  | 'data-mismatch'
  | 'cannot-listen'
  | 'cannot-attach'
  | 'nonce-used'
  | 'not-authority'
  | 'disagreement'
  | 'app-disagreement'
  | 'fake-timers'
  | 'dom-environment'
  | 'unsupported-runtime'

/** The codes that the reference explains. */
export type KnownFailureCode = StartCode | SendCode | ReadCode | AppCode | FatalCode | MistakeCode | TestnetCode

/**
 * An editor suggests the known codes, but the union stays open: the node also passes on the chain's reasons, such as
 * `insufficient-balance`, and a later release may add codes. A plain `string` would swallow the suggestions.
 */
export type FailureCode = KnownFailureCode | (string & {})
