/** Reads protocols and assignments from files and links, and writes links. A link carries the text of a file. */
import { decodeTextFile, documentFormatOf } from '#shared/text/fileText'
import { packText, unpackText } from '#shared/text/packedText'
import { formatProtocolFile, parseProtocolFile } from '#shared/workbench/protocolFile'
import { WORKBENCH_LIMITS, type Scenario } from '#shared/workbench/workbench'

export const ASSIGNMENT_ADDRESS = '#/lab/assignment'
const LINK_VERSION = '1'
/** The longest packed code in a link, as for a shared agent. Chat apps cut longer links. */
export const MAX_PACKED_LENGTH = 32_000
/** The most bytes in a file, or characters in a link: the longest code and counterexample in UTF-16. */
const MAX_FILE_SIZE = 1_000_000

export type Opened = ReturnType<typeof parseProtocolFile> | 'damagedLink' | 'newerLink' | 'tooLarge' | 'notText'

/** @returns the link's query, or null if it would be too long */
export async function formatQuery(source: string, scenario: Scenario | null): Promise<string | null> {
  const code = await packText(formatProtocolFile(source, scenario))
  return code.length > MAX_PACKED_LENGTH ? null : `v=${LINK_VERSION}&code=${code}`
}

/** @returns null if the query carries no code */
export async function openQuery(query: string): Promise<Opened | null> {
  const values = new URLSearchParams(query)
  const version = values.get('v')
  const code = values.get('code')
  if (code === null) return null
  if (version !== LINK_VERSION) return version === null ? 'damagedLink' : 'newerLink'
  const file = await unpackText(code, MAX_FILE_SIZE)
  return file === null ? 'damagedLink' : parseProtocolFile(file)
}

export const assignmentAddress = async (file: string): Promise<string> =>
  `${ASSIGNMENT_ADDRESS}/${await packText(file)}`

export const fileNameOf = (title: string, extension: string): string =>
  `${
    title
      .toLowerCase()
      .match(/[\p{L}\p{M}\p{N}]+/gu)
      ?.join('-') ?? 'protocol'
  }.${extension}`

/** An assignment becomes the address of its screen, which also reports its mistakes. */
export async function openFile(file: Blob & { name?: string }): Promise<Opened | { address: string }> {
  if (file.size > MAX_FILE_SIZE) return 'tooLarge'
  const bytes = new Uint8Array(await file.arrayBuffer().catch(() => new ArrayBuffer(0)))
  const content = documentFormatOf(bytes) === null ? decodeTextFile(bytes) : null
  if (content === null || content.trim() === '') return 'notText'
  // Notepad may add ".txt" to the name, and a learning platform may replace it.
  if (/\.toml(\.txt)?$/i.test(file.name ?? '') || /^starter\s*=\s*'''/m.test(content))
    return content.length > WORKBENCH_LIMITS.sourceLength ? 'tooLarge' : { address: await assignmentAddress(content) }
  const opened = parseProtocolFile(content)
  return opened.source.length > WORKBENCH_LIMITS.sourceLength ? 'tooLarge' : opened
}
