import type { ApiResult } from '#shared/apiResult'
import { UPLOAD_PART_BYTES } from '#shared/rooms/roomsApi'
import type { MadeRoom } from '#shared/rooms/roomsApi'
import { restoreRoomText } from '../i18n/rooms/restoreRoom.ts'
import { askServer, sendUploadPart } from '../session/roomsClient.ts'

/** The pause between two questions about a restore's progress. */
const POLL_MS = 500

const CANCELLED = { ok: false, code: 'cancelled', message: restoreRoomText.cancelled } as const

/** One file on its way to becoming a room. After a failure, `restore` continues without sending a part twice. */
export class BackupUpload {
  stage = $state<'uploading' | 'restoring'>('uploading')
  /** The part of the stage that is done, from 0 to 1. */
  fraction = $state(0)
  readonly #server: URL
  readonly #secret: string
  readonly #file: Blob
  #id: string | null = null
  #sent = 0
  #isDiscarded = false

  constructor(server: URL, secret: string, file: Blob) {
    this.#server = server
    this.#secret = secret
    this.#file = file
  }

  async restore(passphrase: string): Promise<ApiResult<MadeRoom>> {
    this.#isDiscarded = false
    const uploaded = await this.#upload()
    const result = uploaded.ok ? await this.#awaitRoom(uploaded.value, passphrase) : uploaded
    if (result.ok) return result
    if (result.code === 'unknown-upload') this.#id = null
    if (!this.#wasDiscarded()) return result
    // The server may have begun the upload since.
    this.discard()
    return CANCELLED
  }

  /** Stops the work, and lets the server delete what it has received. */
  discard(): void {
    this.#isDiscarded = true
    if (this.#id !== null) void askServer(this.#server, this.#secret, { kind: 'discard-upload', id: this.#id })
    this.#id = null
  }

  #wasDiscarded(): boolean {
    return this.#isDiscarded
  }

  /** @returns the upload's id */
  async #upload(): Promise<ApiResult<string>> {
    const { size } = this.#file
    this.stage = 'uploading'
    if (this.#id === null) {
      this.fraction = this.#sent = 0
      const begun = await askServer(this.#server, this.#secret, { kind: 'begin-upload', bytes: size })
      if (!begun.ok) return begun
      this.#id = begun.value.id
    }
    const id = this.#id
    while (this.#sent < size && !this.#isDiscarded) {
      const part = this.#file.slice(this.#sent, this.#sent + UPLOAD_PART_BYTES)
      const result = await sendUploadPart(this.#server, this.#secret, { id, offset: this.#sent }, part)
      if (!result.ok) return result
      this.#sent += part.size
      this.fraction = this.#sent / size
    }
    return this.#isDiscarded ? CANCELLED : { ok: true, value: id }
  }

  async #awaitRoom(id: string, passphrase: string): Promise<ApiResult<MadeRoom>> {
    this.stage = 'restoring'
    this.fraction = 0
    let progress = await askServer(this.#server, this.#secret, { kind: 'restore', id, passphrase })
    while (progress.ok) {
      if (progress.value.room !== null) return { ok: true, value: progress.value.room }
      this.fraction = progress.value.fraction
      await new Promise(resolve => setTimeout(resolve, POLL_MS))
      progress = await askServer(this.#server, this.#secret, { kind: 'restore-progress', id })
    }
    return progress
  }
}
