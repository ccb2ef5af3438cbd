import type { ClassUpdate } from '#bridge/classroom/classroom'
import { bodyPart } from '../http/compression'
import type { BodyPart } from '../http/compression'

const membersOf = (value: object): string => JSON.stringify(value).slice(1, -1)

/**
 * Encodes an update as JSON, cut so that what all phones get is apart from what only one gets: the
 * time, the token, and the student's own entry in an excerpt.
 */
export function updateParts({ board, signedCommand, ...rest }: ClassUpdate): BodyPart[] {
  // oxlint-disable-next-line typescript/no-deprecated -- the name that earlier releases offered
  const { wish, ...own } = rest
  const tail = [`,${membersOf({ signedCommand, wish })}`, `,${membersOf(own)}}`]
  if (board?.excerpt === undefined) return [`{"board":${JSON.stringify(board)}`, ...tail].map(bodyPart)
  const { pupils, serial, at, ...shared } = board
  return [`{"board":{${membersOf(shared)}`, `,${membersOf({ pupils })}`, `,${membersOf({ serial, at })}}`, ...tail].map(
    bodyPart
  )
}
