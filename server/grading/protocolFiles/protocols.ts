/** Recognises and reads protocols among the files that students hand in. */
import { decodeTextFile, documentFormatOf } from '#shared/text/fileText'
import { parseProtocolFile } from '#shared/workbench/protocolFile'
import type { ProtocolFile } from '#shared/workbench/protocolFile'
import { fileIn, stemOf } from '../../submissions/entries.ts'
import type { Entry } from '../../submissions/entries.ts'
import { CODE, isCodeOrZip, isSupport, isZip, OTHER_FORMAT } from '../../submissions/submittedFiles.ts'
import type { SubmittedFile } from '../../submissions/submittedFiles.ts'
import type { Work } from '../../submissions/work.ts'

/** The size of a file that `quorumble check` reads. It holds the longest protocol and its scenario in UTF-16. */
const MAX_FILE_BYTES = 1024 * 1024

export const PROTOCOLS: Work = {
  noun: 'protocol',
  fileTypes: '.js files',
  isSource: path => CODE.test(path),
  isSupport,
  isOneProject
}

/** Recognises even an unfinished protocol. */
export const beginsProtocol = (file: ProtocolFile | string): boolean =>
  typeof file !== 'string' && /\bexport\s+(?:function|const)\s+(?:start|receive|model)\b/.test(file.source)

/** @returns the file's contents, or a sentence that says why it is not a protocol */
export async function readProtocol(file: SubmittedFile): Promise<ProtocolFile | string> {
  const bytes = await file.read(MAX_FILE_BYTES)
  if (typeof bytes === 'string') return bytes
  const text = decodeTextFile(bytes)
  if (text?.trim() === '') return 'The file is empty. Check that the protocol was saved.'
  if (isZip(file.path))
    return 'The archive is inside the student’s own archive. Hand in one archive, without others in it.'
  if (documentFormatOf(bytes) !== null || OTHER_FORMAT.test(text ?? ''))
    return 'The file is a document, a web page or an archive. Save the protocol as plain text, or use a .zip archive.'
  if (text === null) return 'The file is saved in an old encoding (“ANSI”), or is not text. Save the protocol as UTF-8.'
  return parseProtocolFile(text)
}

async function isOneProject(folder: Entry, entries: Entry[], mayBeOneUpload: boolean): Promise<boolean> {
  const code = entries.filter(({ name, isFolder }) => !isFolder && isCodeOrZip(name))
  // A class may lie beside the teacher's starter project, so this comes before the signs of a project.
  if (await areStudentFiles(code)) return false
  if (entries.some(({ name, isFolder }) => isFolder && name === 'src')) return true

  const hasPackage = fileIn(folder, 'package.json') !== undefined
  const hasProtocol = code.some(({ name }) => stemOf(name) === 'protocol')
  if (hasPackage && hasProtocol) return true

  const resemblesProject = hasPackage || hasProtocol || entries.length <= 1
  return mayBeOneUpload && resemblesProject
}

/** Whether several files have names of their own, such as `ada.js`, and one of those may hold a protocol. */
async function areStudentFiles(code: Entry[]): Promise<boolean> {
  const personal = code.filter(({ name }) => stemOf(name) !== 'protocol' && !isSupport(name))
  if (personal.length < 2) return false
  for (const file of personal.flatMap(({ files }) => files)) {
    if (isZip(file.path) || beginsProtocol(await readProtocol(file))) return true
  }
  return false
}
