import type { NodeStore } from '#node/ports'
import { consoleReporter } from '#platform/server/output'
import { lockDataDirectory } from '../data/dataDirectory.ts'
import { openStore } from '../data/openStore.ts'
import { refuseDeniedFiles } from '../data/permissions.ts'
import type { ServerOptions } from '../serverOptions.ts'

/**
 * Gives a one-off command the store, and keeps servers out of the data folder until it has finished.
 * @throws StartError if the folder is in use or the store cannot be opened
 */
export async function withStore<T>(options: ServerOptions, work: (store: NodeStore) => Promise<T>): Promise<T> {
  refuseDeniedFiles(options.dataDirectory)
  await using resources = new AsyncDisposableStack()
  resources.defer(await lockDataDirectory(options.dataDirectory))
  const store = await openStore(options, consoleReporter, options.transfer?.kind === 'import')
  resources.defer(() => store.close())
  return await work(store)
}
