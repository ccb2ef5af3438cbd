/** The schemas of the requests, replies and stored records about applications. */
import * as v from 'valibot'
import { RequestId } from '../parse.ts'

/** File systems allow no longer name. */
const MAX_FILE_NAME_LENGTH = 255

/** An id or a launch. It has no dot, so that one launch is never the start of another's channels. */
export const AppId = v.pipe(v.string(), v.regex(/^[a-z0-9]{1,12}$/, 'must be up to 12 letters and digits'))

export const AppFileSchema = v.object({
  fileName: v.pipe(v.string(), v.maxLength(MAX_FILE_NAME_LENGTH, 'is too long')),
  html: v.string()
})

const Summary = v.object({ id: AppId, title: v.string(), author: v.nullable(v.string()) })
export const RoomAppSchema = v.object({ ...Summary.entries, launch: AppId })
export const AppListSchema = v.object({ items: v.array(RoomAppSchema) })

export const ClassAppsSchema = v.object({
  hosted: v.array(RoomAppSchema),
  offers: v.array(v.object({ ...Summary.entries, replaces: v.optional(v.string()) })),
  file: v.optional(AppFileSchema)
})

const REPEATABLE = { requestId: v.optional(RequestId) }

/**
 * A student may only `offer`. The teacher's `stage` puts a file among the offers, whereas their `add` and `offer` host it
 * at once. `show` also accepts an offer, and `withdraw` also declines one. An accepted offer replaces its author's file
 * of the same name, unless `keepsEarlier` is set.
 */
export const AppCommand = v.variant('kind', [
  v.object({ kind: v.picklist(['offer', 'add', 'stage']), file: AppFileSchema, ...REPEATABLE }),
  v.object({ kind: v.picklist(['accept', 'show']), id: AppId, keepsEarlier: v.optional(v.boolean()), ...REPEATABLE }),
  v.object({ kind: v.picklist(['read', 'reset', 'withdraw']), id: AppId, ...REPEATABLE }),
  v.object({ kind: v.picklist(['list', 'hide']), ...REPEATABLE })
])
export type AppCommand = v.InferOutput<typeof AppCommand>
