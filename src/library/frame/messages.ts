/**
 * The messages between an application's frame and the page that hosts it. The application shares a realm with
 * the bridge and can send anything, so `FrameMessage` is the complete list of what a hostile file can ask for.
 */
import * as v from 'valibot'
import type { ApiFailure, ApiResult } from '#shared/apiResult'
import { MAX_APP_STORE_LENGTH } from '#shared/apps/apps'
import type { ChannelStep } from '#shared/apps/channels'
import { Integer } from '#shared/parse'
import type { FinalHead } from '#shared/views/light'
import type { Status } from '#shared/views/status'
import type { PreviewedAction } from '../app/previewedActions.ts'
import type { OutboxEntry } from '../outbox/outboxStore.ts'
import { fitsStore } from './storedEntries.ts'
import type { StoredEntries } from './storedEntries.ts'

/** The page keeps this many characters of any text from a frame. It is far more than an action can have. */
const MAX_TEXT_LENGTH = 4096

const Text = v.pipe(
  v.string(),
  v.transform(text => (text.length > MAX_TEXT_LENGTH ? `${text.slice(0, MAX_TEXT_LENGTH)}…` : text))
)

/** What a user may ask an application for, and the sandbox refuses. */
const BLOCKED_FEATURES = ['download', 'printing', 'link', 'navigation', 'clipboard', 'full screen'] as const
export type BlockedFeature = (typeof BLOCKED_FEATURES)[number]

const StoredText = v.pipe(v.string(), v.maxLength(MAX_APP_STORE_LENGTH))
/** The length is checked first, because a sparse array of any length fits into a small message. */
export const StoredEntriesSchema = v.pipe(
  v.custom<unknown[]>(value => Array.isArray(value) && value.length <= MAX_APP_STORE_LENGTH),
  v.array(v.tuple([StoredText, StoredText])),
  v.check(entries => fitsStore(entries))
)

export const FrameMessage = v.variant('type', [
  v.object({ type: v.literal('follow'), reader: Integer, channel: Text }),
  v.object({ type: v.literal('unfollow'), reader: Integer }),
  v.object({ type: v.literal('send'), number: Integer, channel: Text, text: Text }),
  // What `apply` made of a final action. Only a trial has the state after it.
  v.object({
    type: v.literal('verdict'),
    channel: Text,
    index: Integer,
    refusal: v.nullable(Text),
    state: v.nullable(v.object({ json: Text, changes: Text, hash: Text }))
  }),
  v.object({ type: v.literal('problem'), text: Text, line: v.nullable(Integer), column: v.nullable(Integer) }),
  v.object({ type: v.literal('blocked'), feature: v.picklist(BLOCKED_FEATURES) }),
  v.object({ type: v.literal('log'), text: Text }),
  // The whole contents of the launch's `localStorage`, after and before the numbered save.
  v.object({
    type: v.literal('store'),
    entries: StoredEntriesSchema,
    before: StoredEntriesSchema,
    save: Integer
  }),
  v.object({ type: v.literal('alert'), text: Text }),
  v.object({ type: v.literal('pong') })
])
export type FrameMessage = v.InferOutput<typeof FrameMessage>

/** Where an application runs. On the projector and the teacher's screen, it can only read. */
export type FramePlace = 'room' | 'trial' | 'projector' | 'teacher'

export interface Member {
  publicKey: string
  name: string
}

/** What an application may know of its room. */
export interface RoomFacts {
  status: Status
  members: Member[]
  head: FinalHead | null
}

export type HostMessage =
  /** The first message. The entries of the actions that this frame sends will have this `owner`. */
  | { type: 'welcome'; place: FramePlace; owner: string; facts: RoomFacts; entries: OutboxEntry[] }
  | { type: 'facts'; changed: Partial<RoomFacts> }
  | { type: 'entries'; changed: OutboxEntry[] }
  | { type: 'preview'; actions: readonly PreviewedAction[] }
  | { type: 'step'; reader: number; step: ApiResult<ChannelStep> }
  | { type: 'end'; reader: number; failure: ApiFailure }
  /** The contents of `localStorage` with other tabs' changes, and with this frame's up to that save. */
  | { type: 'stored'; entries: StoredEntries; lastSave: number }
  | { type: 'ping' }

export type StoredMessage = Extract<HostMessage, { type: 'stored' }>
export type Welcome = Extract<HostMessage, { type: 'welcome' }>
