/** Carries out the teacher's commands about who is in the class. */
import type { TeacherCommand } from '#shared/classroom/classroom'
import { fail, ok } from '#core/result'
import type { Result } from '#core/result'
import type { ReturnRequests } from './returnRequests.ts'
import type { Roster } from './roster.ts'

export function executeRosterCommand(
  { returns, roster }: { roster: Roster; returns: ReturnRequests },
  command: TeacherCommand,
  now: number
): Result<null> {
  switch (command.kind) {
    case 'rename':
      returns.drop(command.who)
      return roster.rename(command.who, command.name, true)
    case 'remove':
      returns.drop(command.who)
      return command.back ? roster.bringBack(command.who) : roster.remove(command.who)
    case 'merge':
      returns.drop(command.who)
      return roster.merge(command.who, command.into)
    case 'approve':
      return command.returns.map(({ into, who }) => returns.approve(who, into)).find(each => !each.ok) ?? ok(null)
    case 'refuse':
      for (const who of command.who) returns.refuse(who)
      return ok(null)
    case 'separate':
      return roster.separate(command.who, now)
    case 'forget-keys':
      roster.forgetFormerKeys(command.who)
      return ok(null)
    case 'close':
      roster.isClosed = !command.back
      return ok(null)
    case 'prune':
      roster.removeWithoutNode(now)
      return ok(null)
    default:
      return fail('unknown-wish', 'this class command is not supported')
  }
}
