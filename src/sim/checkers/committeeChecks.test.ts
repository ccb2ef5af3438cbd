/** @module-tag slow */
/** Tests the checks of empty seats. The mutants in committeeMutants.ts cover the other parts of R20 and L8. */
import { expect, it } from 'vitest'
import { elect } from '#core/consensus/committee'
import { cachedHex, equalBytes } from '#core/encoding/bytes'
import { Hall } from '#core/testing/hall'
import { signerAt } from '#core/testing/network'
import { CommitteeChecks } from './committeeChecks.ts'
import { TurnWatch } from './turnWatch.ts'

const MEMBERS = 12

/** An election that seats nobody new. */
function neverRefills(state, members, height, genesis) {
  const { set, seating } = elect(state, members, height, genesis)
  const last = state.decidedSets().sets.at(-1)
  const isComplete = last.every(({ publicKey }) => members.some(agent => equalBytes(agent.publicKey, publicKey)))
  const kept = set.filter(({ publicKey }) => last.some(entry => equalBytes(entry.publicKey, publicKey)))
  return { set: isComplete ? last : kept, seating }
}

/** Lets a validator fall silent, and passes each of the following blocks to `check`. */
function loseValidator(election, check) {
  const hall = new Hall({ committeeSize: 6, heartbeatTtl: 6 }, MEMBERS).mine(2)
  Object.assign(hall.network.rules, { elect: election })
  hall.silent.add(hall.validators.at(-1) || hall.validators.at(-2))
  const [checks, turns] = [new CommitteeChecks(hall.network.rules), new TurnWatch(hall.network.genesis)]
  const present = Array.from({ length: MEMBERS }, (_, index) => ({
    index,
    key: cachedHex(signerAt(index).publicKey)
  })).filter(({ index }) => !hall.silent.has(index))
  for (let block = 0; block < 44; block++) {
    const parent = hall.state
    const { tip, state } = hall.mine()
    if (check === 'R20') checks.check(parent, tip, state)
    else turns.check(state, present)
  }
}

it.each([
  ['R20', /^R20: .* a seat stays empty/],
  ['L8', /^L8: .* although one is empty/]
])('%s: reports a seat that is not refilled', (check, message) => {
  expect(() => loseValidator(neverRefills, check)).toThrow(message)
  expect(() => loseValidator(elect, check)).not.toThrow()
})
