/**
 * What a host needs to hold matches. Only a server passes it to its `ClassHost`, because a tab's host is part of the
 * worker that every student downloads.
 */
import { memo } from '#core/memo'
import { MatchMessage } from '#shared/classroom/classMatch'
import type { ClassReply } from '#shared/classroom/classroom'
import type { NameOf } from '#shared/classroom/typedNames'
import { parse } from '#shared/parse'
import type { Result } from '#core/result'
import { ClassMatch } from '../classMatch'
import { MatchRequests } from '../matchRequests'
import type { MatchSender } from '../matchRequests'
import { malformed } from './classMessages'

/** Returns who holds a credential and which typed names they may see, or the reply that refuses it. */
export type Identify = (
  role: MatchMessage['role'],
  credential: string
) => { sender: MatchSender; nameOf: NameOf } | ClassReply

const requestsOf = memo((match: ClassMatch) => new MatchRequests(match))

export const MATCH_HOSTING = {
  open: (...init: ConstructorParameters<typeof ClassMatch>): ClassMatch => new ClassMatch(...init),

  answer(match: ClassMatch, body: unknown, identify: Identify): Result<unknown> | ClassReply {
    const message = parse(MatchMessage, body)
    if (!message.ok) return malformed(message.detail)
    const identity = identify(message.value.role, message.value.credential)
    if ('status' in identity) return identity
    return requestsOf(match).answer(identity.sender, message.value.match, identity.nameOf)
  }
}
