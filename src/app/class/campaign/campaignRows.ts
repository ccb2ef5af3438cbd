/** Fits a campaign's candidates into the rows that a screen has room for. */
import type { Campaign } from '#shared/classroom/campaign'
import type { ClassBoard } from '#shared/classroom/classroom'
import { campaignText } from '#app/i18n/class/campaign'

export interface CampaignRow {
  key: string
  /** Empty while the teacher hides the names. */
  name: string
  /** Null in the row that sums up the remaining candidates. */
  face: number | null
  tickets: number
  /** The row's fractions of the draw and of the blocks. */
  ticketShare: number
  blockShare: number
}

/** The rows always add up to the whole draw and to all blocks. */
export function campaignRows(
  campaign: Campaign,
  { namesHidden, server }: Pick<ClassBoard, 'namesHidden' | 'server'>,
  maxRows: number
): CampaignRow[] {
  const { candidates, leaders } = campaign
  const isComplete = candidates === leaders.length && candidates <= maxRows
  const shown = isComplete ? leaders : leaders.slice(0, maxRows - 1)
  const figures = (tickets: number, blocks: number) => ({
    tickets: Math.round(10 * tickets) / 10,
    ticketShare: tickets / Math.max(1, campaign.tickets),
    blockShare: blocks / Math.max(1, campaign.blocks)
  })
  const rows = shown.map(({ publicKey, name, face, tickets, blocks }): CampaignRow => {
    const studentName = namesHidden ? '' : name
    const label = publicKey === server.publicKey ? campaignText.server : studentName
    return { key: publicKey, name: label, face, ...figures(tickets, blocks) }
  })
  if (isComplete) return rows
  const rest = (field: 'tickets' | 'blocks'): number =>
    Math.max(0, campaign[field] - shown.reduce((sum, leader) => sum + leader[field], 0))
  const name = campaignText.others(candidates - shown.length)
  return [...rows, { key: 'others', name, face: null, ...figures(rest('tickets'), rest('blocks')) }]
}

/** Returns the share that fills a bar. Tickets and blocks have one scale, so that the class can compare them. */
export const fullBarShare = (rows: readonly CampaignRow[]): number =>
  Math.max(Number.EPSILON, ...rows.flatMap(row => (row.face === null ? [] : [row.ticketShare, row.blockShare])))
