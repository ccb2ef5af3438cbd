/** Fills a new room's folder from a backup. */
import { importInto } from '../../backup/importNode.ts'
import type { VerifiedFile } from '../../backup/importNode.ts'
import type { Progress } from '../../backup/summary.ts'
import { withStore } from '../../backup/withStore.ts'
import type { ServerOptions } from '../../serverOptions.ts'

/**
 * The key is stored under the server's passphrase, whichever one the file has.
 * @throws StartError or StoreError
 */
export async function importRoom(
  folder: string,
  verified: VerifiedFile,
  server: ServerOptions,
  progress?: Progress
): Promise<void> {
  const transfer = { kind: 'import', file: verified.file } as const
  const options = { ...server, dataDirectory: folder, newNetwork: false, reopen: null, transfer }
  const decrypted = { ...verified, contents: { ...verified.contents, passphraseKey: null } }
  const isSealed = server.passphrase !== null && !server.openKey
  await withStore(options, store => importInto(store, decrypted, options, isSealed, progress))
}
