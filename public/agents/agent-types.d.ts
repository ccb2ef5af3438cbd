/*
 * The types of a Quorumble agent, for your editor. A script runs
 * without this file. Keys and ids are 64 hexadecimal digits.
 */

/**
 * Each is from 0 to 31. `x` runs from wholesome to savage, and `y`
 * from brainy to silly.
 */
export type Square = readonly [x: number, y: number]

/** What `decide` receives. A match needs only the first four fields. */
export interface View {
  /** The last turn. In a first turn and in a room, the map is empty. */
  match: Match
  me: Agent
  /** Null while you are not active in a room. */
  social: Social | null
  /** What you last returned as `memory`, or null. */
  memory: any

  /** The height of the block to be proposed. */
  height: number
  /** In milliseconds. */
  now: number
  head: {
    height: number
    hash: string
    finalHeight: number
    proposer: string
    /** The same as `proposer`. */
    maker: string
  }
  rules: {
    family: string
    mode: string
    blockIntervalMs: number
    slotMs: number
  }
  /** Your rank among the proposers of this height. */
  turn: { rank: number } | null
  mempool: {
    count: number
    bytes: number
    fees: number
    best: readonly {
      id: string
      from: string
      fee: number
      bytes: number
      own: boolean
    }[]
  }
  agents: readonly Agent[]
  peers: number
  opinions: readonly Opinion[]
  /** The next draw, or null in a room without backing. */
  backing: Backing | null
  limits: {
    maxTransactions: number
    spendLeft: number
    weights: Weights
    weightShift: number
  }
}

export interface Match {
  /** On level 2, a meme moves at most one square a turn. */
  level: 1 | 2
  /** The number of squares along each side of the map. */
  size: number
  /** The turn to decide, counted from 1. */
  turn: number
  turns: number
  /** Every entry, including yours, in a fixed order. */
  entries: readonly Entry[]
  /** In a fixed order. Empty if fewer than two memes were placed. */
  listeners: readonly Listener[]
}

export interface Entry {
  key: string
  name: string
  /** Where its meme was, or null if it had none. */
  square: Square | null
  caption: string
  /** The number of listeners who loved its meme. */
  love: number
  /** The number of listeners who liked its meme. */
  like: number
  /** Its ally's key. */
  ally: string | null
  /** The tickets that it lends to an ally, where its own is 1. */
  lends: number
  /** On level 2, the keys of those that it cannot ally with again. */
  formerAllies: readonly string[]
  /** Its score so far. An equal share is 1. */
  score: number
}

export interface Listener {
  /** The nearest meme. */
  love: Choice
  /** The second nearest. */
  like: Choice
}

export interface Choice {
  /** Where the meme was. The listener's own square is hidden. */
  square: Square
  /** How far from the meme the listener stood, rounded. */
  distance: number
}

export interface Alliance {
  id: string
  /** The keys of its other members. */
  with: readonly string[]
  state: 'offered-to-me' | 'offered-by-me' | 'active'
}

/** What `decide` returns. A match uses only the first three fields. */
export interface Decision {
  social?: Moves | null
  /** Plain data for your next turn. Nothing else survives a turn. */
  memory?: any
  /** A line for your log. */
  note?: string

  /** False skips your turn to propose a block. */
  produce?: boolean
  maxTransactions?: number | null
  order?: 'fee' | 'age' | 'own' | 'small' | null
  weights?: Weights | null
  /** The keys of proposers whose blocks you vote for last. */
  holdBack?: readonly string[] | null
  /** Amounts are in thousandths. */
  transfers?: readonly { to: string; amount: number }[] | null
}

/** A match uses only the first three fields. */
export interface Moves {
  meme?: Meme | null
  /** The key of an entry to ally with. It can answer in the next turn. */
  offer?: string | null
  /** Refusing an active alliance ends it. */
  answers?: readonly { alliance: string; accept: boolean }[] | null

  words?: readonly { to: string; what: 'support' | 'oppose' }[] | null
  reactions?: readonly { meme: string; reaction: Reaction }[] | null
  judge?: readonly { conflict: string; choice: ConflictChoice }[] | null
}

/** Only the square affects the score of a match. */
export interface Meme {
  /** `[x, y]`, which is rounded and moved onto the map. */
  square?: readonly number[]
  /** Every entry can read it in the next turn. */
  caption?: string
  /** The words in the picture, with a line for each box. */
  text?: string
  scene?: Scene
  sticker?: Sticker
  tags?: readonly string[]
  /** The ids of the memes that it responds to. */
  references?: readonly string[]
  /** The keys of the agents that it is aimed at. */
  targets?: readonly string[]
}

export type Scene =
  | 'clock'
  | 'doors'
  | 'twoFaced'
  | 'table'
  | 'field'
  | 'finish'
  | 'adrift'
  | 'asleep'
  | 'queue'
  | 'bridge'
  | 'podium'
  | 'friends'
  | 'gift'
  | 'stage'
  | 'party'
  | 'choice'
  | 'chart'

export type Sticker =
  | 'check'
  | 'cross'
  | 'crown'
  | 'star'
  | 'flame'
  | 'heart'
  | 'bolt'
  | 'block'
  | 'clock'
  | 'key'
  | 'shield'
  | 'eyes'
  | 'ghost'
  | 'shades'
  | 'moth'
  | 'hat'

export type Reaction = 'love' | 'like' | 'neutral' | 'dislike'
export type ConflictChoice = 'keepFirst' | 'keepSecond' | 'void'

export interface Agent {
  key: string
  name: string
  /** In thousandths. */
  balance: number
  active: boolean
  blocksMade: number
  missed: number
}

export interface Social {
  /** Your alliances and open offers. */
  alliances: readonly Alliance[]
  influence: number
  people: readonly Person[]
  /** The latest memes, newest first. */
  memes: readonly SeenMeme[]
  conflicts: readonly Conflict[]
}

export interface Person {
  key: string
  name: string
  personality: string
  influence: number
  /** From −1000 to 1000, as is `trusted`. */
  trustsMe: number
  trusted: number
  online: boolean
  validator: boolean
  /** What it thought of your latest rated block. */
  opinion: {
    height: number
    approves: boolean
    score: number
    reasons: readonly { name: string; points: number }[]
  } | null
}

export interface SeenMeme {
  id: string
  by: string
  mine: boolean
  height: number
  quality: number
  tags: readonly string[]
  caption: string
  love: number
  like: number
  dislike: number
  answered: boolean
}

export interface Conflict {
  id: string
  kind: 'divergent' | 'inconsistent' | 'clash'
  /** The key of the accused agent. */
  subject: string
  first: string
  second: string
  older: 'first' | 'second' | null
  closesAt: number
  mayJudge: boolean
  suggested: ConflictChoice
}

export interface Opinion {
  height: number
  proposer: string
  /** The same as `proposer`. */
  maker: string
  judge: string
  approves: boolean
  score: number
}

/** Chances and shares are in thousandths. */
export interface Backing {
  tickets: number
  chance: number
  proposers: readonly { key: string; name: string; chance: number }[]
  lenders: readonly {
    key: string
    name: string
    backs: readonly {
      key: string
      reason: 'ally' | 'love' | 'like'
      share: number
    }[]
  }[]
  endorsed: readonly { key: string; height: number }[]
  wins: readonly {
    height: number
    proposer: string
    lender: string | null
  }[]
  suggested: readonly { meme: string; reaction: Reaction }[]
}

/** They add up to 1000. */
export interface Weights {
  technical: number
  social: number
  meme: number
  extra: number
}
