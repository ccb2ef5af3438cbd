/** The entry of the thread that verifies an uploaded backup, and then imports it into the folder that it is given. */
import { parentPort, workerData } from 'node:worker_threads'
import { decodeGenesis } from '#core/chain/genesis'
import { publicKeyOf } from '#core/crypto/ed25519'
import { toHex } from '#core/encoding/bytes'
import { isAuthority } from '#core/transactions/rule'
import { StoreError } from '#node/ports'
import { watermarkFileName } from '#node/storage/watermarkFileName'
import { isNodeFile } from '../../../backup/backupFile.ts'
import { roomIn } from '../../../backup/companionFiles.ts'
import { verifyFile } from '../../../backup/importNode.ts'
import type { VerifiedFile } from '../../../backup/importNode.ts'
import { walkedFraction } from '../../../backup/summary.ts'
import type { Progress } from '../../../backup/summary.ts'
import { importRoom } from '../restoredRoom.ts'
import type { FromThread, RestoreJob, ToThread, UploadedRoom } from './threadMessages.ts'
import { refusal, RefusalError } from '../../refusal.ts'
import type { Refusal } from '../../refusal.ts'
import { PassphraseError, StartError } from '../../../startError.ts'

const NO_BACKUP = refusal(
  400,
  'bad-backup',
  'This file is not a backup. Choose one that was downloaded from a room, or written by --backup.'
)
const NO_KEY = refusal(
  400,
  'bad-backup',
  'This file lacks the key of the room’s authority, so the room could not continue here. Download a backup from the server that founded the room, or export it there with --with-key.'
)
const NEEDS_PASSPHRASE = refusal(
  400,
  'needs-passphrase',
  'This backup is encrypted. Enter the passphrase that it was made with.'
)
const WRONG_PASSPHRASE = refusal(
  400,
  'wrong-passphrase',
  'The passphrase is wrong, or the file has been modified. Enter the passphrase that the backup was made with.'
)
const STOPPED = refusal(503, 'stopped', 'The restore was stopped, and nothing has changed. Start it again.')

const { file, options, passphrase } = workerData as RestoreJob
const port = parentPort!
const post = (message: FromThread): void => port.postMessage(message)
const folder = Promise.withResolvers<string | null>()
let isStopped = false

port.on('message', (message: ToThread) => {
  isStopped ||= message.kind === 'stop'
  folder.resolve(message.kind === 'import' ? message.folder : null)
})

/** The history is walked twice, and each walk counts as half of the work. */
const progressFrom =
  (start: number): Progress =>
  (_, walk) =>
  () => {
    if (isStopped) throw new RefusalError(STOPPED)
    post({ kind: 'progress', fraction: start + walkedFraction(walk) / 2 })
  }

async function verify(): Promise<VerifiedFile> {
  if (!(await isNodeFile(file))) throw new RefusalError(NO_BACKUP)
  const ofServer = options.passphrase === null ? [] : [options.passphrase, ...(options.legacyPassphrases ?? [])]
  const [first = null, ...others] = passphrase === '' ? ofServer : [passphrase, ...ofServer]
  return verifyFile(file, { ...options, passphrase: first, legacyPassphrases: others }, progressFrom(0))
}

function describe({ companions, contents }: VerifiedFile): UploadedRoom {
  const identity = contents.key?.identity
  const genesis = decodeGenesis(contents.genesis)
  if (identity === undefined || !genesis.ok) throw new RefusalError(NO_KEY)
  const publicKey = publicKeyOf(identity.secretKey)
  // Any other key would start to sign at once, whatever became of the node from which it was exported.
  if (!isAuthority(genesis.value, publicKey)) throw new RefusalError(NO_KEY)
  const watermarkName = watermarkFileName(contents.genesis, identity)
  return { ...roomIn(companions), publicKey: toHex(publicKey), watermarkName }
}

function refusalFor(error: unknown): Refusal {
  if (error instanceof RefusalError) return error.refusal
  if (error instanceof PassphraseError) return passphrase === '' ? NEEDS_PASSPHRASE : WRONG_PASSPHRASE
  if (!(error instanceof StartError || error instanceof StoreError)) throw error
  return refusal(400, 'not-restored', error.message.replaceAll(file, 'The file'))
}

try {
  const verified = await verify()
  post({ kind: 'verified', room: describe(verified) })
  const target = await folder.promise
  if (target === null) throw new RefusalError(STOPPED)
  await importRoom(target, verified, options, progressFrom(1 / 2))
  post({ kind: 'imported' })
} catch (error) {
  post({ kind: 'refused', refusal: refusalFor(error) })
} finally {
  port.close()
}
