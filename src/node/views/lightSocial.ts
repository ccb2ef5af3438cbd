/**
 * Derives what a light node knows of memes and alliances from its recent blocks, without a request.
 * Ratings, trust and influence are part of the state, so they are left empty. `ProvedGallery` has the
 * room's other memes.
 */
import type { PollView, SocialView } from '#shared/social/alliances'
import type { ApiResult } from '#shared/apiResult'
import type { MemeDraft, MemeInspection, MemeView } from '#shared/social/memes'
import { equalBytes, fromUtf8, cachedHex, toHex } from '#core/encoding/bytes'
import { MAX_RECIPE_BYTES } from '#core/limits'
import { ALLIANCE_BROKEN, ALLIANCE_LAPSED, ALLIANCE_OFFERED } from '#core/schema'
import type { AllianceRecord, MemePayload } from '#core/schema'
import { allianceId, hasEnded, newOffer, withMemberSignature, statusAfterDeadline } from '#core/state/alliances'
import { memeId } from '#core/state/memes'
import { payloadOf, TX_ALLIANCE_BREAK } from '#core/transactions/dispatcher'
import { isAutomatic } from '#agent/pictures/mark'
import { allianceView } from '../social/allianceView.ts'
import { contentView, payloadOfDraft } from '../social/memeContent.ts'
import { nameOfReaction } from '../social/memeReactions.ts'
import { pollView } from '../social/pollView.ts'
import type { LightCore } from '../light/lightCore.ts'
import { recentPoll } from '../light/recentPoll.ts'
import { lightNameOf } from './lightViews.ts'

export class LightSocial {
  readonly core: LightCore
  readonly provedAlliances: () => readonly AllianceRecord[]
  #cachedVersion = -1
  #memes: MemeView[] = []

  /** @param provedAlliances returns the own agent's alliances, oldest first, which may be older than those blocks */
  constructor(core: LightCore, provedAlliances: () => readonly AllianceRecord[]) {
    this.core = core
    this.provedAlliances = provedAlliances
  }

  view(): SocialView {
    const viewer = { self: this.core.publicKey, nameOf: (key: Uint8Array) => lightNameOf(this.core, key) }
    return {
      poll: this.#poll(),
      memes: { total: this.memes().length, version: this.memeVersion },
      alliances: alliancesIn(this.core, this.provedAlliances()).map(record => allianceView(viewer, record)),
      influence: [],
      standings: null,
      suggestions: [],
      trust: [],
      drama: [],
      conflicts: [],
      disputable: []
    }
  }

