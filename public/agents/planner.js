/*
 * The planner, for slow memes. A crowd is five times as fast as a meme,
 * so the stepper runs after crowds that it cannot catch. The planner
 * looks several turns ahead, and is there when they come. Only
 * `bestRoute` is new.
 */
const SPEED = 5
const MARGIN = 3
// The turns that it plans, and what each counts beside the one before.
const TURNS_AHEAD = 5
const PATIENCE = 0.85
const STEPS = [0, -1, 1].flatMap(x => [0, -1, 1].map(y => [x, y]))

export function decide({ match, me, social, memory }) {
  const self = match.entries.find(({ key }) => key === me.key)
  if (!self?.square) {
    const square = [0, 1].map(() => Math.random() * (match.size - 1))
    return { social: { meme: { square } } }
  }
  const others = match.entries.filter(
    entry => entry !== self && entry.square
  )
  const { crowds, now, next } = findCrowds(match, memory)
  const turns = Math.min(TURNS_AHEAD, match.turns - match.turn + 1)
  const future = foresee(crowds, others, turns, match.size)
  const { square } = bestRoute(self.square, future)
  const allying = allyWithAnyone(self, others, social.alliances)
  return {
    social: { meme: { square }, ...allying },
    memory: { now, next }
  }
}

// Finds the best way on from a square, and returns its next square and
// its worth. Many routes cross, so `known` keeps the answers.
function bestRoute(from, future, turn = 0, known = new Map()) {
  let best = { square: from, worth: 0 }
  if (turn === future.length) return best
  for (const [dx, dy] of STEPS) {
    const x = from[0] + dx
    const y = from[1] + dy
    const id = 10000 * turn + 100 * x + y
    let worth = known.get(id)
    if (worth === undefined) {
      const later = bestRoute([x, y], future, turn + 1, known).worth
      worth = audienceAt([x, y], future[turn]) + PATIENCE * later
      known.set(id, worth)
    }
    if (worth > best.worth) best = { square: [x, y], worth }
  }
  return best
}

// Accepts every offer. Without an ally, it asks another who has none.
function allyWithAnyone(self, others, alliances) {
  const answers = alliances
    .filter(({ state }) => state === 'offered-to-me')
    .slice(0, 4)
    .map(({ id }) => ({ alliance: id, accept: true }))
  if (self.ally) return { answers }
  const singles = others.filter(
    ({ key, ally }) => !ally && !self.formerAllies.includes(key)
  )
  const chosen = singles[Math.floor(Math.random() * singles.length)]
  return { answers, offer: chosen?.key }
}

// The memes share a crowd by their pull, which fades with distance.
function audienceAt(square, crowds) {
  let audience = 0
  for (const { size, middle, rivalry } of crowds) {
    const pull = pullAt(apart(square, middle))
    audience += (size * pull) / (pull + rivalry)
  }
  return audience
}
const pullAt = distance => 1 / (distance * distance + 6) ** 2

// It guesses that a rival comes half a square nearer in each turn.
const rivalPull = ({ square }, middle, turn) =>
  pullAt(Math.max(0, apart(square, middle) - (turn + 1) / 2))

// Lists the crowds of each coming turn, with the rivals' pull on them.
function foresee(crowds, rivals, turns, mapSize) {
  const future = []
  for (let turn = 0; turn < turns; turn++) {
    crowds = crowds.map(({ size, middle: last, step: lastStep }) => {
      const step = bounced(last, lastStep, mapSize)
      const middle = plus(last, step)
      let rivalry = 0
      for (const rival of rivals)
        rivalry += rivalPull(rival, middle, turn)
      return { size, middle, step, rivalry }
    })
    future.push(crowds)
  }
  return future
}

const bounced = (middle, step, mapSize) =>
  step.map((part, axis) => {
    const ahead = middle[axis] + part
    return ahead < MARGIN || ahead > mapSize - 1 - MARGIN ? -part : part
  })

// Listeners who stand together and have moved alike are one crowd.
// `now` is where each listener stood, and `next` where it is expected.
function findCrowds(match, memory) {
  const now = match.listeners.map((listener, i) =>
    locate(listener, memory?.next[i], match)
  )
  const moves = now.map((place, i) =>
    minus(place, memory?.now[i] ?? place)
  )
  const everyone = [...now.keys()]
  const crowds = []
  const next = []
  for (const one of everyone) {
    if (next[one]) continue
    const alike = everyone.filter(
      i =>
        apart(now[i], now[one]) < 6 && apart(moves[i], moves[one]) < 3.1
    )
    const middle = meanOf(alike.map(i => now[i]))
    const move = meanOf(alike.map(i => moves[i]))
    const scale = SPEED / (apart(move, [0, 0]) || 1)
    const step = move.map(part => part * scale)
    const members = alike.filter(i => !next[i])
    const nextStep = bounced(middle, step, match.size).map(Math.round)
    for (const i of members) next[i] = plus(now[i], nextStep)
    // One or two listeners on their own were probably misplaced.
    if (members.length > 2)
      crowds.push({ size: members.length, middle, step })
  }
  return { crowds, now, next }
}

// Two distances allow two places. It takes the more plausible one.
function locate({ love, like }, expected, { entries, size }) {
  const [x, y] = love.square
  const gap = apart(love.square, like.square)
  if (gap === 0) return expected ?? love.square
  const dx = (like.square[0] - x) / gap
  const dy = (like.square[1] - y) / gap
  const ideal =
    (love.distance ** 2 - like.distance ** 2 + gap ** 2) / (2 * gap)
  const along = Math.max(-love.distance, Math.min(love.distance, ideal))
  const across = Math.sqrt(love.distance ** 2 - along ** 2)
  const placeAt = side => [
    Math.round(x + along * dx - side * dy),
    Math.round(y + along * dy + side * dx)
  ]
  if (across < 1) return placeAt(0)

  const hint = expected ?? [size / 2, size / 2]
  let [likely, other] = [placeAt(across), placeAt(-across)]
  if (apart(other, hint) < apart(likely, hint))
    [likely, other] = [other, likely]
  // Only the loved meme can be nearer to the listener than the liked one.
  const isPossible = place =>
    Math.min(...place) >= -1 &&
    Math.max(...place) <= size &&
    !entries.some(
      ({ square }) =>
        square &&
        apart(square, place) < like.distance - 1 &&
        apart(square, love.square) > 0
    )
  return isPossible(likely) || !isPossible(other) ? likely : other
}

function apart(a, b) {
  const dx = a[0] - b[0]
  const dy = a[1] - b[1]
  return Math.sqrt(dx * dx + dy * dy)
}
const plus = (a, b) => [a[0] + b[0], a[1] + b[1]]
const minus = (a, b) => [a[0] - b[0], a[1] - b[1]]
const meanOf = points =>
  points.reduce(plus).map(sum => sum / points.length)
