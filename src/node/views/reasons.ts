/**
 * The sentence for each reason why a node can or cannot propose the next block. Each gives the
 * cause and then the remedy. The page, the console and the HTTP API all show this text.
 */
import type { ReasonCode, Status } from '../../bridge/views'

const REASONS = {
  eligible: 'This agent may make the next block.',
  'not-registered': (mayRegister: boolean) =>
    mayRegister
      ? 'The registration is on its way into a block. That takes a block or two.'
      : 'This network takes members by invitation, and this key is not on its list yet. The Node screen says whom to ask.',
  alone: 'Nobody is linked yet. Invite somebody, or open a second tab.',
  syncing: (how: string) => `Catching up: ${how}.`,
  'not-synced': (cause: string) => cause,
  'no-turn':
    'Not yet among those who take turns: a newcomer is one some blocks after its registration, and while its heartbeats are on the chain. Keep this tab open.',
  'no-quorum': (present: number, weight: number, needed: number) =>
    `${present} of ${weight} votes are here, ${needed} are needed. New blocks are tentative until enough are back.`,
  called: (authority: string) =>
    `Nothing becomes final until ${authority} is back: validators here have promised it not to vote, and only it can end that promise.`,
  left: 'This agent has left. Rejoin on the Node screen.',
  resting: 'This agent says that it is away or under repair, and takes no part. Set it active again on the Node screen.',
  penalised: 'This agent signed twice for one place and lost its seat. Make a new agent on the Node screen.',
  'store-doubtful': 'No promise can be kept here now, so this node does not vote. The Node screen says why under Storage, and what helps.',
  light: 'light: does not vote. It keeps no blocks and checks what it shows by signatures. It can become a full node at any time.',
  fork: 'Two certificates contradict each other: more than a third of the validators lied. This tab believes nobody any more; look at other nodes.'
} satisfies Record<ReasonCode, string | ((...facts: never[]) => string)>

type FactsOf<C extends ReasonCode> = (typeof REASONS)[C] extends (...facts: infer F) => string ? F : []

export function reasonOf<C extends ReasonCode>(code: C, ...facts: FactsOf<C>): Pick<Status, 'reason' | 'reasonCode'> {
  const sentence: string | ((...facts: never[]) => string) = REASONS[code]
  return { reasonCode: code, reason: typeof sentence === 'string' ? sentence : sentence(...(facts as never[])) }
}
