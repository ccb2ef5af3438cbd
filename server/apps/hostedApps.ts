/** The applications that the teacher or the operator has accepted, beside the examples, and the offers that wait. */
import { randomBytes } from 'node:crypto'
import type { ApiFailure, ApiResult } from '#shared/apiResult'
import { EXAMPLE_APPS, isExampleApp, MAX_HOSTED_APPS } from '#shared/apps/apps'
import type { AppFile, RoomApp, ShownApp } from '#shared/apps/apps'
import type { NameOf } from '#shared/classroom/typedNames'
import type { Hex } from '#shared/hex'
import { describeWriteFailure } from '#platform/server/atomicFile'
import { notSaved } from '../data/notSaved.ts'
import { describeAppsFailure, NO_APPS, readAppsFile, removeAppsDraft, writeAppsFile } from './appsFile.ts'
import type { AppsRecord, HostedApp } from './appsFile.ts'
import { titleOf } from './appTitle.ts'
import {
  describeOfferFailure,
  readOffers,
  removeOffer,
  removeOfferDrafts,
  syncOffers,
  writeOffer
} from './offersFolder.ts'
import type { Offer } from './offersFolder.ts'
import type { Reporter } from '../reporter.ts'

/** Enough random bytes that two ids or launches of one room never collide. */
const ID_BYTES = 6
/** It leaves space for a number and the extension within the longest file name. */
const MAX_STEM_LENGTH = 240
/** The most bytes in all waiting offers. It is enough for a full hall's files of the usual size. */
export const MAX_OFFERED_BYTES = 64 * 1024 * 1024

export const UNKNOWN_APP: ApiFailure = {
  ok: false,
  code: 'unknown-app',
  message: 'The server has no such application. It may have been withdrawn, or replaced by a newer version.'
}
const TOO_MANY_OFFERS: ApiFailure = {
  ok: false,
  code: 'too-many-offers',
  message: 'The server has no space for another offer. Ask the teacher to show or decline some, and try again.'
}
const TOO_MANY_APPS: ApiFailure = {
  ok: false,
  code: 'too-many-apps',
  message: `The server hosts ${MAX_HOSTED_APPS} applications, which is the maximum. Withdraw one on the teacher’s screen first.`
}

export interface Author {
  publicKey: string
  /** The name on the chain, because anyone can list the applications. */
  name: string
}

/** The fields of `apps.json` that a command replaces, or its refusal. */
type Change = Partial<AppsRecord> | ApiFailure

const randomId = (): string => randomBytes(ID_BYTES).toString('hex')

/** Each version of a file gets its own id, so the teacher shows exactly the version that they have tried. */
export function newApp(file: AppFile, author: Author | null): HostedApp {
  const credit = { author: author?.name ?? null, authorKey: author?.publicKey ?? null }
  return { ...file, ...credit, title: titleOf(file), id: randomId(), launch: randomId() }
}

export const creditOf = ({ author, authorKey }: HostedApp, nameOf?: NameOf): string | null =>
  (authorKey === null ? undefined : nameOf?.(authorKey)) ?? author

/** Returns a file's name without its extension, and without the number that `#withFreeName` adds. */
const stemOf = (fileName: string): string => fileName.replace(/(?: \(\d+\))?\.html?$/i, '').slice(0, MAX_STEM_LENGTH)

const isVersionOf = (app: HostedApp) => (other: HostedApp) =>
  other.authorKey === app.authorKey && other.fileName === app.fileName

/** The file also gets a new name, because its own may be the student's, or equal one of the teacher's. */
function withoutAuthor(app: HostedApp): HostedApp {
  const renamed = { ...app, author: null, authorKey: null, fileName: `application-${app.id}.html` }
  return { ...renamed, title: titleOf(renamed) }
}

/** Shorter names come first, which puts a numbered copy after its original. */
const byFileName = ({ fileName: a }: HostedApp, { fileName: b }: HostedApp): number =>
  a.length - b.length || (a < b ? -1 : 1)

export class HostedApps {
  private readonly dataDirectory: string
  private readonly report: Reporter
  #record = NO_APPS
  #offers: Offer[] = []
  #reportedFailure: string | null = null
  /** Resolves when the latest change has ended. It never rejects. */
  settled: Promise<unknown> = Promise.resolve()

  constructor(dataDirectory: string, report: Reporter) {
    this.dataDirectory = dataDirectory
    this.report = report
  }

  /** The caller must have locked the data folder. */
  load(): void {
    this.#record = readAppsFile(this.dataDirectory)
    this.#offers = readOffers(this.dataDirectory)
  }

  /** One for each student, and the teacher's own files, oldest first. Only the teacher may read them. */
  get offers(): HostedApp[] {
    return this.#offers.map(({ app }) => app)
  }

