/*
 * The forecaster. It locates each listener, predicts where it will be,
 * and predicts how near the rivals will come to it. It then compares a
 * few squares. In a large field it compares fewer, because the best
 * square would be full of other forecasters.
 */
const SPEED = 5
const MARGIN = 3

export function decide({ match, memory }) {
  const { listeners, entries, size } = match
  if (listeners.length === 0) {
    const square = [0, 1].map(() => (0.25 + Math.random() / 2) * size)
    return { social: { meme: { square } }, memory: null }
  }
  const now = listeners.map((each, i) =>
    locate(each, memory?.next[i], match)
  )
  const next = forecast(now, memory?.now ?? now, size)

  // Rivals will come about as near to a listener as they did last time.
  const worthOf = square =>
    next.reduce((sum, place, i) => {
      const ratio =
        apart(square, place) / (listeners[i].love.distance + 2)
      return sum + 1 / (1 + ratio ** 4)
    }, 0)
  let best = { worth: -1 }
  for (let tries = 48 / entries.length; tries > 0; tries--) {
    const square = next[Math.floor(Math.random() * next.length)]
    const worth = worthOf(square)
    if (worth > best.worth) best = { worth, square }
  }
  return {
    social: { meme: { square: best.square } },
    memory: { now, next }
  }
}

// Two distances allow two places. It takes the more plausible one.
function locate({ love, like }, expected, { entries, size }) {
  const [x, y] = love.square
  const gap = apart(love.square, like.square)
  if (gap === 0) return towards(love, expected ?? love.square)
  const dx = (like.square[0] - x) / gap
  const dy = (like.square[1] - y) / gap
  const along =
    (love.distance ** 2 - like.distance ** 2 + gap ** 2) / (2 * gap)
  const across = Math.sqrt(Math.max(0, love.distance ** 2 - along ** 2))
  const placeAt = side => [
    Math.round(x + along * dx - side * dy),
    Math.round(y + along * dy + side * dx)
  ]
  if (across < 1) return placeAt(0)
  const doubt = place => {
    const isOffMap =
      Math.min(...place) < 0 || Math.max(...place) >= size
    const hasNearerMeme =
      across > 2 &&
      entries.some(
        ({ square }) =>
          square && apart(square, place) < love.distance - 1
      )
    return (
      (isOffMap || hasNearerMeme ? 20 : 0) +
      (expected ? apart(place, expected) : 0)
    )
  }
  const [left, right] = [placeAt(across), placeAt(-across)]
  return doubt(left) <= doubt(right) ? left : right
}

// Two memes on one square give only a circle. It takes the nearest point.
function towards({ square, distance }, place) {
  const scale = distance / (apart(square, place) || 1)
  return square.map((value, axis) =>
    Math.round(value + scale * (place[axis] - value))
  )
}

// Listeners who stand together and have moved alike are one crowd.
function forecast(now, before, size) {
  const moves = now.map(([x, y], i) => [
    x - before[i][0],
    y - before[i][1]
  ])
  const next = []
  for (let one = 0; one < now.length; one++) {
    if (next[one]) continue
    const crowd = []
    for (let i = 0; i < now.length; i++)
      if (
        apart(now[i], now[one]) < 6 &&
        apart(moves[i], moves[one]) < 3.5
      )
        crowd.push(i)
    const middle = meanOf(crowd.map(i => now[i]))
    const move = meanOf(crowd.map(i => moves[i]))
    const scale = SPEED / (apart(move, [0, 0]) || 1)
    const step = move.map((part, axis) => {
      const ahead = middle[axis] + part * scale
      return ahead < MARGIN || ahead > size - 1 - MARGIN
        ? -part * scale
        : part * scale
    })
    for (const i of crowd)
      next[i] ??= step.map((part, axis) =>
        Math.round(0.85 * now[i][axis] + 0.15 * middle[axis] + part)
      )
  }
  return next
}

function apart(a, b) {
  const dx = a[0] - b[0]
  const dy = a[1] - b[1]
  return Math.sqrt(dx * dx + dy * dy)
}
const meanOf = points =>
  [0, 1].map(
    axis =>
      points.reduce((sum, point) => sum + point[axis], 0) /
      points.length
  )
