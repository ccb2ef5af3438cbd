/** Dates in the teacher's time zone, written so that columns and files sort by them. */

/** Swedish writes a local time as ISO 8601 does. */
const isoTimeOf = (at: number): string => new Date(at).toLocaleString('sv')

/** @returns a date such as 2026-09-14 */
export const dayOf = (at: number): string => isoTimeOf(at).slice(0, 10)

/** @returns a time that a file's name can hold, such as 2026-09-14-1005 */
export const fileStampOf = (at: number): string => isoTimeOf(at).slice(0, 16).replace(' ', '-').replace(':', '')