  addOffer(app: HostedApp, networkId: string, isReplaced: (other: HostedApp) => boolean): Promise<ApiFailure | null> {
    return this.#inTurn(async () => {
      const waiting = [...this.offers.filter(other => !isReplaced(other)), app]
      const bytes = waiting.reduce((sum, { html }) => sum + Buffer.byteLength(html), 0)
      if (bytes > MAX_OFFERED_BYTES) return TOO_MANY_OFFERS
      const offer = { networkId, number: (this.#offers.at(-1)?.number ?? 0) + 1, app }
      try {
        await writeOffer(this.dataDirectory, offer)
      } catch (error) {
        return this.#notSaved(error, describeOfferFailure(this.dataDirectory, error))
      }
      this.#reportedFailure = null
      this.#offers.push(offer)
      return this.#removeOffers(other => other !== offer && isReplaced(other.app))
    })
  }

  async dropOffers(isDropped: (offer: Offer) => boolean): Promise<ApiFailure | null> {
    return this.#offers.some(isDropped) ? this.#inTurn(() => this.#removeOffers(isDropped)) : null
  }

  /** The offers stay listed until all their files are gone, so that a failed deletion can be repeated. */
  async #removeOffers(isRemoved: (offer: Offer) => boolean): Promise<ApiFailure | null> {
    const removed = this.#offers.filter(isRemoved)
    if (removed.length === 0) return null
    try {
      for (const offer of removed) await removeOffer(this.dataDirectory, offer)
    } catch (error) {
      return this.#notSaved(error, describeOfferFailure(this.dataDirectory, error))
    }
    await syncOffers(this.dataDirectory)
    this.#offers = this.#offers.filter(offer => !isRemoved(offer))
    return null
  }

  /**
   * Hosts a waiting offer.
   * @param keepsEarlier whether its author's earlier version stays beside it
   * @returns the id under which the file is hosted, which is the earlier one if it was there already
   */
  acceptOffer(id: string, keepsEarlier: boolean): Promise<ApiResult<string>> {
    return this.#inTurn(async () => {
      // An offer is also hosted if its file outlasted an earlier acceptance.
      if (this.file(id).ok) return (await this.#removeOffers(({ app }) => app.id === id)) ?? { ok: true, value: id }
      const offer = this.offers.find(each => each.id === id)
      if (offer === undefined) return UNKNOWN_APP
      const { fileName } = this.earlierVersionOf(offer) ?? offer
      const app = keepsEarlier ? this.#withFreeName(offer) : { ...offer, fileName }
      const failure = (await this.#store(this.#adding(app))) ?? (await this.#removeOffers(each => each.app === offer))
      return failure ?? { ok: true, value: this.#record.apps.find(isVersionOf(app))!.id }
    })
  }

  /**
   * Deletes these keys' waiting offers, and makes their accepted applications the teacher's own. Those keep their ids,
   * launches and contents. It resolves once the change is on the disk.
   * @returns null, or why the change cannot be stored. The call can then be repeated.
   */
  eraseAuthors(keys: readonly Hex[]): Promise<ApiFailure | null> {
    const isErased = ({ authorKey }: HostedApp): boolean => authorKey !== null && keys.includes(authorKey)
    return this.#inTurn(async () => {
      const { apps } = this.#record
      const changed = apps.some(isErased) ? { apps: apps.map(app => (isErased(app) ? withoutAuthor(app) : app)) } : {}
      // Deleting comes first, because it makes space on a full disk.
      const deletionFailure = (await this.#removeOffers(({ app }) => isErased(app))) ?? (await this.#removeDrafts())
      return deletionFailure ?? this.#store(changed)
    })
  }

  async #removeDrafts(): Promise<ApiFailure | null> {
    try {
      await removeOfferDrafts(this.dataDirectory)
      await removeAppsDraft(this.dataDirectory)
      return null
    } catch (error) {
      return this.#notSaved(error, describeWriteFailure(this.dataDirectory, error, 'Check the folder’s permissions.'))
    }
  }

  /** The newest file comes first, and the examples last. */
  list(nameOf?: NameOf): RoomApp[] {
    const { apps, exampleLaunches } = this.#record
    return [
      ...apps.map(app => ({
        id: app.id,
        title: this.listedTitleOf(app),
        author: creditOf(app, nameOf),
        launch: app.launch
      })),
      ...EXAMPLE_APPS.map(example => ({ ...example, launch: exampleLaunches[example.id] ?? example.launch }))
    ]
  }

  /** Numbers an author's files that share a title. Their names decide the order, so a new version keeps its number. */
  listedTitleOf(app: HostedApp): string {
    const namesakes = this.#record.apps
      .filter(({ authorKey, title }) => authorKey === app.authorKey && title === app.title)
      .toSorted(byFileName)
    const number = namesakes.indexOf(app) + 1
    return number > 1 ? `${app.title} (${number})` : app.title
  }

  file(id: string): ApiResult<AppFile> {
    const app = this.#record.apps.find(each => each.id === id)
    return app === undefined ? UNKNOWN_APP : { ok: true, value: { fileName: app.fileName, html: app.html } }
  }

  shownIn(networkId: string): ShownApp | undefined {
    const { apps, shown } = this.#record
    const app = shown?.networkId === networkId ? this.list().find(({ id }) => id === shown.id) : undefined
    return app && { ...app, authorKey: apps.find(({ id }) => id === app.id)?.authorKey ?? undefined }
  }

  /** Returns the hosted file of which this one seems to be a version. Of several `index.html`, the title decides. */
  earlierVersionOf(app: HostedApp): HostedApp | undefined {
    const { apps } = this.#record
    const isNamesake = ({ authorKey, title, fileName }: HostedApp): boolean =>
      authorKey === app.authorKey && title === app.title && stemOf(fileName) === stemOf(app.fileName)
    return apps.find(isNamesake) ?? apps.find(isVersionOf(app))
  }

  /** Returns the application under a file name with which it replaces nothing. */
  #withFreeName(app: HostedApp): HostedApp {
    for (let number = 1; ; number++) {
      const renamed = number === 1 ? app : { ...app, fileName: `${stemOf(app.fileName)} (${number}).html` }
      if (!this.#record.apps.some(isVersionOf(renamed))) return renamed
    }
  }

  /** Replaces its author's earlier file of the same name. An unchanged file keeps its launch, and so its state. */
  add(app: HostedApp): Promise<ApiFailure | null> {
    return this.#change(() => this.#adding(app))
  }

  #adding(app: HostedApp): Change {
    const { apps, shown } = this.#record
    const earlier = apps.find(isVersionOf(app))
    const others = apps.filter(each => each !== earlier)
    if (others.length >= MAX_HOSTED_APPS) return TOO_MANY_APPS
    const isUnchanged = earlier?.html === app.html
    // The operator's file is added at every start, and its address must last.
    if (isUnchanged && app.authorKey === null) return {}
    const wasShown = shown !== null && shown.id === earlier?.id
    return {
      apps: [isUnchanged ? { ...app, launch: earlier.launch } : app, ...others],
      shown: wasShown ? { ...shown, id: app.id } : shown
    }
  }

  show(id: string, networkId: string): Promise<ApiFailure | null> {
    return this.#change(() => (this.list().some(app => app.id === id) ? { shown: { id, networkId } } : UNKNOWN_APP))
  }

  hide(): Promise<ApiFailure | null> {
    return this.#change(() => ({ shown: null }))
  }

  /** Starts an application again on fresh channels. */
  reset(id: string): Promise<ApiFailure | null> {
    return this.#change(({ apps, exampleLaunches }) => {
      if (isExampleApp(id)) return { exampleLaunches: { ...exampleLaunches, [id]: randomId() } }
      if (!this.file(id).ok) return UNKNOWN_APP
      return { apps: apps.map(app => (app.id === id ? { ...app, launch: randomId() } : app)) }
    })
  }

  withdraw(id: string): Promise<ApiFailure | null> {
    return this.#change(({ apps }) => (this.file(id).ok ? { apps: apps.filter(app => app.id !== id) } : UNKNOWN_APP))
  }

  /** @param change must not reject */
  #inTurn<T>(change: () => Promise<T>): Promise<T> {
    const result = this.settled.then(change)
    this.settled = result
    return result
  }

  #change(edit: (record: AppsRecord) => Change): Promise<ApiFailure | null> {
    return this.#inTurn(() => this.#store(edit(this.#record)))
  }

  /** A change takes effect only once it is stored. The caller must have the turn. */
  async #store(changed: Change): Promise<ApiFailure | null> {
    if ('code' in changed) return changed
    // A server whose disk is full must still start with the files that it already hosts.
    if (Object.keys(changed).length === 0) return null
    const record = { ...this.#record, ...changed }
    try {
      await writeAppsFile(this.dataDirectory, record)
    } catch (error) {
      return this.#notSaved(error, describeAppsFailure(this.dataDirectory, error))
    }
    this.#reportedFailure = null
    this.#record = record
    return null
  }

  /** The operator learns the path once, and the teacher gets the cause each time. */
  #notSaved(error: unknown, failure: string): ApiFailure {
    if (failure !== this.#reportedFailure) this.report.warn(failure)
    this.#reportedFailure = failure
    return notSaved('The applications', error)
  }
}
