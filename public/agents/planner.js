/*
 * The planner, for slow memes. A crowd is five times as fast as a meme,
 * so the stepper runs after crowds that it cannot catch. The planner
 * looks several turns ahead, and is there when they come. Only
 * `routeWorth` is new.
 */
const SPEED = 5
const MARGIN = 3
const SIZE = 32
const TURNS_AHEAD = 8
const STEPS = [0, -1, 1].flatMap(x => [0, -1, 1].map(y => [x, y]))

export function decide({ match, me, social, memory }) {
  const self = match.entries.find(({ key }) => key === me.key)
  if (!self?.square) {
    const square = [0, 1].map(() => Math.random() * (match.size - 1))
    return { social: { meme: { square } } }
  }
  const others = rivalsOf(self, match.entries, memory?.squares)
  const { crowds, now, next } = findCrowds(match, memory)
  const turns = Math.min(TURNS_AHEAD, match.turns - match.turn + 1)
  const future = foresee(crowds, others, turns, match.size)
  const known = new Map()
  const square = bestStep(self.square, (x, y) =>
    routeWorth(x, y, future, known)
  )
  const allying = allyWithAnyone(self, others, social.alliances)
  const squares = match.entries.map(entry => entry.square)
  return {
    social: { meme: { square }, ...allying },
    memory: { now, next, squares }
  }
}

// Returns the audience of the best route that begins on a square. Many
// routes cross, so `known` keeps the answers.
function routeWorth(x, y, future, known, turn = 0) {
  if (x < 0 || y < 0 || x >= SIZE || y >= SIZE) return 0
  const id = 10000 * turn + 100 * x + y
  let worth = known.get(id)
  if (worth !== undefined) return worth
  let later = 0
  if (turn + 1 < future.length)
    for (let dx = -1; dx <= 1; dx++)
      for (let dy = -1; dy <= 1; dy++) {
        const way = routeWorth(x + dx, y + dy, future, known, turn + 1)
        if (way > later) later = way
      }
  worth = audienceAt(x, y, future[turn]) + later
  known.set(id, worth)
  return worth
}

// Tries the nine squares that the meme can reach.
function bestStep(from, worthOf) {
  const squares = STEPS.map(step => plus(from, step))
  const worths = squares.map(([x, y]) => worthOf(x, y))
  return squares[worths.indexOf(Math.max(...worths))]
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
function audienceAt(x, y, crowds) {
  let audience = 0
  for (const crowd of crowds) {
    const dx = x - crowd.middle[0]
    const dy = y - crowd.middle[1]
    const pull = pullAt(dx * dx + dy * dy)
    audience += (crowd.size * pull) / (pull + crowd.rivalry)
  }
  return audience
}
const pullAt = squared => 1 / ((squared + 8) * (squared + 8))

function rivalPull({ square, pace }, middle, turn) {
  const distance = Math.max(
    0,
    apart(square, middle) - pace * (turn + 1)
  )
  return pullAt(distance * distance)
}

// It guesses that a rival who has just moved will make for each crowd
// at nearly a square a turn, and that the others will stay.
function rivalsOf(self, entries, lastSquares) {
  return entries.flatMap((entry, i) => {
    if (entry === self || !entry.square) return []
    const last = lastSquares?.[i]
    const sits = last && apart(last, entry.square) === 0
    return {
      key: entry.key,
      ally: entry.ally,
      square: entry.square,
      pace: sits ? 0 : 0.8
    }
  })
}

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
    (love.distance ** 2 - like.distance ** 2 + gap * gap) / (2 * gap)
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
