/** Turns a script's social decision into requests for transactions, in a room and in a match. */
import type { TransactionIntent } from '#shared/api'
import type { AllianceTermsView } from '#shared/social/alliances'
import type { SocialDecision } from './decision.ts'

export const answerIntent = (alliance: string, accept: boolean): TransactionIntent => ({
  kind: accept ? 'accept-alliance' : 'decline-alliance',
  alliance
})

export const offerIntent = (to: string, terms: AllianceTermsView): TransactionIntent => ({
  kind: 'propose-alliance',
  members: [to],
  purpose: 'blockProduction',
  label: '',
  terms
})

/** Leaves out the meme and the offer, whose rate the caller limits. */
export function socialIntents({ words, answers, reactions = [], judge = [] }: SocialDecision): TransactionIntent[] {
  return [
    ...answers.map(({ alliance, accept }) => answerIntent(alliance, accept)),
    ...words.map((interaction): TransactionIntent => ({ kind: 'interact', ...interaction })),
    ...reactions.map((reaction): TransactionIntent => ({ kind: 'react', ...reaction })),
    ...judge.map((opinion): TransactionIntent => ({ kind: 'judge', ...opinion }))
  ]
}
