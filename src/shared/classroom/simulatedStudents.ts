/** What the teacher's screen knows about a class's simulated students. */

export interface SimulationView {
  /** The number of simulated students, including those who are still starting. */
  count: number
  /** The largest `count` that the teacher can ask for, given the free places in the class and on its server. */
  max: number
  /** Set while `max` is lower because the server's other rooms run simulated students too. */
  isServerBusy?: boolean
  /**
   * Why this class cannot have simulated students, or null if it can:
   * - `no-server`: a browser tab hosts the class.
   * - `invited`, `stake`, `space`: the room's membership gives a new key no vote.
   * - `no-recovery`: the server could not replace them when they leave.
   */
  obstacle: 'no-server' | 'invited' | 'stake' | 'space' | 'no-recovery' | null
  /** The error that last stopped a simulated student, until the teacher adds another. */
  failure: string | null
  /** Whether they publish memes, react and seek allies. A host that cannot switch this omits it. */
  isSociable?: boolean
}
