/** Plays the steps of a journey in a manner that must make no difference to how it ends. */
import type { Tab } from './tab.ts'
import type { View } from './view.ts'

export const MANNERS = ['plainly', 'with double clicks', 'leaving after every step'] as const
export type Manner = (typeof MANNERS)[number]

export class Person {
  readonly tab: Tab
  readonly manner: Manner

  constructor(tab: Tab, manner: Manner = 'plainly') {
    this.tab = tab
    this.manner = manner
  }

  /** Presses a control, and waits until the page shows `result`. */
  async press(label: RegExp, result?: RegExp, { within = 'body', view = this.tab as View } = {}): Promise<void> {
    await (this.manner === 'with double clicks' ? view.doubleClick(label, within) : view.click(label, within))
    if (result !== undefined) await this.tab.waitForText(result)
    await this.#endStep()
    if (result !== undefined) await this.tab.waitForText(result)
  }

  async fill(label: RegExp, text: string): Promise<void> {
    await this.tab.fill(label, text)
    await this.#endStep()
  }

  async type(text: string): Promise<void> {
    await this.tab.type(text)
    await this.#endStep()
  }

  /** Looks up a word and goes back. A dialog covers the navigation, so nobody leaves from one. */
  async #endStep(): Promise<void> {
    if (this.manner !== 'leaving after every step') return
    if (await this.tab.run(() => document.querySelector('dialog[open]') !== null)) return
    const heading = await this.tab.until('a heading', () => document.querySelector('main h1')?.textContent)
    await this.tab.show('#/learn/glossary')
    await this.tab.until(
      'the glossary',
      was => (document.querySelector('main h1')?.textContent ?? was) !== was,
      heading
    )
    await this.tab.run(async () => {
      history.back()
      await new Promise(resolve => addEventListener('hashchange', resolve, { once: true }))
      for (let frame = 0; frame < 2; frame++) await new Promise(requestAnimationFrame)
    })
  }
}
