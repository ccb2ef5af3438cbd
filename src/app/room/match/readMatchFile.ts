import { MAX_MATCH_FILE_BYTES, parseMatchFile } from '#shared/match/matchFile'
import type { SavedMatch } from '#shared/match/matchFile'
import { plainTextOf } from '#shared/text/fileText'
import { savedMatchText as text } from '../../i18n/agent/savedMatch.ts'

/** @returns the match, or a sentence that says why the file is none */
export async function readMatchFile(file: File): Promise<SavedMatch | string> {
  if (file.size > MAX_MATCH_FILE_BYTES) return text.tooLarge(file.name, MAX_MATCH_FILE_BYTES)
  const bytes = await file.arrayBuffer().catch(() => null)
  if (bytes === null) return text.unreadable(file.name)
  const content = plainTextOf(file.name, bytes)
  if (!content.ok) return content.message
  const parsed = parseMatchFile(content.value)
  return parsed.ok ? parsed.value : text.refused(file.name, parsed.detail)
}
