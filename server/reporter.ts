/** Where a room sends what its operator should read. The server prints it, and a test collects it. */
export interface Reporter {
  /** Reports one line of ordinary news. */
  info: (line: string) => void
  /** Reports a problem in one line. */
  warn: (line: string) => void
  /**
   * Reports a bug, with its stack trace.
   * @param context introduces the error
   */
  fault: (error: unknown, context?: string) => void
  /** Whether someone may be reading the reports as they appear. */
  readonly isAttended: boolean
}
