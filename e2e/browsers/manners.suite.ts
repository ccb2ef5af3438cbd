/** The main journeys end alike when a person double-clicks every button, or leaves the screen after every step. */
import { readFile } from 'node:fs/promises'
import { describe, expect, it } from 'vitest'
import { MEMBERS_END, playMembers, useMembersRoom } from './support/memberJourney.ts'
import { MANNERS, Person } from './support/person.ts'
import { INSECURE_HOST } from './support/proxy.ts'
import { useRoom } from './support/room.ts'

type Journey = (person: Person, url: string) => Promise<unknown>

const textsOf = ({ tab }: Person, selector: string) =>
  tab.run(wanted => [...document.querySelectorAll<HTMLElement>(wanted)].map(each => each.innerText), selector)

const JOURNEYS: Record<string, Journey> = {
  async 'a lesson'(person, url) {
    await person.tab.open(`${url}#/lab/lesson/partition`)
    await person.press(/^In both/)
    await person.press(/^Run the simulation/, /Run 1 of 2/)
    return textsOf(person, 'label:has(:checked), .steps span')
  },

  async 'a level'(person, url) {
    await person.tab.open(`${url}#/lab/level/6`)
    await person.press(/Neither side/)
    await person.press(/^Split$/, /✓ Solved/)
    return person.tab.waitForText(/✓ Solved/)
  },

  async 'the lab'(person, url) {
    await person.tab.open(`${url}#/lab`)
    await person.press(/^Split$/, /Reconnect/)
    return person.tab.run(() => location.hash)
  },

  async 'an exercise'(person, url) {
    await person.tab.open(`${url}#/lab/exercise/leader`)
    await person.press(/^Attack$/, /It fails without any fault/)
    const solution = await readFile('public/protocols/exercises/leader.solution.js', 'utf8')
    await person.tab.run(source => {
      const field = document.querySelector<HTMLInputElement>('main input[type=file]')!
      const transfer = new DataTransfer()
      transfer.items.add(new File([source], 'leader.js'))
      field.files = transfer.files
      field.dispatchEvent(new Event('change', { bubbles: true }))
    }, solution)
    await person.tab.waitForText(/One run without faults|counterexample/)
    await person.press(/^Attack$/, /No violation in 500 runs/)
    return textsOf(person, '[aria-label=Result] [role=status] b')
  },

  async 'a trial'(person, url) {
    await person.tab.open(`${url}#/apps`)
    await person.press(/^Try: Auction/, /No action is final yet/)
    await person.press(/^Add a player/, /Cleo/)
    await person.press(/^Split$/, /Reconnect/)
    await person.press(/^Reconnect$/, /Split/)
    return person.tab.until('the players', () => document.querySelectorAll('.app-frame').length)
  },

  async 'a testnet'(person, url) {
    await person.tab.open(`${url}#/testnet`)
    await person.press(/^Start 4 nodes/, /Blocks are becoming final:/)
    await person.press(/^Split in half/, /No block can become final:/)
    await person.press(/^Reconnect/, /Blocks are becoming final:/)
    await person.press(/^Add a node/, /linked to 4 nodes/)
    const nodes = await textsOf(person, 'tbody .below')
    await person.press(/^Leave the testnet/, /Your testnets/)
    return nodes
  }
}

describe.each(Object.entries(JOURNEYS))('%s', (_, play) => {
  let plainEnd: unknown

  describe.each(MANNERS)('played %s', manner => {
    const room = useRoom(['Chromium'], INSECURE_HOST)

    it('ends in the same state', async () => {
      const tab = room.tabs[0]!
      const end = await play(new Person(tab, manner), room.url)
      plainEnd ??= end
      expect(String(end)).toMatch(/[a-z1-9]/i)
      expect(end).toEqual(plainEnd)
    })
  })
})

describe.each(MANNERS.filter(manner => manner !== 'plainly'))('the members’ journey, played %s', manner => {
  const room = useMembersRoom()

  it('ends in the same state', async () => {
    expect(await playMembers(room, manner)).toEqual(MEMBERS_END)
  })
})
