/** Reads the files of one attempt, and ranks them by how likely each is to be the protocol. */
import { isTypeScript } from '#shared/contest/contestEntrants'
import type { ProtocolFile } from '#shared/workbench/protocolFile'
import type { OwnFile } from '../../submissions/attempts.ts'
import { CODE, COPY_SUFFIX, isHelper, isZip } from '../../submissions/submittedFiles.ts'
import { readProtocol } from './protocols.ts'

/** The files of one student that `quorumble check` reads in search of the protocol. */
const MAX_STUDENT_FILES = 200

/** The kinds of file, from the likeliest protocol to the least likely. */
export const RANK = { protocol: 0, typeScript: 1, protocolInTests: 2, unopened: 3, code: 4, notCode: 5, helper: 6 }

export const USUAL_NAME = new RegExp(`(?:^|/)protocol${COPY_SUFFIX}\\.m?js$`, 'i')
/** Every finished protocol has these words. */
const PROTOCOL_WORDS = [/\bexports?\b/, /\bstart\b/, /\breceive\b/]

/** `file` is the contents, or a sentence that says why they cannot be a protocol. */
export type Candidate = OwnFile & { file: ProtocolFile | string; rank: number }

const isUnopened = ({ name, problem }: OwnFile): boolean => isZip(name) || problem !== undefined

/**
 * @param matches tests a name against the pattern of `--file`, if there is one
 * @returns the files that may be the protocol, likeliest first, and a sentence if there were too many to read
 */
export async function readCandidates(
  files: OwnFile[],
  matches: ((name: string) => boolean) | null
): Promise<{ ranked: Candidate[]; overLimit: string | null }> {
  const isWanted = (file: OwnFile): boolean => {
    if (isUnopened(file)) return true
    if (matches !== null) return matches(file.name)
    return file.isNamed === true || file.isLoose === true || CODE.test(file.name)
  }
  const wanted = files.filter(isWanted).sort((a, b) => a.parts.length - b.parts.length)
  // Files with the usual name have a limit of their own, so that a copied library cannot hide them.
  const usual = wanted.slice(MAX_STUDENT_FILES).filter(({ name }) => USUAL_NAME.test(name))
  const toRead = [...wanted.slice(0, MAX_STUDENT_FILES), ...usual.slice(0, MAX_STUDENT_FILES)]

  const ranked: Candidate[] = []
  for (const candidate of toRead) {
    const file = await readProtocol(candidate)
    ranked.push({ ...candidate, file, rank: rankOf(candidate, file) })
  }
  ranked.sort((a, b) => a.rank - b.rank)
  const tooMany = `The submission has more than the limit of ${MAX_STUDENT_FILES} code files. Name the protocol with --file.`
  return { ranked, overLimit: toRead.length < wanted.length ? tooMany : null }
}

function rankOf(candidate: OwnFile, file: ProtocolFile | string): number {
  const { name } = candidate
  const hasHandlers = typeof file !== 'string' && PROTOCOL_WORDS.every(word => word.test(file.source))
  if (hasHandlers || USUAL_NAME.test(name)) {
    if (isHelper(name)) return RANK.protocolInTests
    return isTypeScript(name) ? RANK.typeScript : RANK.protocol
  }
  if (isUnopened(candidate)) return RANK.unopened
  if (!CODE.test(name)) return RANK.notCode
  return isHelper(name) ? RANK.helper : RANK.code
}
