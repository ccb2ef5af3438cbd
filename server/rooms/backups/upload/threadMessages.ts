/** What the server and the thread that restores an uploaded backup tell each other. */
import type { ServerOptions } from '../../../serverOptions.ts'
import type { Refusal } from '../../refusal.ts'
import type { RoomRecord } from '../../stored/roomRecord.ts'

export interface RestoreJob {
  file: string
  /** The passphrase that the operator has typed, or ''. The server's own is tried too. */
  passphrase: string
  options: ServerOptions
}

/** What a verified backup says of its room. */
export interface UploadedRoom {
  name: string | null
  record: RoomRecord | null
  /** In hex. */
  publicKey: string
  /** The name of the key's file in `promises/`. */
  watermarkName: string
}

/** After `verified`, the thread waits for a folder. */
export type ToThread = { kind: 'import'; folder: string } | { kind: 'stop' }

export type FromThread =
  | { kind: 'progress'; fraction: number }
  | { kind: 'verified'; room: UploadedRoom }
  | { kind: 'imported' }
  | { kind: 'refused'; refusal: Refusal }
