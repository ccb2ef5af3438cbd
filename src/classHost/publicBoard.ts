/** Takes the teacher's own question off a board, for a reader who is not in the class. It may be from an exam. */
import type { ClassBoard, ClassFrame } from '#shared/classroom/classroom'
import { memo } from '#core/memo'

const HIDDEN_TEXT = 'A question that only the class can read'
const HIDDEN_OPTION = '…'

export function publicBoardOf(board: ClassBoard): ClassBoard {
  const { question } = board
  if (question?.about !== null) return board
  const { correct: _, ...rest } = question
  return { ...board, question: { ...rest, text: HIDDEN_TEXT, options: question.options.map(() => HIDDEN_OPTION) } }
}

/** Returns the same object each time, so that a server encodes it once. */
export const publicFrameOf = memo((frame: ClassFrame): ClassFrame => {
  const board = publicBoardOf(frame.board)
  return board === frame.board ? frame : { ...frame, board }
})
