/** What the testnet benchmark needs from each development chain that it measures. */

/** The number of concurrent clients. Each sends from its own account, over its own connection. */
export const CLIENTS = 32

export interface SignedTransfer {
  id: string
  /** The body of the HTTP request that submits the transfer. */
  body: string
}

export interface Contender {
  name: string
  /** The executable and its arguments, for a chain that listens on this loopback port. */
  command(port: number): [file: string, ...args: string[]]
  /** Set if only start-up and single transfers are measured. */
  skipsLoad?: true
  cwd?: string
  env?: Record<string, string>
  /** Resolves with false, or rejects, while the chain cannot take transactions yet. */
  isReady(port: number, output: string): Promise<boolean>
  /** Funds the clients' accounts if necessary, and returns the calls that the clients make. */
  connect(port: number, output: string): Promise<Chain>
}

export interface Chain {
  /**
   * Signs a transfer of the smallest amount from a client's account to the next client's.
   * @param index the number of transfers that the client sends before this one
   */
  sign(client: number, index: number): SignedTransfer
  /** Rejects if the chain refuses the transfer. */
  submit(transfer: SignedTransfer): Promise<unknown>
  /** Rejects if the transfer has failed. */
  isFinal(transfer: SignedTransfer): Promise<boolean>
}
