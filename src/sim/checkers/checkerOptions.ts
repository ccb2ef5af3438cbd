/** Optional information about the run that enables further checks. */
export interface CheckerOptions {
  /**
   * Returns the true virtual time as Unix milliseconds. If omitted, the checks that the best-ranked
   * block wins (R1) and that no final block has a future timestamp (R10) are skipped.
   */
  now?: () => number
  /**
   * Returns true while the run is fault-free and uses the real consensus families. Only then must
   * the best-ranked block that was announced in time become final (R1).
   */
  isFaultFree?: () => boolean
  /**
   * Time within which an announced block, including its body, reaches every node. Defaults to 0.
   */
  reachMs?: number
  /**
   * Returns true for nodes whose vote records are all reported to the checkers. If omitted,
   * certificates are not compared with vote records.
   */
  isHonest?: (node: number) => boolean
  /** The public keys of all nodes, by node index. Defaults to the agents in the genesis. */
  keys?: readonly Uint8Array[]
}
