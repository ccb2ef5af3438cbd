/** Carries out the students' offers and the teacher's commands about applications. */
import type { ApiFailure, ApiResult } from '#shared/apiResult'
import { checkAppFile } from '#shared/apps/appFile'
import type { AppFile, ClassApps } from '#shared/apps/apps'
import type { AppCommand } from '#shared/apps/appSchemas'
import type { NameOf } from '#shared/classroom/typedNames'
import type { Status } from '#shared/views/status'
import { featuresOf } from '#core/state/version'
import { HandledRequests } from '#classHost/handledRequests'
import type { HostedApp } from './appsFile.ts'
import { creditOf, newApp, UNKNOWN_APP } from './hostedApps.ts'
import type { Author, HostedApps } from './hostedApps.ts'

const NO_CHANNELS: ApiFailure = {
  ok: false,
  code: 'no-channels',
  message:
    'This room has older rules, without the channels that applications need. Under “This room…”, start another one.'
}

type Acceptance = Extract<AppCommand, { kind: 'accept' | 'show' }>
type Room = Pick<Status, 'networkId' | 'room'>

export class ClassAppCommands {
  private readonly hosted: HostedApps
  private readonly nameOf?: NameOf
  readonly #handled = new HandledRequests<ApiFailure | null>()

  /** @param nameOf returns an author's typed name, which is not stored with a file */
  constructor(hosted: HostedApps, nameOf?: NameOf) {
    this.hosted = hosted
    this.nameOf = nameOf
  }

  async offer(file: AppFile, student: Author, room: Room): Promise<ApiResult<ClassApps>> {
    const isReplaced = ({ authorKey }: HostedApp): boolean => authorKey === student.publicKey
    const failure =
      checkAppFile(file) ??
      (await this.#enter(room)) ??
      (await this.hosted.addOffer(newApp(file, student), room.networkId, isReplaced))
    return failure ?? { ok: true, value: { hosted: [], offers: [] } }
  }

  /** An edited file replaces its waiting version, so that the teacher cannot accept the old one by mistake. */
  #stage(file: AppFile, { networkId }: Room): Promise<ApiFailure | null> {
    const app = newApp(file, null)
    const isReplaced = ({ authorKey, title, fileName }: HostedApp): boolean =>
      authorKey === null && title === app.title && fileName === app.fileName
    return this.hosted.addOffer(app, networkId, isReplaced)
  }

  #stagedWithTitle(title: string): HostedApp[] {
    return this.hosted.offers.filter(offer => offer.authorKey === null && offer.title === title)
  }

  async fromTeacher(command: AppCommand, room: Room): Promise<ApiResult<ClassApps>> {
    const entryFailure = await this.#enter(room)
    if (entryFailure !== null) return entryFailure
    if (command.kind !== 'read') {
      const failure = await this.#handled.once(command.requestId, () => this.#execute(command, room))
      return failure ?? { ok: true, value: this.#lists() }
    }
    const file = this.#read(command.id)
    return file.ok ? { ok: true, value: { ...this.#lists(), file: file.value } } : file
  }

  /** A new room starts without this one's offers. */
  #enter({ networkId }: Room): Promise<ApiFailure | null> {
    return this.hosted.dropOffers(offer => offer.networkId !== networkId)
  }

  #lists(): ClassApps {
    const offers = this.hosted.offers.map(offer => {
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
    return this.hosted.offers.find(offer => offer.id === id)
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
        return checkAppFile(command.file) ?? this.#stage(command.file, room)
      case 'accept':
      case 'show':
        return this.#accept(command, room)
      case 'hide':
        return this.hosted.hide()
      case 'reset':
        return this.hosted.reset(command.id)
      case 'withdraw':
        if (this.#findOffer(command.id) === undefined) return this.hosted.withdraw(command.id)
        return this.hosted.dropOffers(({ app }) => app.id === command.id)
      case 'list':
      case 'read':
        return null
    }
  }

  async #accept({ kind, id, keepsEarlier }: Acceptance, { networkId, room }: Room): Promise<ApiFailure | null> {
    if (kind === 'show' && !featuresOf(room.rules).channels) return NO_CHANNELS
    if (this.#findOffer(id) === undefined) return kind === 'show' ? this.hosted.show(id, networkId) : UNKNOWN_APP
    const hostedId = await this.hosted.acceptOffer(id, keepsEarlier === true)
    if (!hostedId.ok) return hostedId
    return kind === 'show' ? this.hosted.show(hostedId.value, networkId) : null
  }
}
