/** Connects a student's class panel with the Apps screen, whose code loads only when it is needed. */
export const studentLink: {
  /** The student's session token. The class panel provides it. */
  token: () => string | null
  /** The number of this tab's pending actions in a launch. The Apps screen provides it. */
  pendingActions: (launch: string) => number
} = { token: () => null, pendingActions: () => 0 }
