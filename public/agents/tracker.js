/*
 * The tracker. It works out roughly where each listener stood, picks one
 * crowd, and aims at where that crowd will be after one more step.
 */
export function decide({ match, memory }) {
  const now = match.listeners.map(locate)
  if (now.length === 0) {
    const square = [
      Math.random() * match.size,
      Math.random() * match.size
    ]
    return { social: { meme: { square } }, memory: null }
  }
  const before = memory ?? now
  const one = Math.floor(Math.random() * now.length)
  const crowd = [...now.keys()].filter(
    i => isNear(now[i], now[one]) && isNear(before[i], before[one])
  )
  const square = [0, 1].map(axis => {
    const middle = mean(crowd.map(i => now[i][axis]))
    const step = middle - mean(crowd.map(i => before[i][axis]))
    const bounces = middle + step < 3 || middle + step > match.size - 4
    return (middle + now[one][axis]) / 2 + (bounces ? -step : step)
  })
  return { social: { meme: { square } }, memory: now }
}

// Two distances allow two places. This is the point halfway between them.
function locate({ love, like }) {
  const [x, y] = love.square
  const dx = like.square[0] - x
  const dy = like.square[1] - y
  const gap = dx * dx + dy * dy
  const along =
    gap && (love.distance ** 2 - like.distance ** 2 + gap) / (2 * gap)
  return [Math.round(x + along * dx), Math.round(y + along * dy)]
}

const isNear = (a, b) => (a[0] - b[0]) ** 2 + (a[1] - b[1]) ** 2 <= 25
const mean = values => values.reduce((a, b) => a + b) / values.length
