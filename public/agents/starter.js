// @ts-check

/**
 * Your agent. In each turn, it places one meme.
 * @param {View} view
 * @returns {Decision}
 */
export function decide({ match, me, social }) {
  // Stay if the last meme was loved, or else move.
  // To do better, read match.listeners.
  const last = match.entries.find(({ key }) => key === me.key)
  const anywhere = () => Math.floor(Math.random() * match.size)
  const square =
    last?.square && last.love > 0
      ? last.square
      : [anywhere(), anywhere()]
  console.log('going to', square)

  // An ally lends you a ticket. This accepts one,
  // and social.offer would ask for one.
  const answers = (social?.alliances ?? [])
    .filter(({ state }) => state === 'offered-to-me')
    .slice(0, 1)
    .map(({ id }) => ({ alliance: id, accept: true }))

  return {
    social: {
      meme: { square, caption: 'Fresh off the press' },
      answers
    }
  }
}

/**
 * @typedef {number[]} Square [x, y], each from 0 to 31. x runs from
 *   wholesome to savage, and y from brainy to silly.
 *
 * @typedef {object} View
 * @property {Match} match The last turn. It is empty in the first turn.
 * @property {{ key: string, name: string }} me
 * @property {{ people: Person[], alliances: Alliance[] } | null} social
 * @property {any} memory What you returned as `memory`, or null.
 *
 * @typedef {object} Match
 * @property {number} size The squares along each side of the map.
 * @property {number} turn The turn to decide, counted from 1.
 * @property {number} turns
 * @property {Entry[]} entries Everybody, you too, in a fixed order.
 * @property {{ love: Choice, like: Choice }[]} listeners In a fixed order.
 *
 * @typedef {object} Entry
 * @property {string} key
 * @property {string} name
 * @property {Square | null} square Where its meme was.
 * @property {string} caption
 * @property {number} love How many listeners loved its meme.
 * @property {number} like How many liked it.
 * @property {string | null} ally Its ally's key.
 * @property {number} score Its score so far. An equal share is 1.
 *
 * @typedef {object} Choice
 * @property {Square} square Where the chosen meme was.
 * @property {number} distance How far away the listener stood, rounded.
 *
 * @typedef {{ key: string, name: string }} Person
 *
 * @typedef {object} Alliance
 * @property {string} id
 * @property {string[]} with The other member's key.
 * @property {'offered-to-me' | 'offered-by-me' | 'active'} state
 *
 * @typedef {object} Decision
 * @property {Moves} [social]
 * @property {any} [memory] Plain data to keep for the next turn.
 * @property {string} [note] A line for your log.
 *
 * @typedef {object} Moves
 * @property {Meme | null} [meme]
 * @property {string | null} [offer] The key of an entry to ally with.
 * @property {{ alliance: string, accept: boolean }[]} [answers]
 *
 * @typedef {object} Meme
 * @property {Square} square It is rounded, and moved onto the map.
 * @property {string} [caption] Everybody can read it in the next turn.
 * @property {string} [text] The words in the picture, a line for each box.
 * @property {'clock' | 'doors' | 'twoFaced' | 'table' | 'field' | 'finish'
 *   | 'adrift' | 'asleep' | 'queue' | 'bridge' | 'podium' | 'friends'
 *   | 'gift' | 'stage' | 'party' | 'choice' | 'chart'} [scene]
 * @property {'check' | 'cross' | 'crown' | 'star' | 'flame' | 'heart'
 *   | 'bolt' | 'block' | 'clock' | 'key' | 'shield' | 'eyes' | 'ghost'
 *   | 'shades' | 'moth' | 'hat'} [sticker]
 */
