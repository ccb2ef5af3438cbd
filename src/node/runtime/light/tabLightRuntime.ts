/**
 * Adds to a light node what only a tab's screens ask for: recent social activity and the check of a
 * block. The library offers neither, so its bundle leaves them out.
 */
import { fromHex, toHex } from '#core/encoding/bytes'
import type { Result } from '#core/result'
import type { ApiResult } from '#bridge/apiResult'
import type { BlockCheck } from '#bridge/chain/audit'
import type { NodeSlices } from '#bridge/views/update'
import { apiFailure } from '../../intents/rejectionMessages'
import type { CheckedBlock, LightEvent } from '../../light/messages'
import { WITNESS_CHECKER } from '../../light/witnessChecker'
import { badBlockId } from '../../queries/findBlock'
import type { StoredChain } from '../../storage/storedChain'
import { blockCheck, witnessRequest } from '../../views/blockCheckView'
import { LightSocial } from '../../views/lightSocial'
import { lightNameOf } from '../../views/lightViews'
import { socialFeedEntry } from '../../views/socialEvents'
import type { SocialLookup } from '../../views/socialEvents'
import { LightListReader } from '../network/lightListReader'
import { LightRuntime, restoreLightNode } from './lightRuntime'
import type { LightRuntimeOptions } from './lightRuntime'

export class TabLightRuntime extends LightRuntime {
  #social: LightSocial | null = null
  #isWatched = false
  readonly #lightList = new LightListReader(this.kind.peers, this.requests)

  static override async open(options: LightRuntimeOptions, preloaded?: StoredChain): Promise<TabLightRuntime> {
    const node = new TabLightRuntime(options, await restoreLightNode(options, preloaded, WITNESS_CHECKER))
    await node.startFollowing()
    return node
  }

  protected override beat(): void {
    if (this.core.agents.isShown) void this.#lightList.follow(this.links.transports(), this.core.head.height)
    super.beat()
  }

  protected override onEvent(event: LightEvent, now: number): void {
    if (event.kind !== 'social') return super.onEvent(event, now)
    this.kind.events.add(socialFeedEntry(event.height, event.hash, event.transaction, this.#socialLookup()), now)
    this.publisher.changed()
  }

  #socialLookup(): SocialLookup {
    return {
      reader: toHex(this.core.publicKey),
      isByAgent: transaction => this.core.account.journal.isByAgent(transaction),
      nameOf: key => lightNameOf(this.core, fromHex(key)!),
      creatorOf: id => {
        const meme = this.#social?.meme(id)
        return meme?.ok === true ? meme.value.creator : null
      },
      alliance: id => this.#social?.view().alliances.find(alliance => alliance.id === id) ?? null
    }
  }

  override slices(): Omit<NodeSlices, 'agent'> {
    return { ...super.slices(), social: this.#isWatched ? (this.#social?.view() ?? null) : null }
  }

  /** Returns the memes and alliances found in recent blocks. */
  async social(): Promise<{ gallery: LightSocial }> {
    return { gallery: (this.#social ??= new LightSocial(this.core)) }
  }

  /**
   * Turns the fetching of recent blocks on or off. They are needed only while the UI shows social
   * activity.
   */
  async watchSocial(on: boolean): Promise<void> {
    this.#isWatched = on
    if (on) await this.social()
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
