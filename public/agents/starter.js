// @ts-check
/** @import { Decision, View } from './agent-types.js' */

/**
 * Your agent. In each turn, it places one meme.
 * @param {View} view
 * @returns {Decision}
 */
export function decide({ match, social }) {
  // A listener stood near the two memes that it chose, so go between
  // them. To do better, use its distances and aim where it will be.
  const { listeners, size } = match
  const fan = listeners[Math.floor(Math.random() * listeners.length)]
  const square = fan
    ? [
        (fan.love.square[0] + fan.like.square[0]) / 2,
        (fan.love.square[1] + fan.like.square[1]) / 2
      ]
    : [Math.random() * size, Math.random() * size].map(Math.floor)
  console.log('going to', square)

  // An ally lends you tickets, so accept an offer if you have none.
  const alliances = social?.alliances ?? []
  const offer = alliances.find(({ state }) => state === 'offered-to-me')
  const hasAlly = alliances.some(({ state }) => state === 'active')
  const answers =
    offer && !hasAlly ? [{ alliance: offer.id, accept: true }] : []

  return { social: { meme: { square }, answers } }
}
