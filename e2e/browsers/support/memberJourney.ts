/** A laptop and a phone share a room through a meme, an alliance, a payment and a departure. */
import { Person, type Manner } from './person.ts'
import { INSECURE_HOST } from './proxy.ts'
import { useRoom, type Room } from './room.ts'
import type { Tab } from './tab.ts'

const CAPTION = 'Seen by both'

/** Lena has the laptop and Pia the WebKit phone. Dana has another phone, and will go. */
export const useMembersRoom = (): Room =>
  useRoom(['Chromium', 'WebKit', 'Chromium'], INSECURE_HOST, {
    intervalMs: 1000,
    devices: ['laptop', 'phone', 'phone']
  })

async function arrive(person: Person, url: string, name: string): Promise<void> {
  const { tab } = person
  await tab.open(url)
  await tab.click(/^Your name/)
  await tab.run(() => (document.activeElement as HTMLInputElement).select())
  await tab.type(name)
  await person.press(/^Take part$/)
  await tab.until('its account', async () => (await window.quorumble!.status())?.registration.registeredAt != null)
}

async function publishMeme(person: Person): Promise<void> {
  await person.tab.show('#/memes')
  await person.press(/^Text$/)
  await person.tab.until('the caption', () => {
    const field = document.querySelector<HTMLTextAreaElement>('.studio .side > textarea')
    field?.focus()
    field?.select()
    return field !== null
  })
  await person.type(CAPTION)
  await person.press(/^Publish/)
}

/** Opens a screen and, once it shows `expected`, returns the text of some elements without its marks of direction. */
async function read(tab: Tab, hash: string, expected: RegExp, selector: string): Promise<string[]> {
  await tab.show(hash)
  await tab.waitForText(expected)
  const textsOf = (wanted: string) => [...document.querySelectorAll<HTMLElement>(wanted)].map(each => each.innerText)
  return (await tab.run(textsOf, selector)).map(text => text.replaceAll(/[\u2066-\u2069]/g, '').trim())
}

/** Returns what one of the two shows at the end. */
async function shownBy(tab: Tab) {
  const recipients = await read(tab, '#/you', /Dana\W*away/, '.recipients label')
  const allies = await read(tab, '#/alliances', /Allied\./, '[data-alliance][data-status=active]')
  const isDanaOffered = await tab.run(() => document.querySelector('[aria-label*=Dana]:enabled') !== null)
  const memes = await read(tab, '#/memes/gallery', /Pia\W+(you\W+)?block/, '[data-testid=meme-count]')
  await tab.waitForElement(`[data-meme] [role=img][aria-label*="${CAPTION}"]`)
  const away = recipients.filter(text => text.endsWith('away')).map(text => /\w+/.exec(text)![0])
  return { away, alliances: allies.length, isDanaOffered, memes }
}

export async function playMembers({ tabs, browsers, url }: Room, manner: Manner) {
  const [lena, pia] = tabs.map(tab => new Person(tab, manner)) as [Person, Person]
  await arrive(lena, url, 'Lena')
  await arrive(pia, url, 'Pia')
  await arrive(new Person(tabs[2]!), url, 'Dana')

  await publishMeme(pia)

  for (const { tab } of [lena, pia]) await tab.show('#/alliances')
  await lena.press(/^Propose to \W?Pia/)
  await pia.press(/^Accept/, /Allied\./)

  await lena.tab.show('#/you')
  await lena.press(/^\W?Pia/)
  await lena.fill(/^Amount/, '12.9')
  await lena.press(/^Send$/, /12\.9/)
  const receipts = await read(pia.tab, '#/you', /sent you/, '[aria-label=Received] li p')
  await pia.tab.show('#/')
  await pia.tab.waitForText(/Lena\W? sent you 12\.9 units/)

  await browsers[2]!.close()
  return {
    laptop: await shownBy(lena.tab),
    phone: await shownBy(pia.tab),
    receipts: receipts.map(text => text.replace(/ #\d+$/, ''))
  }
}

const SHOWN = { away: ['Dana'], alliances: 1, isDanaOffered: false, memes: ['1 meme on this chain'] }

export const MEMBERS_END = { laptop: SHOWN, phone: SHOWN, receipts: ['Lena sent you 12.9 units.'] }
