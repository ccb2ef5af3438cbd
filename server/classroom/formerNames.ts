/**
 * Repeats three fields of the class under the names that a page of the last release reads. Without them, a page
 * that stays open across an upgrade would report a dead server, and no reply could tell it to reload. Today's page
 * reads none of them, so delete this file after the next release.
 */
import type { ClassBoard, ClassUpdate } from '#shared/classroom/classroom'

export const boardWithFormerNames = (board: ClassBoard) => ({
  ...board,
  letters: board.joinCode,
  woundTo: board.rewoundTo
})

export function updateWithFormerNames(update: ClassUpdate) {
  const { advertised, board, signedCommand } = update
  return {
    ...update,
    board: board && boardWithFormerNames(board),
    advertised: advertised && { ...advertised, letters: advertised.joinCode },
    wish: signedCommand
  }
}
