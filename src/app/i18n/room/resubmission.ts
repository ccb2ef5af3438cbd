/** Text for the report on the transfers that were sent again after the user rejoined a room. */
import type { ResubmissionReport } from '#shared/chain/resubmission'

export const resubmissionText = {
  heading: 'Your discarded transactions',
  running:
    'Checking which of your transfers the room’s chain does not include. If your discarded chain was longer, this waits until the room’s chain is as long. Keep this page open.',
  summary: ({ resubmitted, alreadyIncluded, failed }: ResubmissionReport) =>
    `Resubmitted: ${resubmitted}. Already in the room’s chain: ${alreadyIncluded}. Not resubmitted: ${failed.reduce((sum, { count }) => sum + count, 0)}.`,
  failed: (count: number, reason: string) => `${count} not resubmitted: ${reason}`,
  nothing: 'The resubmission did not finish.',
  close: 'Close'
}
