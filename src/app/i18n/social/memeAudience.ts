/** Text for how the room takes a meme: the reactions to it, and the studio's forecast. */
import type { MemeChange, MemeFormatName, MemeTaste, MemeTip, ReactionName, VoteForecast } from '#shared/social/memes'
import type { ReasonName } from '#core/opinions/blockEvaluation'
import { isolate } from '#core/text/direction'
import { interval } from '../format.ts'
import { listed, plural } from '../en.ts'

const FORMATS: Record<MemeFormatName, string> = {
  text: 'text',
  ascii: 'ASCII',
  template: 'scenes',
  drawing: 'drawings',
  remix: 'remixes'
}
const OBJECTIONS: Partial<Record<ReasonName, string>> = {
  social: 'too little trust in you',
  meme: 'wants a meme',
  fees: 'wants fees',
  drama: 'wants drama',
  record: 'your record is short or patchy',
  slight: 'you disapproved of its block',
  rival: 'sees you as a rival'
}
const VERBS: Record<ReactionName, string> = { love: 'love', like: 'like', neutral: 'shrug at', dislike: 'dislike' }
const hashtag = (tag: string): string => `#${isolate(tag)}`

export const audienceText = {
  answers: 'Reactions',
  reacted: { love: 'Loves it', like: 'Likes it', neutral: 'Shrugs', dislike: 'Dislikes it' },
  awaited: 'Has not answered yet…',
  noAnswers: 'Nobody has reacted to this meme.',
  noAnswersNoBots: 'Nobody has reacted yet. People react when they choose to, and this room has no bots.',
  noReasons: 'A light node cannot work out why a bot reacted as it did.',

  forecast: 'How the room will take it',
  toForecast: 'See how the room will take it',
  noForecast: 'A light node does not hold the scores and the trust that a forecast needs. You can still publish.',
  alreadyPublished:
    'This meme is published. Change its picture or text to get a forecast for the next one. Other tags or another caption do not make a new meme.',
  noBots: 'Only bots react predictably, and this room has none.',
  expected: { love: 'Will love it', like: 'Will like it', neutral: 'Will shrug', dislike: 'Will dislike it' },
  person: 'Decides for themselves',
  server: 'Does not react',
  unlisted: (count: number) => `${plural(count, 'more validator')} not shown.`,
  taste: ({ tag, format, peeveTag, peeveFormat }: MemeTaste) =>
    `Likes #${tag} and ${FORMATS[format]}, not #${peeveTag} or ${FORMATS[peeveFormat]}.`,
  withMeme: 'With meme',
  withoutMeme: 'Without',
  vote({ chance, delayMs, objection }: VoteForecast, hasMeme: boolean): string {
    if (chance === 1000) return 'Votes at once'
    const odds = (permille: number): string => `${Math.min(99, Math.round(permille / 10))}%`
    if (chance >= 500) return `Probably votes at once (${odds(chance)})`
    const delay = `back ${interval(delayMs)}`
    // A reaction follows the bot's taste, but its vote follows the meme's quality.
    const why = objection === 'meme' && hasMeme ? 'its vote needs higher quality' : objection && OBJECTIONS[objection]
    return `${chance === 0 ? `Holds ${delay}` : `Probably holds ${delay} (${odds(1000 - chance)})`}${why ? `: ${why}` : ''}`
  },
  inChaos:
    'The votes are for the block of your next turn, so attach the meme rather than publish it. A percentage allows for the validator’s whim. Fees, moods and trust can still change, and a person’s node may use another personality than the chain lists.',
  elsewhere:
    'In this room, a meme earns you fame, and reactions change how much others trust you. It does not affect votes or who wins a block. Only the chaos family lets opinions delay votes.',

  apply: 'Apply',
  change(change: MemeChange): string {
    if (change.kind === 'draw') return 'Draw a line on it.'
    if (change.kind === 'address') return `Address it to ${isolate(change.name)}.`
    const { add, remove } = change
    if (add === null) return `Remove ${hashtag(remove ?? '')}.`
    return remove === null ? `Add ${hashtag(add)}.` : `Replace ${hashtag(remove)} with ${hashtag(add)}.`
  },
  effect({ quality, reactions }: MemeTip, qualityNow: number): string {
    const changes = Object.entries(VERBS).flatMap(([kind, verb]) => {
      const names = reactions.filter(({ reaction }) => reaction === kind).map(({ name }) => name)
      return names.length === 0 ? [] : [`${listed(names, 0)} would ${verb} it.`]
    })
    if (quality !== qualityNow)
      changes.push(`Its quality would ${quality > qualityNow ? 'rise' : 'fall'} to ${quality}.`)
    return changes.length === 0 ? 'It would appeal a little more.' : changes.join(' ')
  }
}
