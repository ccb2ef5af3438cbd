import { expect, it } from 'vitest'
import { Random } from '#sim/engine/random'
import { toHex } from '../encoding/bytes.ts'
import { validatorSet } from '../state/worldState.ts'
import { Ballot } from './ballot.ts'

it('a Ballot finds each stored vote by its voter, even if the voter is not in the Ballot’s initial validator set (R4, R12)', () => {
  for (let seed = 1; seed <= 100; seed++) {
    const random = new Random(seed)
    const keys = Array.from({ length: 8 }, () => random.bytes(32))
    const members = keys.slice(0, random.between(5, 8)).map(publicKey => ({ publicKey, weight: 1 }))
    let now = 1_767_225_600_000
    const [ballot, model] = [new Ballot(validatorSet(0, members), now), new Map()]
    for (let step = 0; step < 10; step++, now += random.between(-50, 400)) {
      const vote = { voter: random.pick(keys).slice() }
      const voter = toHex(vote.voter)
      const known = model.get(voter)
      expect([ballot.has(voter), ballot.get(voter), ballot.receivedAt(voter)], `seed ${seed}`).toEqual([
        known !== undefined,
        known?.vote,
        known?.now ?? null
      ])
      if (known !== undefined) continue
      ballot.add(vote, voter, 3, now)
      model.set(voter, { vote, now })
    }
    expect([ballot.size, ballot.weight]).toEqual([model.size, 3 * model.size])
    expect(ballot.votes.map(({ voter }) => toHex(voter))).toEqual([...model.keys()])
    expect(ballot.inOrder().map(({ voter }) => toHex(voter))).toEqual([...model.keys()].sort())
  }
})
