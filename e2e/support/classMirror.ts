/** Compares what the projector shows with what one student's phone shows. */
import type { Locator, Page } from 'playwright-core'
import { expect } from 'vitest'
import { FINAL_MS } from './classroom.ts'
import { status } from './node.ts'
import { waitFor } from './wait.ts'

/** The two layouts break their lines differently. */
const plain = (text: string): string => text.replaceAll(/\s+/g, ' ').trim()
const textsOf = async (locator: Locator): Promise<string[]> => (await locator.allInnerTexts()).map(plain)
const textOf = async (locator: Locator): Promise<string> => (await textsOf(locator)).join(' ')

export class ClassMirror {
  private readonly phone: Page
  readonly wall: Locator
  readonly panel: Locator

  constructor(projector: Page, phone: Page) {
    this.phone = phone
    this.wall = projector.locator('.projector')
    this.panel = phone.getByRole('region', { name: 'Class', exact: true })
  }

  /** Waits until both screens show the present, with a heading on the projector that matches, and agree. */
  async #agree(heading: RegExp, read: (screen: Locator) => Promise<unknown>): Promise<void> {
    const readBoth = async () => ({
      heading: await textOf(this.wall.locator('h1')),
      notices: [
        ...(await textsOf(this.wall.getByText(/^Replay:/))),
        ...(await textsOf(this.panel.getByText('a replay')))
      ],
      projector: await read(this.wall),
      phone: await read(this.panel)
    })
    await waitFor(
      `the projector and the phone to agree under ${heading}`,
      readBoth,
      seen =>
        heading.test(seen.heading) &&
        seen.notices.length === 0 &&
        JSON.stringify(seen.projector) === JSON.stringify(seen.phone),
      FINAL_MS
    )
  }

  /** @throws if the screen lacks the text, so that two missing texts never count as agreement */
  async #find(screen: Locator, pattern: RegExp): Promise<string> {
    const text = await textOf(screen)
    const found = pattern.exec(text)
    if (found === null) throw new Error(`${pattern} is not in "${text}"`)
    return found[1] ?? found[0]
  }

  #heading(screen: Locator): Promise<string> {
    return textOf(screen.getByRole('heading').first())
  }

  /** Between steps, both name the same number of students and the same rules. */
  idle(): Promise<void> {
    return this.#agree(/students are here/, async screen => [
      await this.#find(screen, /(\d+) students (?:are )?here/),
      await this.#find(screen, /Rules: .*? s\./)
    ])
  }

  /** Both ask the same question, with the same letter for each answer. */
  question(heading: RegExp, answers: number): Promise<void> {
    return this.#agree(heading, async screen => [
      await this.#heading(screen),
      await textsOf(screen.locator('.options li').locator('span, bdi')),
      await this.#find(screen, new RegExp(`${answers} of \\d+ have answered`))
    ])
  }

  /** Both say the same about a running experiment. */
  running(heading: RegExp): Promise<void> {
    return this.#agree(heading, screen => this.#find(screen, heading))
  }

  /** Both give the phone's half the same votes. */
  async split(): Promise<void> {
    const half = /You are in the (left|right) half/
    await this.panel.getByText(half).waitFor()
    const votes = new RegExp(`${await this.#find(this.panel, half)} half(?:, which has)? (\\d+ of \\d+ votes)`, 'i')
    await this.#agree(/The room is split/, screen => this.#find(screen, votes))
  }

  /** Both show the same result, word for word, and it includes `detail`. */
  result(heading: RegExp, detail: RegExp): Promise<void> {
    return this.#agree(heading, async screen => {
      const result = screen.locator('.result').last()
      return [await this.#heading(screen), await this.#find(result, detail), await textOf(result)]
    })
  }

  /** Both count the same votes for a block. The phone's count is the one that its applications print. */
  async votesOfBlock(): Promise<void> {
    const read = async () => ({ tally: await textOf(this.wall.locator('.tally')), node: await status(this.phone) })
    const { tally, node } = await waitFor(
      'the same final block on the projector and the phone',
      read,
      seen => seen.node.finalisedBy != null && seen.tally.includes(`#${seen.node.finalHeight} is final with`),
      FINAL_MS
    )
    expect(tally).toContain(`with ${node.finalisedBy!.signers} of ${node.finalisedBy!.validators} votes`)
  }
}
