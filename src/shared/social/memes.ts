/**
 * The meme types exchanged between the page and the node. They are plain, cloneable data. The
 * binary encoding of a meme never leaves the worker.
 */
import type { ReasonName } from '#core/opinions/blockEvaluation'
import type { Hex } from '../hex.ts'
import type { MemeChanceForecast } from '../views/backing.ts'

/**
 * The placement of one layer of a meme's picture. Lengths are in units of a 1000 × 1000 canvas. `x`
 * and `y` give the layer's centre, or the first point of a stroke. `turn` is the clockwise rotation
 * in degrees and `colour` is a palette index.
 */
interface LayerPlacement {
  x: number
  y: number
  size: number
  turn: number
  colour: number
}

export type TextStyle = 'bold' | 'outlined' | 'mono' | 'plate'

export type MemeLayer =
  | (LayerPlacement & { kind: 'text'; text: string; style: TextStyle })
  | (LayerPlacement & { kind: 'sticker'; sticker: number })
  /**
   * A freehand line. `steps` is a flat list of dx, dy pairs that lead from each point to the next.
   * Each value is from −128 to 127, and a value of 1 means four canvas units.
   */
  | (LayerPlacement & { kind: 'stroke'; steps: number[] })

/**
 * Layers are ordered from bottom to top. Template 0 is a plain background in the colour `ground`.
 */
export interface MemePicture {
  template: number
  ground: number
  layers: MemeLayer[]
}

export type MemeContentView = { format: 'text' | 'ascii'; text: string } | { format: 'picture'; picture: MemePicture }

/**
 * A meme before publication. `references` lists the memes that this meme replies to or remixes.
 * `targets` lists the public keys of the agents that it is addressed to.
 */
export interface MemeDraft {
  content: MemeContentView
  caption: string
  tags: string[]
  references: Hex[]
  targets: Hex[]
}

/**
 * A meme's quality scores, in parts per thousand. Every node derives the same values from the
 * meme's bytes and the state before its publication.
 */
export interface MemeQuality {
  creativity: number
  relevance: number
  virality: number
  quality: number
}

/** A preview of how the chain would treat a draft meme if it were published now. */
export interface MemeInspection {
  id: Hex
  sizeBytes: number
  maxBytes: number
  /** The draft's quality scores, or null if this device cannot compute them. */
  quality: MemeQuality | null
  /** Whether the meme is already on the chain. Identical content has the same id. */
  published: boolean
  /** How the room would take the draft. Absent on a light node, and for a published meme. */
  forecast?: MemeForecast
}

export interface MemeForecast {
  /** Whether the room's family lets a validator's opinion of a block delay its vote. */
  delaysVotes: boolean
  /** The tags that raise a meme's relevance now, most frequent first. */
  trending: string[]
  /** The bots and the other validators. `unlisted` counts those that did not fit in the list. */
  audience: AudienceForecast[]
  unlisted: number
  /** The small change that would help most, or null if none would help. */
  tip: MemeTip | null
  /** Present only in a room with backing, while this node's agent is a proposer. */
  chance?: MemeChanceForecast
}

/** How one agent would take a draft. `taste`, `reaction` and `remark` are null unless it is a bot. */
export interface AudienceForecast {
  publicKey: Hex
  name: string
  taste: MemeTaste | null
  reaction: ReactionName | null
  remark: string | null
  /** Its vote for this node's next block. Null if it is no validator, or opinions delay no votes. */
  vote: { withMeme: VoteForecast; withoutMeme: VoteForecast } | null
}

export interface VoteForecast {
  /** The chance that the validator votes at once, in permille. Its whim decides the rest. */
  chance: number
  /** About how long it waits if it holds back. */
  delayMs: number
  /** What counts most against the block, or null if nothing does. */
  objection: ReasonName | null
}

export type MemeChange =
  | { kind: 'tag'; add: string | null; remove: string | null }
  | { kind: 'address'; publicKey: Hex; name: string }
  | { kind: 'draw' }

export interface MemeTip {
  change: MemeChange
  /** The meme's quality after the change, and the reactions that would differ. */
  quality: number
  reactions: { name: string; reaction: ReactionName }[]
}

export type ReactionName = 'love' | 'like' | 'neutral' | 'dislike'

/** The formats that the chain scores. A picture is a `drawing` if it has a drawn line. */
export type MemeFormatName = 'text' | 'ascii' | 'template' | 'drawing' | 'remix'

/** The tag and the format that a personality likes in a meme, and the two that it dislikes. */
export interface MemeTaste {
  tag: string
  peeveTag: string
  format: MemeFormatName
  peeveFormat: MemeFormatName
}

/** One agent's reaction to a meme. */
export interface MemeReactionView {
  publicKey: Hex
  name: string
  reaction: ReactionName
  /** The height of the block that contains the reaction. */
  height: number
  /**
   * A bot's main reason, in its own words. It is derived from the rule that bots react by, so it is
   * null for a person and on a light node.
   */
  remark: string | null
}

/** A published meme, as recorded in the state of this node's latest block. */
export interface MemeView {
  id: Hex
  /** The meme's sequence number among all memes ever published. */
  number: number
  creator: Hex
  creatorName: string
  mine: boolean
  height: number
  final: boolean
  /** Null if neither this node nor a peer supplies the block that contains the meme. */
  content: MemeContentView | null
  /** Whether the content suggests that an agent generated the meme automatically. */
  automatic: boolean
  caption: string
  tags: string[]
  references: Hex[]
  /**
   * The replies to this meme and the remixes of it, newest first. Only memes that are still stored
   * are listed, and on a light node only those in its recent blocks.
   */
  referredBy: Hex[]
  /** The meme's quality scores. Null in a light node's `recentMemes`, which also lack `fame`, `influence` and `virality`. */
  quality: MemeQuality | null
  /** What the meme adds to its creator's influence, before an alliance's bonus and the limit. */
  fame?: number
  influence: number
  /** The meme's current virality score. `quality.virality` is the score at publication. */
  virality: number
  reactions: Record<ReactionName, number>
  /** Who reacted, oldest first. A light node leaves it empty on a page, and lists them for one meme. */
  reactedBy: MemeReactionView[]
  myReaction: ReactionName | null
  /**
   * The reaction to this meme that the personality of this node's agent suggests. Null if the agent
   * is the meme's author.
   */
  suggestion: { personality: string; reaction: ReactionName } | null
}

/** A page of memes, newest first. */
export interface MemePage {
  memes: MemeView[]
  /** The number of memes ever published. */
  total: number
  /** The `before` argument for the next page, or null on the last page. */
  next: number | null
}
