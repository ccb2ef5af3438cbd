/** Carries out the students' offers and the teacher's commands about applications. */
import type { ApiFailure, ApiResult } from '#bridge/apiResult'
import { checkAppFile } from '#bridge/apps/appFile'
import type { AppFile, ClassApps } from '#bridge/apps/apps'
import type { AppCommand } from '#bridge/apps/appSchemas'
import type { Status } from '#bridge/views/status'
import { featuresOf } from '#core/state/version'
import { HandledRequests } from '#node/classroom/handledRequests'
import type { HostedApp } from './appsFile'
import { newApp } from './hostedApps'
import type { Author, HostedApps } from './hostedApps'

/** The most bytes in all waiting offers. It is enough for a full hall's files of the usual size. */
export const MAX_OFFERED_BYTES = 16 * 1024 * 1024

const TOO_MANY_OFFERS: ApiFailure = {
  ok: false,
  code: 'too-many-offers',
  message: 'The server has no space for another offer. Ask the teacher to show or decline some, and try again.'
}
const NO_CHANNELS: ApiFailure = {
  ok: false,
  code: 'no-channels',
  message: 'This room has older rules, without the channels that applications need. Press “Next class” for a new room.'
}

type Room = Pick<Status, 'networkId' | 'room'>

export class ClassAppCommands {
  /** One for each student, oldest first. They stay in memory, and only the teacher can read them. */
  #offers: HostedApp[] = []
  #networkId = ''
  readonly #handled = new HandledRequests<ApiFailure | null>()

  constructor(private readonly hosted: HostedApps) {}

  offer(file: AppFile, student: Author, room: Room): ApiResult<ClassApps> {
    this.#enter(room)
    const unusable = checkAppFile(file)
    if (unusable !== null) return unusable
    const offers = [...this.#offers.filter(({ authorKey }) => authorKey !== student.publicKey), newApp(file, student)]
    const bytes = offers.reduce((sum, { html }) => sum + Buffer.byteLength(html), 0)
    if (bytes > MAX_OFFERED_BYTES) return TOO_MANY_OFFERS
    this.#offers = offers
    return { ok: true, value: { hosted: [], offers: [] } }
  }

  async fromTeacher(command: AppCommand, room: Room): Promise<ApiResult<ClassApps>> {
    this.#enter(room)
    if (command.kind !== 'read') {
      const failure = await this.#handled.once(command.requestId, () => this.#execute(command, room))
      return failure ?? { ok: true, value: this.#lists() }
    }
    const file = this.#read(command.id)
    return file.ok ? { ok: true, value: { ...this.#lists(), file: file.value } } : file
  }

  /** The next class starts without this one's offers. */
  #enter({ networkId }: Room): void {
    if (networkId !== this.#networkId) this.#offers = []
    this.#networkId = networkId
  }

  #lists(): ClassApps {
    return { hosted: this.hosted.list(), offers: this.#offers.map(({ id, title, author }) => ({ id, title, author })) }
  }

  #findOffer(id: string): HostedApp | undefined {
    return this.#offers.find(offer => offer.id === id)
  }

  #dropOffer(id: string): void {
    this.#offers = this.#offers.filter(offer => offer.id !== id)
  }

  #read(id: string): ApiResult<AppFile> {
    const offer = this.#findOffer(id)
    if (offer === undefined) return this.hosted.file(id)
    return { ok: true, value: { fileName: offer.fileName, html: offer.html } }
  }

  async #execute(command: AppCommand, room: Room): Promise<ApiFailure | null> {
    switch (command.kind) {
      case 'add':
      case 'offer':
        return checkAppFile(command.file) ?? this.hosted.add(newApp(command.file, null))
      case 'show':
        return this.#show(command.id, room)
      case 'hide':
        return this.hosted.hide()
      case 'reset':
        return this.hosted.reset(command.id)
      case 'withdraw':
        if (this.#findOffer(command.id) === undefined) return this.hosted.withdraw(command.id)
        this.#dropOffer(command.id)
        return null
      case 'list':
      case 'read':
        return null
    }
  }

  async #show(id: string, { networkId, room }: Room): Promise<ApiFailure | null> {
    if (!featuresOf(room.rules).channels) return NO_CHANNELS
    const offer = this.#findOffer(id)
    if (offer !== undefined) {
      const failure = await this.hosted.add(offer)
      if (failure !== null) return failure
      this.#dropOffer(id)
    }
    return this.hosted.show(id, networkId)
  }
}
