/**
 * Adds to a light node what only a tab's screens ask for: social activity, the gallery, and blocks with
 * their checks. The library offers none of these, so its bundle leaves them out.
 */
import { fromHex, toHex } from '#core/encoding/bytes'
import { ok } from '#core/result'
import type { Failure, Result } from '#core/result'
import { payloadOf } from '#core/transactions/dispatcher'
import type { ApiResult } from '#shared/apiResult'
import type { BlockCheck } from '#shared/chain/audit'
import type { Submission } from '#shared/chain/intents'
import type { BlockDetail } from '#shared/views/chain'
import type { NodeSlices } from '#shared/views/update'
import type { Intent } from '../../base/messages.ts'
import { apiFailure } from '../../intents/rejectionMessages.ts'
import type { CheckedBlock, LightEvent, LookupResult } from '../../light/messages.ts'
import { WITNESS_CHECKER } from '../../light/witnessChecker.ts'
import { badBlockId } from '../../queries/findBlock.ts'
import type { StoredChain } from '../../storage/storedChain.ts'
import { blockCheck, witnessRequest } from '../../views/blockCheckView.ts'
import { LightSocial } from '../../views/lightSocial.ts'
import { socialFeedEntry } from '../../views/socialEvents.ts'
import type { SocialLookup } from '../../views/socialEvents.ts'
import { LightListReader } from '../network/lightListReader.ts'
import { foreseeRejection } from './foreseeRejection.ts'
import { LightRuntime, restoreLightNode } from './lightRuntime.ts'
import type { LightRuntimeOptions } from './lightRuntime.ts'
import { ProvedAgents } from './provedAgents.ts'
import { ProvedAlliances } from './provedAlliances.ts'
import { ProvedBlocks } from './provedBlocks.ts'
import { ProvedGallery } from './provedGallery.ts'
import type { ProvedSource } from './provedSource.ts'

type SocialEvent = Extract<LightEvent, { kind: 'social' }>

/** The longest that a transaction waits for a peer to show that it is invalid. After that, the chain decides. */
const MAX_CHECK_MS = 3000

const valuesOf = (found: Result<LookupResult>): Result<unknown[]> =>
  found.ok ? ok(found.value.value as unknown[]) : found

export class TabLightRuntime extends LightRuntime {
  readonly #source: ProvedSource = {
    core: this.core,
    values: async subjects => valuesOf(await this.#lookUpAll(subjects)),
    currentValues: async subjects => valuesOf(await this.whenCurrent(subjects, asked => this.#lookUpAll(asked))),
    block: height => this.userCalls.ask(id => this.input({ type: 'readBlock', id, height })),
    explain: failure => this.explain(failure)
  }
  readonly #alliances = new ProvedAlliances(this.#source)
  readonly #social = new LightSocial(this.core, () => this.#alliances.records)
  readonly #agents = new ProvedAgents(this.#source)
  readonly #gallery = new ProvedGallery(this.#source, this.#agents, this.#social)
  readonly #blocks = new ProvedBlocks(this.#source, this.#agents)
  #isWatched = false
  readonly #lightList = new LightListReader(this.kind.peers, this.requests)

  static override async open(options: LightRuntimeOptions, preloaded?: StoredChain): Promise<TabLightRuntime> {
    const node = new TabLightRuntime(options, await restoreLightNode(options, preloaded, WITNESS_CHECKER))
    await node.startFollowing()
    return node
  }

  #lookUpAll(subjects: readonly string[]): Promise<Result<LookupResult>> {
    return this.userCalls.ask(id => this.input({ type: 'lookUpAll', id, subjects }))
  }

  protected override async send(intent: Intent, by?: 'user' | 'agent'): Promise<ApiResult<Submission>> {
    const rejection = await new Promise<Failure | null>((resolve, reject) => {
      const cancel = this.timers.clock.after(MAX_CHECK_MS, () => resolve(null))
      foreseeRejection(intent, this.#source).then(resolve, reject).finally(cancel)
    })
    return rejection === null ? super.send(intent, by) : this.explain(rejection)
  }

  protected override beat(): void {
    if (this.core.agents.isShown) void this.#lightList.follow(this.links.transports(), this.core.head.height)
    if (this.#isWatched) void this.#alliances.refresh().then(hasChanged => hasChanged && this.publisher.changed())
    super.beat()
  }

  protected override onEvent(event: LightEvent, now: number): void {
    if (event.kind !== 'social') return super.onEvent(event, now)
    const reaction = payloadOf(event.transaction, 'react')
    if (reaction !== null) void this.#announceReaction(event, toHex(reaction.meme))
    else this.#announce(event, null, now)
  }

  /** The sentence names the meme's creator, which needs a proof if the meme is not in a recent block. */
  async #announceReaction(event: SocialEvent, meme: string): Promise<void> {
    const recent = this.#social.memes().find(({ id }) => id === meme)
    if (recent !== undefined) return this.#announce(event, recent.creator, this.timers.now())
    const record = await this.#gallery.record(meme)
    if (!record.ok) return
    await this.#agents.loadNames([record.value.creator])
    this.#announce(event, toHex(record.value.creator), this.timers.now())
  }

  /** @param creator the creator of the meme, if the event is a reaction */
  #announce({ height, hash, transaction }: SocialEvent, creator: string | null, now: number): void {
    const lookup: SocialLookup = {
      reader: toHex(this.core.publicKey),
      isByAgent: sent => this.core.account.journal.isByAgent(sent),
      nameOf: key => this.#agents.nameOf(fromHex(key)!),
      creatorOf: () => creator,
      alliance: id => this.#social.view().alliances.find(alliance => alliance.id === id) ?? null,
      alliancesOf: key =>
        this.#social.view().alliances.filter(({ members }) => members.some(each => each.publicKey === key))
    }
    this.kind.events.add(socialFeedEntry(height, hash, transaction, lookup), now)
    this.publisher.changed()
  }

  override slices(): Omit<NodeSlices, 'agent'> {
    return { ...super.slices(), social: this.#isWatched ? this.#social.view() : null }
  }

  async social(): Promise<{ gallery: ProvedGallery }> {
    return { gallery: this.#gallery }
  }

  override block(heightOrHash: number | string): Promise<ApiResult<BlockDetail>> {
    return this.#blocks.block(heightOrHash)
  }

  /**
   * Turns the fetching of recent blocks on or off. They are needed only while the UI shows social
   * activity.
   */
  async watchSocial(on: boolean): Promise<void> {
    this.#isWatched = on
    this.input({ type: 'watch', on })
  }

  /** Requests a block and its witness from peers and re-executes the block. */
  async checkBlock(heightOrHash: number | string): Promise<ApiResult<BlockCheck>> {
    const block = witnessRequest(heightOrHash)
    if (block === null) return badBlockId
    const checked = await this.userCalls.ask<Result<CheckedBlock>>(id => this.input({ type: 'checkBlock', id, block }))
    return checked.ok ? { ok: true, value: blockCheck(checked.value) } : apiFailure(checked)
  }
}
