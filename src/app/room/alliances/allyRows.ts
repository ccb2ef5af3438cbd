/** Lists the user's alliances and the agents to ask, in an order that holds while the screen is open. */
import type { AllianceView } from '#shared/social/alliances'
import type { Hex } from '#shared/hex'

/** An agent that the user can ask. A light node does not know how well it suits the user's agent. */
export interface Candidate {
  publicKey: Hex
  name: string
  compatibility?: number
}

export interface AllyRow {
  /** The partner's public key, or the id of an alliance that has no single partner's row. */
  key: Hex
  alliance: AllianceView | null
  candidate: Candidate | null
}

export const isOpen = (alliance: AllianceView | null): boolean =>
  alliance?.status === 'offered' || alliance?.status === 'active'

const needsAnswer = ({ status, signedByMe }: AllianceView): boolean => status === 'offered' && !signedByMe

/** Lists those who are present, beginning with the node's suggestions. A light node has none. */
export function candidatesOf(suggestions: readonly Candidate[], present: readonly Candidate[]): Candidate[] {
  const unlisted = new Map(present.map(({ publicKey, name }) => [publicKey, { publicKey, name }]))
  const suggested = suggestions.filter(({ publicKey }) => unlisted.delete(publicKey))
  return [...suggested, ...unlisted.values()]
}

/**
 * Updates every row in place and appends new ones, so that nothing moves under the pointer. A first
 * call therefore lists the offers to answer, then the other open alliances, then the candidates.
 * An agent that leaves keeps its row.
 */
export function nextAllyRows(
  previous: readonly AllyRow[],
  alliances: readonly AllianceView[],
  candidates: readonly Candidate[],
  self: Hex | undefined,
  isOnline: (publicKey: Hex) => boolean
): AllyRow[] {
  const updated = previous.map(row => ({
    ...row,
    alliance: alliances.find(({ id }) => id === row.alliance?.id) ?? null
  }))
  // A second alliance with one agent has its own row only while both are open.
  const rows = updated.filter(
    ({ alliance, candidate }) =>
      candidate !== null ||
      alliance?.members.length !== 2 ||
      (isOpen(alliance) &&
        updated.some(row => isOpen(row.alliance) && alliance.members.some(({ publicKey }) => publicKey === row.key)))
  )
  const added = alliances.filter(each => each.mine && isOpen(each) && !rows.some(row => row.alliance === each))
  for (const alliance of added.toSorted((a, b) => Number(needsAnswer(b)) - Number(needsAnswer(a)))) {
    const [partner, another] = alliance.members.filter(({ publicKey }) => publicKey !== self)
    const row = rows.find(({ key }) => key === partner!.publicKey)
    if (another !== undefined || isOpen(row?.alliance ?? null))
      rows.push({ key: alliance.id, alliance, candidate: null })
    else if (row === undefined) rows.push({ key: partner!.publicKey, alliance, candidate: partner! })
    else row.alliance = alliance
  }
  for (const candidate of candidates) {
    // Suggestions come and go in a large room, which must not make the list grow.
    const hasRoom = rows.filter(({ key, alliance }) => alliance === null && isOnline(key)).length < candidates.length
    if (hasRoom && !rows.some(({ key }) => key === candidate.publicKey))
      rows.push({ key: candidate.publicKey, alliance: null, candidate })
  }
  return rows.filter(({ alliance, candidate }) => alliance !== null || candidate !== null)
}

/** An offer that lapsed was never an alliance, and its agents may be allied through another. */
export function alliancesOfOthers(alliances: readonly AllianceView[]) {
  const ofOthers = alliances.filter(({ mine, status }) => !mine && status !== 'lapsed')
  return { ofOthers, active: ofOthers.filter(({ status }) => status === 'active').length }
}
