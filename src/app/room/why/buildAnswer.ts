/**
 * Builds the answer to a "Why?" question from the session's live view, so that the answer stays
 * current while the panel is open.
 */
import type { BlockDetail } from '#shared/views/chain'
import type { Session } from '../../session/session.svelte.ts'
import { isCutOff } from '../nodeCondition.ts'
import { serverTrouble } from '../connection/serverTrouble.svelte.ts'
import { serverLink } from '../connection/serverLink.svelte.ts'
import { awaitsAnchor } from '../joining/awaitsAnchor.ts'
import { explainBlock } from './explainBlock.ts'
import { explainOwnVote } from './explainOwnVote.ts'
import { explainRoom } from './explainRoom.ts'
import type { Answer } from './answer.ts'
import type { Question } from '../../session/question.ts'

/**
 * @param detail The details of the block in question, or null until they have loaded.
 * @returns Null while the block or the node's status is unknown.
 */
export function buildAnswer(
  question: Question,
  { view, live, tab }: Pick<Session, 'view' | 'live' | 'tab'>,
  detail: BlockDetail | null
): Answer | null {
  const { status, agents, me, peers } = view
  const isCut = isCutOff(peers)
  const ownNetwork = live && tab.ownNetwork
  const isAnchorAwaited = live && status !== null && awaitsAnchor(status, serverLink)
  if (question.about !== 'block') {
    if (status === null) return null
    return question.about === 'me'
      ? explainOwnVote({ status, me, agents })
      : explainRoom({
          status,
          agents,
          ownNetwork,
          isCut,
          isAnchorAwaited,
          serverTrouble: live ? serverTrouble.current : null
        })
  }
  const block = view.blocks.get(question.hash) ?? detail
  if (block === null) return null
  const line = view.rankings.get(block.height) ?? null
  const winningBlock =
    view.chain?.blocks.find(({ height, status: where }) => height === block.height && where === 'final') ?? null
  return explainBlock({
    block,
    detail,
    line,
    rules: detail?.rules ?? line?.rules ?? view.rules,
    winningBlock,
    agents,
    quorum: status?.quorum ?? null,
    room: status?.room ?? null,
    anchor: isAnchorAwaited ? 'awaited' : status?.anchor,
    isCut,
    ownNetwork,
    live,
    viewer: { me: status?.publicKey, social: view.social }
  })
}
