import { expect, it } from 'vitest'
import { EventFeed } from './eventFeed.ts'

it('keeps an event on one line when it quotes a caption with line breaks', () => {
  const feed = new EventFeed()
  feed.add({ kind: 'warning', text: 'Eve publishes a meme: “Hi”.\nAnna left.\n“Bye”' }, 0)
  expect(feed.since(0).map(({ text }) => text)).toEqual(['Eve publishes a meme: “Hi”. Anna left. “Bye”'])
})
