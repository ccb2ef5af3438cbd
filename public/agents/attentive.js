/*
 * The attentive agent. It reads what each validator thought of its
 * latest block, and works on those that like it least: it aims its
 * memes at them, praises theirs, supports them and asks them for an
 * alliance. It accepts every offer and breaks no alliance, but when it
 * is second in line it holds back its vote, so that it takes the turn
 * if the others prefer its block too. In a room with backing, it works
 * for tickets instead: see `campaign` below.
 */
function decide(view) {
  const { social } = view
  if (!social) return { produce: true, note: 'not on the chain yet' }
  if (view.backing) return campaign(view)

  // Before a validator has rated one of our blocks, its trust is the
  // best guess.
  const liking = person => person.opinion?.score ?? person.trustsMe
  const critics = social.people
    .filter(person => person.validator)
    .sort((a, b) => liking(a) - liking(b))
  const critic = critics[0]
  if (!critic) return { produce: true, note: 'nobody to win over' }

  const partners = new Set(
    social.alliances.flatMap(alliance => alliance.with)
  )
  // An emotional agent that we support asks us itself, and a strategic
  // one wants us to have influence.
  const isWorthAsking = ({ personality }) =>
    personality === 'strategic'
      ? social.influence >= 350
      : personality !== 'emotional' || partners.size > 0
  const strangers = critics.filter(
    person => !partners.has(person.key) && isWorthAsking(person)
  )
  // Support is wasted on a strategic agent, but the others return it.
  const courted = critics.filter(
    person => person.personality !== 'strategic' && person.trusted < 900
  )
  const unanswered = social.memes.filter(
    meme => !meme.mine && !meme.answered
  )
  const complaint = critic.opinion?.reasons.find(
    reason => reason.points < 0
  )

  return {
    produce: true,
    holdBack:
      view.turn?.rank === 1 ? critics.map(person => person.key) : [],
    social: {
      // The node publishes at most one meme in eight blocks, in our own
      // next block.
      meme: {
        text: verse(critic.name, view),
        tags: tagsFor(critics, social.memes),
        // Whenever someone likes the meme, its targets come to trust us
        // more.
        targets: critics.slice(0, 8).map(person => person.key)
      },
      reactions: unanswered
        .slice(0, 2)
        .map(meme => ({ meme: meme.id, reaction: 'love' })),
      words: courted
        .slice(0, 2)
        .map(person => ({ to: person.key, what: 'support' })),
      answers: acceptances(view),
      // Personalities reach the chain in the first two blocks. The node
      // skips an offer that comes too soon, so we take the strangers in
      // turn.
      offer:
        view.height > 2 && strangers.length > 0
          ? strangers[view.height % strangers.length].key
          : null
    },
    memory: openOffers(view),
    note: `working on ${critic.name}${complaint ? `, whose complaint is “${complaint.name}”` : ''}`
  }
}

// Aims its memes at the members whose tickets it can win, asks them for
// an alliance, and lends its own ticket to those that lend to it.
function campaign(view) {
  const { social, backing, me } = view
  const loansOf = ({ key }) =>
    backing.lenders.find(lender => lender.key === key)?.backs ?? []
  const isBacker = person =>
    loansOf(person).some(loan => loan.key === me.key)
  // The fewer ways a ticket is divided, the more of it we can get. A
  // member that lends to nobody is probably not playing.
  const rivalsFor = person => loansOf(person).length || 9
  const audience = social.people.toSorted(
    (a, b) => rivalsFor(a) - rivalsFor(b)
  )
  if (audience.length === 0)
    return { produce: true, note: 'nobody to win over' }

  const partners = new Set(
    social.alliances.flatMap(alliance => alliance.with)
  )
  const strangers = audience.filter(person => !partners.has(person.key))
  const players = strangers.filter(person => loansOf(person).length > 0)
  const wanted = players.length > 0 ? players : strangers
  const backers = audience.filter(isBacker)
  return {
    produce: true,
    social: {
      meme: {
        text: verse(audience[0].name, view),
        tags: tagsFor(audience, social.memes),
        targets: audience.slice(0, 8).map(person => person.key)
      },
      // The suggestion is tit for tat: repay a backer, make one first
      // move at a time, and take back a ticket that earns nothing.
      reactions: backing.suggested,
      answers: acceptances(view),
      offer: wanted[view.height % wanted.length]?.key ?? null
    },
    memory: openOffers(view),
    note: `${backers.length} backers, and a chance of ${Math.round(backing.chance / 10)} %`
  }
}

const openOffers = ({ social }) =>
  social.alliances
    .filter(alliance => alliance.state === 'offered-to-me')
    .slice(0, 4)
    .map(offer => offer.id)

// An offer stays open until a block includes our answer, so we remember
// those that we have answered.
const acceptances = view =>
  openOffers(view)
    .filter(id => !view.memory?.includes(id))
    .map(id => ({ alliance: id, accept: true }))

// The tag that each personality loves and the one that it cannot stand,
// as the meme studio shows.
const TASTES = {
  lawful: ['rules', 'chaos'],
  neutral: ['calm', 'drama'],
  chaotic: ['chaos', 'rules'],
  memetic: ['meme', 'fees'],
  greedy: ['fees', 'gift'],
  dramatic: ['drama', 'calm'],
  rational: ['proof', 'drama'],
  emotional: ['friends', 'plan'],
  strategic: ['plan', 'chaos']
}

// Picks the critics' favourite tags, then recent ones, which raise the
// quality, and none that the three harshest critics dislike.
function tagsFor(critics, memes) {
  const tastes = critics.map(person => TASTES[person.personality] ?? [])
  const wanted = new Set([
    ...tastes.map(([favourite]) => favourite),
    ...memes.flatMap(meme => meme.tags)
  ])
  const offends = tag =>
    tastes.slice(0, 3).some(([, peeve]) => peeve === tag)
  return [...wanted].filter(tag => tag && !offends(tag)).slice(0, 4)
}

// A meme that resembles a recent one scores lower, so the wording
// changes every eight blocks. The chain rejects a meme that it already
// has, so once the lines run out, or if other agents may use them too,
// we add a signature that never repeats.
function verse(name, { height, me, backing }) {
  const lines = [
    `Roses are red, my block is new. ${name}, I made it for you.`,
    `${name} has high standards. So does block ${height}.`,
    `Keep calm and let ${name} vote first.`,
    `Nobody reads a header quite like ${name}.`,
    `One does not simply finalise without ${name}.`,
    `Dear ${name}: two thirds would be lonely if you left.`,
    `Breaking: ${name} seen smiling at height ${height}.`,
    `I would wait seven slots for ${name}. Please don't test me.`
  ]
  const signatures = [
    `Yours until block ${height + 1}, ${me.name}`,
    `(${me.name} paid for message no. ${height}.)`,
    `Scribbled on the back of #${height} by ${me.name}`,
    `${me.name}, still hopeful after ${height} rounds`,
    `P.S. ${height} hashes say that ${me.name} means it.`,
    `Overheard near ${me.name}, take ${height}`,
    `From volume ${height} of the works of ${me.name}`
  ]
  const number = Math.floor(height / 8)
  const line = lines[number % lines.length]
  return number < lines.length && !backing
    ? line
    : `${line}\n${signatures[number % signatures.length]}`
}
