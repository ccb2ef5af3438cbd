/** The draw for the next block in a room with backing (R22), as it is and as a move would leave it. */
import type { ReactionName } from '#shared/social/memes'
import { settledAgents } from '#core/families/common'
import { lendersOf } from '#core/families/midnight/backing'
import type { Lender } from '#core/families/midnight/backing'
import { chancesOf } from '#core/families/midnight/chances'
import { isBacked } from '#core/families/midnight/rules'
import type { AgentRecord } from '#core/schema'
import { endorsementsOf, withVerdict } from '#core/state/endorsements'
import { REACTION_LIKE, REACTION_LOVE } from '#core/state/memes'
import type { WorldState } from '#core/state/worldState'
import type { NodeCore } from '../full/nodeCore.ts'

type Backs = Lender['backs']

/** Agents are identified by their registry positions. */
export class NextDraw {
  readonly state: WorldState
  readonly proposers: readonly AgentRecord[]
  readonly lenders: readonly Lender[]
  readonly #indexAt: ReadonlyMap<number, number>

  private constructor(state: WorldState, heartbeatTtl: number) {
    this.state = state
    this.proposers = settledAgents(state, heartbeatTtl)
    this.lenders = lendersOf(state, this.proposers)
    this.#indexAt = new Map(this.proposers.map(({ publicKey }, index) => [state.positionOf(publicKey)!, index]))
  }

  /** @returns null if the block after this state is drawn without backing */
  static after({ rules, genesis }: Pick<NodeCore, 'rules' | 'genesis'>, state: WorldState): NextDraw | null {
    return isBacked(rules.familyOf(state).config) ? new NextDraw(state, genesis.heartbeatTtl) : null
  }

  /** Returns an agent's index among the proposers, or undefined if it is not one. */
  indexOf(agent: number): number | undefined {
    return this.#indexAt.get(agent)
  }

  /** Returns a function that gives an agent's chance in permille, or null if the agent is not a proposer. */
  chances(lenders: readonly Pick<Lender, 'backs'>[] = this.lenders): (agent: number) => number | null {
    const { ofProposers } = chancesOf(this.proposers.length, lenders)
    return agent => {
      const index = this.indexOf(agent)
      return index === undefined ? null : Math.round(1000 * ofProposers[index]!)
    }
  }

  /** Returns the lenders as they would be after these members had reacted to a meme by `author`. */
  ifReacted(author: number, reactions: readonly { lender: number; reaction: ReactionName }[]): Lender[] {
    let table = endorsementsOf(this.state)
    for (const { lender, reaction } of reactions) {
      if (reaction === 'neutral') continue
      table = withVerdict(table, {
        lender,
        author,
        height: this.state.height + 1,
        reaction: reaction === 'love' ? REACTION_LOVE : REACTION_LIKE,
        endorses: reaction !== 'dislike'
      })
    }
    return this.#withChanged(
      reactions.map(({ lender }) => lender),
      (lender, backs) => [
        ...backs.filter(({ reason }) => reason === 'ally'),
        ...table
          .filter(entry => entry.lender === lender)
          .flatMap(entry => this.#backing(entry.author, entry.reaction === REACTION_LOVE ? 'love' : 'like'))
      ]
    )
  }

  /** Returns the lenders as they would be after these members had formed an alliance. */
  ifAllied(members: readonly number[]): Lender[] {
    return this.#withChanged(members, (lender, backs) => {
      const isNew = ({ proposer }: Backs[number]) =>
        !backs.some(known => known.proposer === proposer && known.reason === 'ally')
      const allies = members.filter(member => member !== lender)
      return [...backs, ...allies.flatMap(ally => this.#backing(ally, 'ally')).filter(isNew)]
    })
  }

  #backing(agent: number, reason: Backs[number]['reason']): Backs {
    const proposer = this.indexOf(agent)
    return proposer === undefined ? [] : [{ proposer, reason }]
  }

  #withChanged(members: readonly number[], change: (lender: number, backs: Backs) => Backs): Lender[] {
    const changed = members.map(position => {
      const known = this.lenders.find(lender => lender.position === position)
      return { position, backs: change(position, known?.backs ?? []) }
    })
    const unchanged = this.lenders.filter(({ position }) => !members.includes(position))
    return [...unchanged, ...changed.filter(({ backs }) => backs.length > 0)]
  }
}
