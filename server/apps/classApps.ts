/** Carries out the students' offers and the teacher's commands about applications. */
import type { ApiFailure, ApiResult } from '#shared/apiResult'
import { checkAppFile } from '#shared/apps/appFile'
import type { AppFile, ClassApps } from '#shared/apps/apps'
import type { AppCommand } from '#shared/apps/appSchemas'
import type { NameOf } from '#shared/classroom/typedNames'
import type { Status } from '#shared/views/status'
import { featuresOf } from '#core/state/version'
import { HandledRequests } from '#classHost/handledRequests'
import type { HostedApp } from './appsFile'
import { titleOf } from './appTitle'
import { creditOf, newApp, UNKNOWN_APP } from './hostedApps'
import type { Author, HostedApps } from './hostedApps'

/** The most bytes in all waiting offers. It is enough for a full hall's files of the usual size. */
export const MAX_OFFERED_BYTES = 64 * 1024 * 1024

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

type Acceptance = Extract<AppCommand, { kind: 'accept' | 'show' }>
type Room = Pick<Status, 'networkId' | 'room'>

export class ClassAppCommands {
  /** One for each student, and the teacher's own files, oldest first. They stay in memory, and only the teacher can read them. */
  #offers: HostedApp[] = []
  #networkId = ''
  readonly #handled = new HandledRequests<ApiFailure | null>()

  /** @param nameOf returns an author's typed name, which is not stored with a file */
  constructor(
    private readonly hosted: HostedApps,
    private readonly nameOf?: NameOf
  ) {}

  offer(file: AppFile, student: Author, room: Room): ApiResult<ClassApps> {
    this.#enter(room)
    const others = this.#offers.filter(({ authorKey }) => authorKey !== student.publicKey)
    return this.#addOffer(file, student, others) ?? { ok: true, value: { hosted: [], offers: [] } }
  }

  /** An edited file replaces its waiting version, so that the teacher cannot accept the old one by mistake. */
  #stage(file: AppFile): ApiFailure | null {
    const earlier = this.#stagedWithTitle(titleOf(file)).find(({ fileName }) => fileName === file.fileName)
    const others = this.#offers.filter(offer => offer !== earlier)
    return this.#addOffer(file, null, others)
  }

  #stagedWithTitle(title: string): HostedApp[] {
    return this.#offers.filter(offer => offer.authorKey === null && offer.title === title)
  }

  #addOffer(file: AppFile, author: Author | null, others: readonly HostedApp[]): ApiFailure | null {
    const unusable = checkAppFile(file)
    if (unusable !== null) return unusable
    const offers = [...others, newApp(file, author)]
    const bytes = offers.reduce((sum, { html }) => sum + Buffer.byteLength(html), 0)
    if (bytes > MAX_OFFERED_BYTES) return TOO_MANY_OFFERS
    this.#offers = offers
    return null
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
    const offers = this.#offers.map(offer => {
      const { id } = offer
      const author = creditOf(offer, this.nameOf)
      const isAmbiguous = author === null && this.#stagedWithTitle(offer.title).length > 1
      const title = isAmbiguous ? `${offer.title} (${offer.fileName})` : offer.title
      const earlier = this.hosted.earlierVersionOf(offer)
      if (earlier === undefined || earlier.html === offer.html) return { id, title, author }
      return { id, title, author, replaces: this.hosted.listedTitleOf(earlier) }
    })
    return { hosted: this.hosted.list(this.nameOf), offers }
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
      case 'stage':
        return this.#stage(command.file)
      case 'accept':
      case 'show':
        return this.#accept(command, room)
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

  async #accept({ kind, id, keepsEarlier }: Acceptance, { networkId, room }: Room): Promise<ApiFailure | null> {
    if (kind === 'show' && !featuresOf(room.rules).channels) return NO_CHANNELS
    const offer = this.#findOffer(id)
    if (offer === undefined) return kind === 'show' ? this.hosted.show(id, networkId) : UNKNOWN_APP
    const { fileName } = this.hosted.earlierVersionOf(offer) ?? offer
    const app = keepsEarlier === true ? this.hosted.withFreeName(offer) : { ...offer, fileName }
    const failure = await this.hosted.add(app)
    if (failure !== null) return failure
    this.#dropOffer(id)
    return kind === 'show' ? this.hosted.show(this.hosted.idOf(app), networkId) : null
  }
}
