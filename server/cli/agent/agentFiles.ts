/** Recognises and reads agents among the files that students hand in. */
import { MAX_AGENT_FILE_BYTES } from '#shared/contest/contest'
import type { Entrant } from '#shared/contest/contest'
import { agentPartOf, failedEntrant, readEntrant } from '#shared/contest/contestEntrants'
import type { AgentFile } from '#shared/contest/contestEntrants'
import { decodeTextFile } from '#shared/text/fileText'
import type { Entry } from '../../submissions/entries.ts'
import { CODE, isSupport, isZip, OTHER_FORMAT, tooLarge } from '../../submissions/submittedFiles.ts'
import type { SubmittedFile } from '../../submissions/submittedFiles.ts'
import type { Work } from '../../submissions/work.ts'

/** The names of a project's files, as opposed to those of students. */
const USUAL_NAME = /(?:^|\/)(?:agent|bot|config|index|main|mine|script)\.[^/]+$/i
const TOOL_CONFIGURATION = /(?:^|\/)(?:bunfig|cargo|mise|netlify|pyproject|wrangler)\.toml$/i

export const isConfiguration = (path: string): boolean => agentPartOf(path) === 'toml'
/** Such as the file that `--new` writes beside the starter. It holds no code, so it is left out without a word. */
export const isDeclarations = (path: string): boolean => /\.d\.[cm]?ts$/i.test(path)
export const hasUsualName = (path: string): boolean => USUAL_NAME.test(path)

export const AGENTS: Work = {
  noun: 'agent',
  fileTypes: '.toml or .js files',
  isSource: path => CODE.test(path) || isConfiguration(path),
  isSupport: path => (isConfiguration(path) ? TOOL_CONFIGURATION.test(path) : isSupport(path)),
  isOneProject
}

/** Judges by names alone, because no file may be read before the entrants are counted. */
function isOneProject(_folder: Entry, entries: Entry[], mayBeOneUpload: boolean): boolean {
  const personal = entries
    .filter(({ name, isFolder }) => !isFolder && (AGENTS.isSource(name) || isZip(name)))
    .filter(({ name }) => !hasUsualName(name) && !AGENTS.isSupport(name))
  const owners = new Set(personal.map(({ name }) => ownerOf(name))).size
  if (mayBeOneUpload) return owners <= 1
  return owners === 0 && entries.some(({ name, isFolder }) => isFolder && name === 'src')
}

/** Removes the extensions of an agent's file, so that `ada.toml.txt` and `ada.ts` are both Ada's. */
export const ownerOf = (name: string): string => name.replace(/\.(?:toml|[cm]?[jt]s)(?:\.txt)?$/i, '')

/** @returns an empty string if the file cannot be read as text */
export async function sourceOf(file: SubmittedFile): Promise<string> {
  const bytes = await file.read(MAX_AGENT_FILE_BYTES)
  return typeof bytes === 'string' ? '' : (decodeTextFile(bytes) ?? '')
}

/** @param files a script, a configuration, or one of each */
export async function readAgent(name: string, files: readonly SubmittedFile[]): Promise<Entrant> {
  const contents: AgentFile[] = []
  for (const file of files) {
    const { path, problem } = file
    if (problem !== undefined) return failedEntrant(name, `${path}: ${problem}`)
    if (isZip(path))
      return failedEntrant(name, `${path} is inside another archive. Hand in one archive, without others in it.`)
    const bytes = await file.read(MAX_AGENT_FILE_BYTES)
    const size = bytes === tooLarge(MAX_AGENT_FILE_BYTES) ? Infinity : bytes.length
    contents.push({ path, size, read: () => Promise.resolve(bytes) })
  }
  const entrant = await readEntrant(name, contents)
  const { script } = entrant.program
  const failed = (cause: string): Entrant => failedEntrant(name, `${entrant.files?.script} ${cause}`, entrant.files)
  if (script?.trim() === '') return failed('is empty. Check that the agent was saved.')
  if (OTHER_FORMAT.test(script ?? '')) return failed('is a web page or a document. Save the agent as plain text.')
  return entrant
}
