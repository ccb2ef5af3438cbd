/** Tells the operator when the room's treasury will be empty, and what prevents or repairs that. */
import type { Status } from '#shared/views/status'
import { REWARDS_BY_TIER } from '#core/families/midnight/parameters'
import { DAY_MS, roughDuration, YEAR_MS } from './roughDuration.ts'
import { affordableRewardScale, TREASURY_HORIZON_MS, treasuryOutlook } from './treasuryOutlook.ts'
import type { TreasuryOutlook } from './treasuryOutlook.ts'

/** The operator is told each time that the remaining time falls below another of these. */
const REMINDERS_MS = [TREASURY_HORIZON_MS, YEAR_MS, 30 * DAY_MS, DAY_MS]
/** Fewer grants than this are reported whatever the rewards, because one lecture hall could take them. */
const FEW_GRANTS = 1000

const NEW_ROOM = '--new-network sets the room aside and starts one with a full treasury.'

export class TreasuryReporter {
  readonly awaitsRuleChange: (status: Status) => boolean
  /** The highest urgency that has been reported since the treasury was last sufficient. */
  #reported = 0
  #hasStarted = false

  /** @param awaitsRuleChange returns whether the room has yet to adopt the `--family` of this start */
  constructor(awaitsRuleChange: (status: Status) => boolean) {
    this.awaitsRuleChange = awaitsRuleChange
  }

  /** @returns the lines to print, which are none unless the outlook has become worse */
  update(status: Status): string[] {
    // An operator who has just followed the advice must not get it again.
    this.#hasStarted ||= !this.awaitsRuleChange(status)
    const outlook = treasuryOutlook(status.room)
    if (!this.#hasStarted || outlook === null || status.room.scheduled !== null || !status.isCurrent) return []
    const urgency = urgencyOf(outlook)
    if (urgency === 0) this.#reported = 0
    if (urgency <= this.#reported) return []
    this.#reported = urgency
    return [describe(outlook), ...remedies(status, outlook).map(remedy => `  ${remedy}`)]
  }
}

function urgencyOf({ isEmpty, remainingMs, remainingGrants }: TreasuryOutlook): number {
  const signs = [...REMINDERS_MS.map(ms => remainingMs < ms), remainingGrants < FEW_GRANTS, isEmpty]
  return signs.filter(Boolean).length
}

function describe({ isEmpty, remainingMs, remainingGrants }: TreasuryOutlook): string {
  const loss = remainingGrants === Infinity ? 'blocks pay no rewards' : 'newcomers get no grant and cannot pay'
  if (isEmpty) return `The room's treasury is empty, so ${loss}.`
  if (remainingMs < TREASURY_HORIZON_MS)
    return `With the present members and rewards, the room's treasury will be empty in ${roughDuration(remainingMs)}. From then on, ${loss}.`
  return `The room's treasury is running out. The number of grants that it can still pay to newcomers is ${remainingGrants}.`
}

function remedies(status: Status, { balance, isEmpty, remainingGrants }: TreasuryOutlook): string[] {
  const { authority, blockIntervalMs } = status.room
  if (authority === null) return [`The room has no authority that could lower the rewards. ${NEW_ROOM}`]
  const apply = (parameters: string): string => {
    const action = authority.mine ? 'restart the server' : `the room's authority, ${authority.name}, can restart`
    const scheme = paysByTier(status) ? '' : `,rewards=${REWARDS_BY_TIER}`
    return `${action} with: --family midnight,${parameters}${scheme}`
  }
  const familyNote =
    status.family === 'midnight' ? [] : [`That changes the family, because the reward of ${status.family} is fixed.`]
  const alternative = `Alternatively, ${NEW_ROOM}`
  if (!isEmpty && remainingGrants >= FEW_GRANTS) {
    const scale = affordableRewardScale(balance, status.registration.members, blockIntervalMs)
    return [
      `To lower the rewards so that they last ten years even if the room fills up, ${apply(`rewardScale=${scale}`)}`,
      ...familyNote,
      alternative
    ]
  }
  const payment = `quorumble.submit({ kind: 'transfer', to: '${status.publicKey}', amount: '1', fee: '10000000' })`
  const donation = `member can give it 10,000 units as a fee, in the page's console: ${payment}`
  if (keepsAllFees(status)) return [`A ${donation}`, alternative]
  return [
    `To stop the rewards and let fees refill it, ${apply('rewardScale=0,feeToProposerPermille=0')}`,
    ...familyNote,
    `Then a ${donation}`,
    alternative
  ]
}

/** In the other families, these are the defaults that a switch to midnight would bring. */
const midnightParameters = ({ room }: Status): Record<string, number> =>
  room.families.find(({ name }) => name === 'midnight')?.parameters ?? {}

const paysByTier = (status: Status): boolean => midnightParameters(status).rewards === REWARDS_BY_TIER

function keepsAllFees(status: Status): boolean {
  const { rewardScale, feeToProposerPermille } = midnightParameters(status)
  return paysByTier(status) && rewardScale === 0 && feeToProposerPermille === 0
}
