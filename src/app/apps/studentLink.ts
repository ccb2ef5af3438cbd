/** Connects a student's class panel with the Apps screen, whose code loads only when it is needed. */
import type { AppError } from '#shared/apps/apps'
import type { ClassBoard, StudentMessage } from '#shared/classroom/classroom'

export const studentLink: {
  /** The student's session token. The class panel provides it. */
  token: () => string | null
  /** The number of this tab's pending actions in a launch. The Apps screen provides it. */
  pendingActions: (launch: string) => number
  /** During a split, adds the student's actions to a message for the class. The Apps screen provides it. */
  addActions: (board: ClassBoard | null, message: StudentMessage) => StudentMessage
  /** The first error of the launch that has last had one. The Apps screen sets it. */
  firstError?: AppError
} = { token: () => null, pendingActions: () => 0, addActions: (_, message) => message }
