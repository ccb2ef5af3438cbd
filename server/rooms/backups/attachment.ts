/** Names a downloaded backup after its room. */

/** The most characters that a file's name takes from the title. At four bytes each, they fit any file system. */
const MAX_TITLE_CHARACTERS = 50

/** Returns a `content-disposition` (RFC 6266). Only the title's letters and digits reach the header. */
export function attachmentOf(title: string | null, now: Date): string {
  const words = (title ?? '').match(/[\p{L}\p{M}\p{N}]+/gu) ?? []
  const start = Array.from(words.join('-')).slice(0, MAX_TITLE_CHARACTERS).join('') || 'room'
  const name = `${start}-${now.toISOString().slice(0, 'yyyy-mm-dd'.length)}.node`
  return `attachment; filename="${name.replaceAll(/[^\w.-]/gu, '_')}"; filename*=UTF-8''${encodeURIComponent(name)}`
}