  #poll(): PollView | null {
    const { memory, keys } = recentPoll(this.core)
    return pollView(memory, 0, index => lightNameOf(this.core, keys[index]!))
  }

  // ---------------------------------------------------------------------------------------- memes

  /** Changes when a meme's view may have changed. The node's own reactions are found by its position. */
  get memeVersion(): string {
    const { recent, account } = this.core
    return `${recent.memeVersion}/${account.position}`
  }

  /** @param isProved whether the node has a proof of an older meme with this id */
  inspect(draft: MemeDraft, isProved: (id: string) => boolean): ApiResult<MemeInspection> {
    const payload = payloadOfDraft(draft)
    if (!payload.ok) return { ok: false, code: payload.code, message: `Not possible: ${payload.detail}.` }
    const { format, recipe } = payload.value
    const id = toHex(memeId(format, recipe))
    const published = isProved(id) || this.memes().some(meme => meme.id === id)
    return { ok: true, value: { id, sizeBytes: recipe.length, maxBytes: MAX_RECIPE_BYTES, quality: null, published } }
  }

  /** Returns the memes of the recent blocks, newest first. They are numbered from the oldest of them. */
  memes(): MemeView[] {
    const { activities, version } = this.core.recent
    if (this.#cachedVersion === version) return this.#memes
    this.#cachedVersion = version
    const memes = new Map<string, MemeView>()
    for (const { height, transaction } of activities) {
      const { sender } = transaction
      const published = payloadOf(transaction, 'meme')
      if (published !== null) this.#publish(memes, published, sender, height)
      const reaction = payloadOf(transaction, 'react')
      if (reaction !== null) this.#react(memes.get(toHex(reaction.meme)), reaction.reaction, sender, height)
    }
    this.#memes = [...memes.values()].reverse()
    return this.#memes
  }

  #publish(
    memes: Map<string, MemeView>,
    { format, recipe, caption, tags, references }: MemePayload,
    creator: Uint8Array,
    height: number
  ): void {
    const id = toHex(memeId(format, recipe))
    const content = contentView(format, recipe)
    for (const reference of references) memes.get(toHex(reference))?.referredBy.unshift(id)
    memes.set(id, {
      id,
      number: memes.size,
      creator: toHex(creator),
      creatorName: lightNameOf(this.core, creator),
      mine: equalBytes(creator, this.core.publicKey),
      height,
      final: true,
      content,
      automatic: isAutomatic(content),
      caption: fromUtf8(caption) ?? '',
      tags: tags.map(tag => fromUtf8(tag) ?? ''),
      references: references.map(toHex),
      referredBy: [],
      quality: null,
      influence: 0,
      virality: 0,
      reactions: { love: 0, like: 0, neutral: 0, dislike: 0 },
      reactedBy: [],
      myReaction: null,
      suggestion: null
    })
  }

  #react(meme: MemeView | undefined, kind: number, sender: Uint8Array, height: number): void {
    const reaction = nameOfReaction(kind)
    if (meme === undefined || reaction === null) return
    if (meme.reactedBy.some(({ publicKey }) => publicKey === cachedHex(sender))) return
    meme.reactions[reaction]++
    const name = lightNameOf(this.core, sender)
    meme.reactedBy.push({ publicKey: cachedHex(sender), name, reaction, height, remark: null })
    if (equalBytes(sender, this.core.publicKey)) meme.myReaction = reaction
  }
}

// -------------------------------------------------------------------------------------- alliances

/**
 * Replays the recent blocks on the proved alliances, with the chain's own transition rules, and
 * returns the records, newest first.
 */
function alliancesIn(core: LightCore, proved: readonly AllianceRecord[]): AllianceRecord[] {
  const { networkId } = core.network
  const listed = new Set(core.account.known?.record?.alliances.map(id => cachedHex(id)))
  // One that the agent's record no longer lists has ended, perhaps in a block that this node has missed.
  const known = new Map(proved.map(record => [cachedHex(record.id), record] as const).filter(([id]) => listed.has(id)))
  for (const { height, transaction } of core.recent.activities) {
    const { kind, sender, nonce } = transaction
    const offered = payloadOf(transaction, 'alliance')
    if (offered !== null) {
      const offer = { proposer: sender, nonce, ...offered }
      const id = allianceId(networkId, offer)
      // The replay starts this record again, in its place among the recent ones.
      known.delete(cachedHex(id))
      known.set(
        cachedHex(id),
        withMemberSignature({ ...newOffer(id, known.size, offer, height), next: 0 }, sender, height)
      )
    }
    const reference = payloadOf(transaction, 'allianceSign') ?? payloadOf(transaction, 'allianceBreak')
    const record = reference === null ? undefined : known.get(toHex(reference.alliance))
    if (record === undefined) continue
    if (kind === TX_ALLIANCE_BREAK) known.set(cachedHex(record.id), endedBy(record, sender))
    else if (record.status === ALLIANCE_OFFERED)
      known.set(cachedHex(record.id), withMemberSignature(record, sender, height))
  }
  return [...known.values()].map(record => asOf(record, core.head.height)).reverse()
}

const endedBy = (record: AllianceRecord, member: Uint8Array): AllianceRecord =>
  record.status === ALLIANCE_OFFERED
    ? { ...record, status: ALLIANCE_LAPSED }
    : { ...record, status: ALLIANCE_BROKEN, brokenBy: member }

const asOf = (record: AllianceRecord, height: number): AllianceRecord =>
  height < record.until || hasEnded(record) ? record : { ...record, ...statusAfterDeadline(record) }
