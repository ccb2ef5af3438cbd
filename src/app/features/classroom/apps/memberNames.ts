import type { ClassBoard } from '#bridge/classroom/classroom'
import type { Member } from '#library/frame/messages'
import { classAppText } from '#app/i18n/classroom/classApps'

/** Returns the names that an application on a screen without a node shows for the students' keys. */
export function memberNames(board: ClassBoard, hidesNames: boolean): Member[] {
  const earlierKeys = board.pupils.flatMap(({ otherKeys = [], name }) =>
    otherKeys.map(publicKey => ({ publicKey, name }))
  )
  const students = [...board.pupils, ...earlierKeys, ...board.removed]
  return students.map(({ publicKey, name }) => ({ publicKey, name: hidesNames ? classAppText.hiddenName : name }))
}
