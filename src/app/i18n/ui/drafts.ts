/** Text for the earlier versions of a draft, which every editor lists. */
import { plural } from '../en.ts'

export const draftText = {
  earlier: 'Earlier versions',
  summary: (versions: number) => `${versions} kept`,
  version: (at: number, description: string) =>
    `${new Date(at).toLocaleString('en-GB', { dateStyle: 'medium', timeStyle: 'medium' })}, ${description}`,
  lines: (text: string) => plural(text.trim().split('\n').length, 'line'),
  restore: 'Restore'
}
