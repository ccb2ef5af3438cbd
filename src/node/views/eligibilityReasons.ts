/**
 * The sentence for each reason why a node can or cannot propose the next block. Each gives the
 * cause and then the remedy. The page, the console and the HTTP API all show this text.
 */
import type { ReasonCode, Status } from '#shared/views/status'

const REASONS = {
  eligible: 'This agent may propose the next block.',
  'not-registered': (mayRegister: boolean) =>
    mayRegister
      ? 'Your registration is waiting to be included in a block. This takes a block or two.'
      : 'This network is invitation-only, and this key has not been invited yet. The Node screen shows whom to ask.',
  alone:
    'No peers are connected yet. Invite someone, or open a second tab. If others are already in the room, check the connection.',
  syncing: (how: string) => `Catching up: ${how}.`,
  'not-synced': (cause: string) => cause,
  'no-turn':
    'This agent has no turn to propose yet. It gets turns a few blocks after registering, for as long as it stays online. Keep this tab open.',
  'no-seat': (seats: number, votesFrom: number | null) =>
    `Only the ${seats} members of the committee propose and vote, and this agent is waiting for a seat.${votesFrom === null ? '' : ` Its turn should come at block #${votesFrom}.`} Until then, it checks every final block.`,
  'no-quorum': (lacking: 'anchor' | Omit<Status['quorum'], 'validators'>) => {
    if (lacking === 'anchor')
      return 'Finality waits for the server, because no block of this room is final without its vote. Pending transactions are kept.'
    const { present, weight, needed } = lacking
    return present >= needed
      ? `${present} of ${weight} votes are online, but too few arrive in time. The devices or the network may be overloaded. Slower blocks can help.`
      : `${present} of ${weight} votes are online, but ${needed} are needed. New blocks are tentative until enough validators return.`
  },
  called: (authority: string) =>
    `No block can become final until ${authority} is back. Validators have promised to stop voting while missing validators are replaced, and only ${authority} can let them vote again.`,
  left: (isRejoining: boolean) =>
    isRejoining
      ? 'This agent was away and lost its vote. It is rejoining automatically, which takes a few blocks.'
      : 'This agent has left. Rejoin on the Node screen.',
  'below-watermark': (height: number) =>
    `This key may already have signed blocks up to #${height}. To avoid signing twice, this agent does not propose or vote until that block is final. It then rejoins automatically, which takes a few more blocks.`,
  resting:
    'This agent is marked as away or under maintenance, so it does not propose or vote. Set it to active on the Node screen.',
  penalised:
    'This agent signed conflicting messages and was removed from the validators. Create a new agent on the Node screen.',
  'store-doubtful':
    'This node cannot save its votes safely, so it does not vote. See Storage on the Node screen for the cause and the fix.',
  light:
    'This light node does not vote. It stores no blocks and relies on the validators’ signatures for what it shows. It can become a full node at any time.',
  'ahead-of-peers': (height: number) =>
    `This node has seen block #${height} become final, but none of its peers has that block. The server may have been restored from a backup. Tell the person who runs the room.`,
  fork: 'Two certificates conflict: different blocks are final at the same height, so the room’s authority or more than a third of the validators broke the rules. This tab no longer trusts any peer. Tell the person who runs the room.'
} satisfies Record<ReasonCode, string | ((...facts: never[]) => string)>

/** The `below-watermark` reason of a restored authority, which does not return by itself. */
export const RESTORED_REASON =
  'This node’s data may be a backup that lacks the room’s newest blocks, so it does not propose or vote. The person who runs it must bring back the newest data, start a new room or force a restart.'

type FactsOf<C extends ReasonCode> = (typeof REASONS)[C] extends (...facts: infer F) => string ? F : []

export function reasonOf<C extends ReasonCode>(code: C, ...facts: FactsOf<C>): Pick<Status, 'reason' | 'reasonCode'> {
  const sentence: string | ((...facts: never[]) => string) = REASONS[code]
  return { reasonCode: code, reason: typeof sentence === 'string' ? sentence : sentence(...(facts as never[])) }
}
