/**
 * The history of a class as timestamped snapshots of its state (boards). It covers either the last
 * ten minutes or the contents of a saved file.
 */
import { untrack } from 'svelte'
import * as v from 'valibot'
import { packFrame } from '#shared/classroom/classFrames'
import { ClassFrames } from '#shared/classroom/classReplies'
import type { ClassBoard, ClassFrame, ExperimentName } from '#shared/classroom/classroom'
import { namesOn, withTypedNames } from '#shared/classroom/typedNames'
import { decodeTextFile } from '#shared/text/fileText'
import { parseJson } from '#shared/parse'
import { askClass } from './classTransport.ts'

/** The format marker that distinguishes a saved class from other files. */
const FORMAT = 'quorumble-class'
/** Classes saved before release 0.4.0 call `rewoundTo` `woundTo`. */
const SavedBoard = v.pipe(
  v.looseObject({}),
  v.transform(({ woundTo, ...board }) => ({ rewoundTo: woundTo, ...board }))
)
const SavedFrames = v.pipe(
  v.array(v.looseObject({ board: SavedBoard })),
  v.transform((frames): unknown => frames),
  ClassFrames
)
/** Saved classes of version 1 have whole frames, and those of version 2 packed ones. */
const SavedFile = v.union([
  v.object({ format: v.literal(FORMAT), frames: SavedFrames }),
  v.pipe(
    v.object({ format: v.literal(FORMAT), packedFrames: SavedFrames }),
    v.transform(({ format, packedFrames }) => ({ format, frames: packedFrames }))
  )
])
/** The largest file accepted. Ten minutes of a full class take a few megabytes. */
const MAX_FILE_BYTES = 64 * 1024 * 1024
const REQUEST_TIMEOUT_MS = 7000
/**
 * How long snapshots of the class (frames) are retained. The server retains them for the same time.
 */
const RETENTION_MS = 600_000

/** An experiment, with the times of the first and the last frame in which it runs. */
interface RecordedExperiment {
  name: ExperimentName
  from: number
  to: number
}

export class ClassHistory {
  private readonly projectorKey: () => string | undefined
  frames = $state.raw<readonly ClassFrame[]>([])

  #isFromFile = false
  /** The frames that the host has lost in a restart. The projector cannot replay them, but a saved file has them. */
  #lostByHost: readonly ClassFrame[] = []

  /** @param projectorKey returns the key that shows the teacher's own questions */
  constructor(projectorKey = (): string | undefined => undefined) {
    this.projectorKey = projectorKey
  }

  /** Appends the host's newer frames, unless a saved class has been opened. */
  async fetch(): Promise<void> {
    // An effect that calls this must not depend on the frames, or every reply would run it again.
    const lastAt = (): number => untrack(() => this.frames.at(-1)?.at ?? 0)
    // The request includes the newest known frame, to learn whether the host still has it.
    const knownAt = lastAt()
    const after = Math.max(0, knownAt - 1)
    const reply = await askClass(
      { kind: 'history', after, packed: true, key: this.projectorKey() },
      REQUEST_TIMEOUT_MS
    ).catch(() => null)
    if (reply?.status !== 200 || this.#isFromFile) return
    const fetched = reply.body as ClassFrame[]
    // Overlapping requests return the same frames.
    const all = [...this.#lostByHost, ...this.frames, ...fetched.filter(({ at }) => at > lastAt())]
    const lostUntil = fetched.some(({ at }) => at === knownAt) ? 0 : knownAt
    const isLost = (frame: ClassFrame): boolean => frame.at <= lostUntil || this.#lostByHost.includes(frame)
    const last = all.at(-1)
    // Drop expired snapshots. Also drop the snapshots of an earlier room, so that a new class
    // starts with no history.
    const kept = all.filter(
      ({ at, board }) => board.networkId === last!.board.networkId && at > last!.at - RETENTION_MS
    )
    this.frames = kept.filter(frame => !isLost(frame))
    this.#lostByHost = kept.filter(isLost)
  }

  /**
   * Loads a saved class.
   * @returns `not-a-class` also for a class without frames, and `not-unicode` for a file that an
   *   editor has saved in a legacy code page
   */
  async open(file: File): Promise<'opened' | 'not-a-class' | 'not-unicode'> {
    if (file.size > MAX_FILE_BYTES) return 'not-a-class'
    try {
      const bytes = await file.arrayBuffer()
      const text = decodeTextFile(bytes)
      // A picture is not Unicode either, but saving it as UTF-8 would not help.
      if (text === null) return new TextDecoder().decode(bytes).includes(FORMAT) ? 'not-unicode' : 'not-a-class'
      const saved = parseJson(SavedFile, text)
      if (!saved.ok || saved.value.frames.length === 0) return 'not-a-class'
      this.frames = saved.value.frames
      this.#lostByHost = []
      this.#isFromFile = true
      return 'opened'
    } catch {
      return 'not-a-class'
    }
  }

  /** @param named the teacher's board. The host's history has no typed names, so the file takes them from there. */
  toText(named?: ClassBoard): string {
    const nameOf = named?.namesHidden === false ? namesOn(named) : () => undefined
    const frames = [...this.#lostByHost, ...this.frames].map(({ at, board }) => ({
      at,
      board: withTypedNames(board, nameOf)
    }))
    const packedFrames = frames.map((frame, i) => packFrame(frame, frames[i - 1]))
    return JSON.stringify({ format: FORMAT, version: 2, packedFrames })
  }

  /**
   * Returns the state of the class at `time`, or the earliest recorded state if `time` precedes the
   * recording.
   */
  boardAt(time: number): ClassBoard | null {
    return (this.frames.findLast(frame => frame.at <= time) ?? this.frames[0])?.board ?? null
  }

  /** The experiments that have ended, oldest first, for the marks on the slider. */
  get experiments(): RecordedExperiment[] {
    const ended: RecordedExperiment[] = []
    let from: number | null = null
    for (const [i, { at, board }] of this.frames.entries()) {
      const next = this.frames[i + 1]
      if (board.experiment === null || next === undefined) continue
      from ??= at
      if (next.board.experiment?.since === board.experiment.since) continue
      ended.push({ name: board.experiment.name, from, to: at })
      from = null
    }
    return ended
  }
}
