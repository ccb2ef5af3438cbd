import type { ClassUpdate } from '#shared/classroom/classroom'
import { bodyPart } from '../http/compression.ts'
import type { BodyPart } from '../http/compression.ts'

const membersOf = (value: object): string => JSON.stringify(value).slice(1, -1)

/**
 * Encodes an update as JSON, cut so that what all phones get is apart from what only one gets: the
 * time, the token, and the student's own entry in an excerpt.
 */
export function updateParts({ board, signedCommand, ...own }: ClassUpdate): BodyPart[] {
  const tail = [`,${membersOf({ signedCommand })}`, `,${membersOf(own)}}`]
  if (board?.excerpt === undefined) return [`{"board":${JSON.stringify(board)}`, ...tail].map(bodyPart)
  const { pupils, serial, at, ...shared } = board
  // No part is JSON by itself. The first opens the update and its board, and the tail closes the update.
  const boardStart = `{"board":{${membersOf(shared)}`
  const ownEntry = `,${membersOf({ pupils })}`
  const boardEnd = `,${membersOf({ serial, at })}}`
  return [boardStart, ownEntry, boardEnd, ...tail].map(bodyPart)
}
