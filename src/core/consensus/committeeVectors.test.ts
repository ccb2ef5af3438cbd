/** @module-tag slow */
import { readFileSync, writeFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { cachedHex, toHex } from '../encoding/bytes.ts'
import { nameToBytes } from '../names.ts'
import { seatingOf } from '../state/seating.ts'
import { Hall } from '../testing/hall.ts'
import { signerAt } from '../testing/network.ts'
import { MEMBERSHIP_INVITED, MEMBERSHIP_OPEN, MEMBERSHIP_STAKE } from './validatorSet.ts'

/**
 * After a deliberate protocol change, regenerate these files with `UPDATE_VECTORS=1 npx vitest run
 * src/core/consensus/committeeVectors.test.ts`.
 */
const fileOf = rules =>
  new URL(`../../../vectors/committee${rules === 8 ? '' : `-rules-${rules}`}.json`, import.meta.url)
const [MEMBERS, SEATS, EPOCHS] = [18, 5, 32]
/** Every third member is silent between these heights. */
const SILENCE = { from: 8, until: 48 }
/** The founders of a stake room. The silence leaves too few of them for its seats. */
const DEPOSITORS = Array.from({ length: 6 }, (_, number) => ({
  publicKey: signerAt(number).publicKey,
  name: nameToBytes(`n${number}`),
  balance: 0n,
  deposit: number === 2 ? 10_000_000n : 1_000_000n
}))

/** Records the election at the end of each epoch. Members are given by their number. */
function electionsOf(hall: Hall) {
  const numbers = (members: readonly { publicKey: Uint8Array }[]): string =>
    members.map(({ publicKey }) => hall.numberOf(cachedHex(publicKey))).join(' ')
  const elections = Array.from({ length: EPOCHS }, () => {
    if (hall.tip.height === SILENCE.from) for (let number = 1; number < MEMBERS; number += 3) hall.silent.add(number)
    if (hall.tip.height === SILENCE.until) hall.silent.clear()
    const { state } = hall.mine(2)
    const { members, lap, standby } = seatingOf(state)!
    return {
      height: state.height,
      members,
      lapStart: lap.start,
      elected: numbers(state.decidedSets().sets.at(-1)!),
      standby: numbers(standby),
      stateRoot: toHex(state.root)
    }
  })
  return { networkId: toHex(hall.network.networkId), elections }
}

it.each([8, 9])('R20: reproduces the golden vectors of crowded rooms of rules %i byte for byte', schemaVersion => {
  const room = { schemaVersion, committeeSize: SEATS }
  const vectors = {
    open: electionsOf(new Hall({ ...room, membership: MEMBERSHIP_OPEN }).admit(MEMBERS - 1)),
    invited: electionsOf(new Hall({ ...room, membership: MEMBERSHIP_INVITED }, MEMBERS)),
    ...(schemaVersion > 8 && {
      stake: electionsOf(
        new Hall({ ...room, membership: MEMBERSHIP_STAKE, agents: DEPOSITORS }, DEPOSITORS.length).admit(
          MEMBERS - DEPOSITORS.length
        )
      )
    })
  }
  const fresh = `${JSON.stringify(vectors, null, 1)}\n`
  if (process.env['UPDATE_VECTORS'] === '1') writeFileSync(fileOf(schemaVersion), fresh)
  expect(fresh).toBe(readFileSync(fileOf(schemaVersion), 'utf8'))
})
