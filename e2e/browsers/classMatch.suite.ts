/** A class holds a match, from joining to the podium. Each test continues from the previous one. */
import { execFile } from 'node:child_process'
import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { describe, expect, it } from 'vitest'
import { programFile } from '#scripts/build/testPrograms'
import { waitFor } from '../support/wait.ts'
import { CLASS_MS, PhoneClass } from './support/phoneClass.ts'
import type { Tab } from './support/tab.ts'

const BROKEN = 'export function decide({ match }) {\n  return match.nothing.here\n}\n'
/** It fails only after the trial's turns. */
const LATE_FAILURE = `export function decide({ match }) {
  console.log('Chen’s secret')
  if (match.turn === 9) throw new Error('Chen’s slip')
  return { social: { meme: { square: match.listeners[0]?.love.square ?? [16, 16] } } }
}`
const MATCH_CARD = 'section[aria-label="A match of agents"]'

/** Runs in the page. */
function chooseFile(within: string, name: string, text: string): boolean {
  const field = document.querySelector<HTMLInputElement>(`${within} input[type=file]`)
  if (field === null) return false
  const transfer = new DataTransfer()
  transfer.items.add(new File([text], name))
  field.files = transfer.files
  return field.dispatchEvent(new Event('change', { bubbles: true }))
}

async function expectWorkFirst(phone: Tab): Promise<void> {
  const height = await phone.run(() => document.querySelector<HTMLElement>('section.class')!.offsetHeight)
  expect(height, `the class’s card in ${phone.engine}`).toBeLessThan(60)
}

/** Presses a button, and returns the text of the file that the page offers. */
async function download(tab: Tab, label: RegExp): Promise<string> {
  await tab.run(() => {
    const create = URL.createObjectURL.bind(URL)
    window.name = ''
    URL.createObjectURL = (file: Blob) => {
      URL.createObjectURL = create
      void file.arrayBuffer().then(bytes => (window.name = new TextDecoder('utf-8', { ignoreBOM: true }).decode(bytes)))
      return create(file)
    }
    // Not every engine's driver can take a download.
    HTMLAnchorElement.prototype.click = () => undefined
  })
  await tab.click(label)
  return tab.until(`the file of ${label}`, () => window.name)
}

describe('a class that holds a match', () => {
  const room = new PhoneClass({ Wendy: 'WebKit', Chen: 'Chromium', Clara: 'Chromium' }, () => ({}), 'Chromium')
  const phoneOf = (student: string): Tab => room.students.find(({ name }) => name === student)!.phone
  const handInFile = (student: string, name: string, text: string) =>
    phoneOf(student).until('the field for a file', chooseFile, 'section.class', name, text)

  it('takes a preset, a draft and a file, and shows whose script fails until it is replaced', async () => {
    await room.join()
    await room.teacher.click(/^Open a match/)
    await room.projector.waitForText(/Hand in your agent/)

    await phoneOf('Wendy').click(/^Social$/)
    await phoneOf('Clara').click(/^Write an agent/)
    await phoneOf('Clara').until('the starter', () => localStorage.getItem('quorumble.agentDraft')?.includes('decide'))
    await expectWorkFirst(phoneOf('Clara'))
    await phoneOf('Clara').click(/^Hand in an agent/)
    await phoneOf('Clara').click(/^Hand in my draft/)
    await phoneOf('Clara').waitForText(/You have an entry in round 1/)
    await phoneOf('Wendy').click(/^Play by hand/)
    await phoneOf('Wendy').waitForText(/Turn 1 of/)
    await expectWorkFirst(phoneOf('Wendy'))
    await phoneOf('Wendy').click(/^Hand in an agent/)
    await handInFile('Chen', 'broken.js', BROKEN)
    await room.teacher.waitForText(/Chen\s+broken\.js\s+Fails: line 2/)
    await phoneOf('Chen').waitForText(/It failed in a short trial.*: line 2/)
    await room.projector.waitForText(/3 entries so far/)
    await room.photograph('match-1-entries')

    await handInFile('Chen', 'mended.js', LATE_FAILURE)
    await room.teacher.waitForText(/Chen\s+mended\.js\s*, runs/)
    await room.teacher.until('the field for files', chooseFile, MATCH_CARD, '=1+<b>.toml', '')
    await room.projector.waitForText(/4 entries so far/)
  })

  it('plays the round, although the server restarts and the teacher reloads after closing', async () => {
    await room.teacher.click(/^Close the entries and play/)
    const readStored = () => readFile(join(room.server.dataDir, 'class-match.json'), 'utf8')
    await waitFor('the stored draw', readStored, text => !text.includes('"phase":"open"'), CLASS_MS)
    await room.restartServer()
    await room.teacher.reload()

    await room.projector.waitForText(/This is one seed\. The ranking covers 10\./, 2 * CLASS_MS)
    await room.projector.waitForText(/Turn [3-9] of 25/)
    await room.photograph('match-2-replay')
    await room.teacher.waitForText(/Chen’s slip/)
  })

  it('gives each student a place and a replay with nothing of another’s code', async () => {
    const replays = await room.everyone(async ({ phone }) => {
      await phone.click(/^Show my place in round 1/)
      await phone.waitForText(/You are in place \d of 9/, CLASS_MS)
      return download(phone, /^Save my replay/)
    })
    expect(replays.map(text => /Chen’s (secret|slip)/.test(text))).toEqual([false, true, false])
    await phoneOf('Chen').waitForText(/Chen’s secret/)
  })

  it('has the same CSV as the command, and ends on the podium', async () => {
    const csv = await download(room.teacher, /^Download the ranking/)
    const saved = await download(room.teacher, /^Save the match/)
    expect(saved).not.toMatch(/Wendy|Clara/)
    const path = join(room.server.dataDir, 'saved.json')
    await writeFile(path, saved)
    const command = [await programFile('command'), 'try', path, '--csv']
    expect((await promisify(execFile)(process.execPath, command)).stdout).toBe(csv)
    expect(await download(room.teacher, /^Download results \(CSV\)/)).toMatch(/"Wendy",0,0,0,"[^"]+",\d,\d\.\d+/)

    await room.projector.waitForText(/The podium of round 1/, CLASS_MS)
    const podium = await room.projector.text()
    expect(podium).toMatch(/won with|share first place/)
    for (const name of ['Wendy', 'Chen', 'Clara', '=1+<b>']) expect(podium).toContain(name)
    await room.photograph('match-3-podium')

    await room.teacher.click(/^Open the next round/)
    await room.projector.waitForText(/round 2[^]*4 entries so far/)
  })

  it('plays the next round on the level that the teacher chooses, on which the students practise too', async () => {
    await room.teacher.waitForText(/Level 2 suits practice and not grades/)
    await room.teacher.run(card => document.querySelector<HTMLElement>(`${card} input[value="2"]`)!.click(), MATCH_CARD)
    await room.projector.waitForText(/round 2, with slow memes[^]*like a chess king/)
    await phoneOf('Chen').waitForText(/The rules of level 2/)
    await phoneOf('Wendy').waitForText(/it moves only one square a turn/)
    await room.photograph('match-4-level')

    await room.teacher.click(/^Close the entries and play/)
    await room.projector.waitForText(/Turn [6-9] of 25[^]*Where a meme has been/, 2 * CLASS_MS)
    await room.photograph('match-5-slow-replay')
    await room.teacher.waitForText(/Ranking of round 2/)
    expect(JSON.parse(await download(room.teacher, /^Save the match/))).toMatchObject({ settings: { level: 2 } })
  })
})
