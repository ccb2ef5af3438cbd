/** Implements the library's `checkProtocol`. */
import { parseProtocolFile } from '#shared/workbench/protocolFile'
import type { CheckProgress } from '#shared/workbench/workbench'
import { StartError } from '../cli/startError'
import { withWorkbench } from '../threads/workbenchThread'
import { gradeOf } from './protocolGrade'
import type { Grade } from './protocolGrade'
import { planSearch } from './protocolOptions'
import type { ProtocolOptions } from './protocolOptions'
import { searchProtocol, verifyChecks } from './protocolSearch'

export async function checkProtocol(text: unknown, options: unknown): Promise<Grade> {
  if (typeof text !== 'string')
    throw new StartError("The protocol must be a string of JavaScript. Read its file with readFile(path, 'utf8').")
  if (typeof options !== 'object' || options === null)
    throw new StartError('The options must be an object, such as { runs: 500 }.')
  const search = await planSearch(options)
  const { onProgress } = options as ProtocolOptions
  return withWorkbench(async client => {
    await verifyChecks(client, search)
    return new Promise<Grade>((resolve, reject) => {
      // An exception in the caller's function rejects the call instead of ending the process.
      const report = (progress: CheckProgress): void => {
        try {
          onProgress?.(progress)
        } catch (error) {
          reject(error instanceof Error ? error : new Error(String(error)))
        }
      }
      const file = parseProtocolFile(text)
      searchProtocol(client, file, search, report)
        .then(whole => gradeOf(client, file.source, search, whole, report))
        .then(resolve, reject)
    })
  })
}
