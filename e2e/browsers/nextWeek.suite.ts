/** Tests that Safari's engine keeps the class's cookie on plain http, and returns its student after losing all else. */
import { describe, expect, it } from 'vitest'
import { waitFor } from '../support/wait.ts'
import { CLASS_MS, PhoneClass } from './support/phoneClass.ts'

/** Runs in a page of the site that has no node. It deletes what Safari does after seven days without a visit. */
async function wipeStorage(): Promise<void> {
  localStorage.clear()
  sessionStorage.clear()
  for (const { name } of await indexedDB.databases())
    await new Promise((resolve, reject) =>
      Object.assign(indexedDB.deleteDatabase(name!), { onsuccess: resolve, onerror: reject })
    )
}

describe('a WebKit phone in the next lesson', () => {
  const room = new PhoneClass({ Wendy: 'WebKit' })

  it('gets its place and its results back after its storage was wiped, without a tap', async () => {
    const phone = room.phones[0]!
    const { origin } = new URL(room.link)
    await room.join()
    await room.teach({ kind: 'ask', text: 'How many of seven votes?', options: ['Four', 'Five'], correct: 1 })
    await phone.click(/Five/)
    await phone.waitForText(/✓ your answer/)
    expect(await phone.run(() => [location.hash, document.cookie, isSecureContext])).toEqual(['#/', '', false])
    const { publicKey } = await phone.status()
    await room.teach({ kind: 'reveal' })
    await room.teach({ kind: 'end' })

    await phone.open(`${origin}/healthz`)
    await phone.run(wipeStorage)
    // The place counts as in use for some seconds, in which a new page would ask before it takes it.
    const ownPlace = async () => {
      await phone.open(`${origin}/api/class?arrival`)
      return JSON.parse(await phone.run(() => document.body.innerText)).arrival.student
    }
    await waitFor('the place to be vacant', ownPlace, place => place?.isPresent === false, CLASS_MS)
    await room.teach({ kind: 'lesson' })
    await phone.open(`${origin}/`)
    await phone.waitForText(/You have joined as Wendy/, CLASS_MS)
    expect((await phone.status()).publicKey).not.toBe(publicKey)
    expect((await room.teach()).board.pupils.map(({ name }) => name)).toEqual(['Wendy'])
    await phone.click(/^My earlier results/)
    await phone.waitForText(/1 of 1 right/)
    await room.photograph('next-week')
  })
})
