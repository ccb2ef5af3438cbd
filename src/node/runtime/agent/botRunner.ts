/**
 * Gives a node without a user a character. A node whose name on the chain belongs to the cast plays
 * that member, so a server, a tab and the simulator start a bot simply by naming it.
 */
import { DEFAULT_CONFIG } from '#agent/config/config'
import { botActions, objectionTo } from '#agent/social/botBehaviour'
import type { BotSituation } from '#agent/social/botBehaviour'
import { CAST, castMemberOf } from '#shared/social/bots'
import type { CastMember } from '#shared/social/bots'
import { toHex } from '#core/encoding/bytes'
import { nameFromBytes } from '#core/names'
import { AGENT_ACTIVE } from '#core/schema'
import type { AgentRecord, AllianceRecord } from '#core/schema'
import { defaultPersonality, PERSONALITY_TYPES, personalityOf } from '#core/opinions/personalities'
import { botSituationOf } from '../../social/botSituation.ts'
import { draftQuality, seededRandom, socialMomentOf } from '../../social/socialAgent.ts'
import type { AgentHost } from './agentRunner.ts'

/** A bot that plays no character still declares a personality, which is what marks it as a bot. */
const QUIET_PERSONALITY = { ...personalityOf('neutral'), type: 'neutral' } as const

export class BotRunner {
  readonly host: Pick<AgentHost, 'core' | 'links' | 'input' | 'submit' | 'log'>
  /**
   * False makes a bot an ordinary node, as in a class. True makes any node sociable, with its own
   * personality and a bot's habits. With null, the node's name decides.
   */
  isSociable: boolean | null = null
  #height = -1
  /** Null while the node plays no character. */
  #situation: BotSituation | null = null

  constructor(host: Pick<AgentHost, 'core' | 'links' | 'input' | 'submit' | 'log'>) {
    this.host = host
  }

  /** Call this after each input. It acts once per height, after the node has caught up. */
  follow(): void {
    const { core } = this.host
    const head = core.head()
    if (head.height === this.#height || head.state === null || core.syncTarget > head.height + 1) return
    const own = head.state.agent(core.publicKey)
    this.#height = head.height
    this.#situation = null
    if (own?.status !== AGENT_ACTIVE) return
    const member = castMemberOf(nameFromBytes(own.name) ?? '')
    if (this.isSociable ?? member !== null) {
      const { habits } = member ?? CAST[own.publicKey[0]! % CAST.length]!
      const moment = socialMomentOf(core, head, head.state, own)
      const personality = member?.personality ?? moment.personality
      this.#situation = botSituationOf(this.host, head.state, own, { ...moment, personality }, habits)
    }
    if (member !== null) this.#declare(own, this.#situation === null ? QUIET_PERSONALITY : member.personality)
    else if (core.rules.familyOf(head.state).tasteSlots > 0) this.#declareOwn(own)
    if (this.#situation === null) return
    const actions = botActions(this.#situation, seededRandom(core, head), draft => draftQuality(core, draft))
    // A rejected request costs nothing, and the bot decides afresh at the next height.
    for (const { intent, note } of actions)
      void this.host.submit(intent).then(({ ok }) => ok && note !== undefined && this.host.log(note))
  }

  /** @returns why the node's character declines this offer, or null if it has no objection */
  objectionTo({ offer }: AllianceRecord): string | null {
    return this.#situation && objectionTo(this.#situation, toHex(offer.proposer))
  }

  /** Scores blocks with this personality, and lists its type on the chain so that others can predict it. */
  #declare(own: AgentRecord, personality: CastMember['personality']): void {
    if (this.host.core.production.config.personality !== personality)
      this.host.input({ type: 'configure', config: { ...DEFAULT_CONFIG, personality } })
    const code = PERSONALITY_TYPES.indexOf(personality.type) + 1
    if (own.personality !== code) void this.host.submit({ kind: 'profile', personality: personality.type })
  }

  /** Lists the personality of a node that does not use its key's default, such as the server. */
  #declareOwn(own: AgentRecord): void {
    const type = this.host.core.production.personality?.type ?? 'custom'
    if (own.personality === 0 && type !== 'custom' && type !== defaultPersonality(own.publicKey).type)
      void this.host.submit({ kind: 'profile', personality: type })
  }
}
