/**
 * What a host needs to hold matches. Only a server passes it to its `ClassHost`, because a tab's host is part of the
 * worker that every student downloads.
 */
import { memo } from '#core/memo'
import type { MatchMessage } from '#shared/classroom/classMatch'
import type { NameOf } from '#shared/classroom/typedNames'
import type { Result } from '#core/result'
import { ClassMatch } from '../classMatch.ts'
import { MatchRequests } from '../matchRequests.ts'
import type { MatchSender } from '../matchRequests.ts'

const requestsOf = memo((match: ClassMatch) => new MatchRequests(match))

export const MATCH_HOSTING = {
  open: (...init: ConstructorParameters<typeof ClassMatch>): ClassMatch => new ClassMatch(...init),

  /** @param nameOf returns the typed names that the sender may see */
  answer: (match: ClassMatch, sender: MatchSender, piece: MatchMessage['match'], nameOf: NameOf): Result<unknown> =>
    requestsOf(match).answer(sender, piece, nameOf)
}
