import type { ClassBoard } from '#shared/classroom/classroom'
import type { Member } from '#library/frame/messages'

/** Returns the class's names for the students' keys. They are for the teacher's list, and never for an application. */
export function memberNames(board: ClassBoard): Member[] {
  const earlierKeys = board.pupils.flatMap(({ otherKeys = [], name }) =>
    otherKeys.map(publicKey => ({ publicKey, name }))
  )
  return [...board.pupils, ...earlierKeys, ...board.removed]
}
