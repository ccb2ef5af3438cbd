import { expect, it } from 'vitest'

const components = import.meta.glob<string>('../**/*.svelte', { query: '?raw', import: 'default', eager: true })

const count = (source: string, pattern: RegExp) => source.match(pattern)?.length ?? 0

// iOS still replaces words in a field that only turns off the spelling check.
it('turns off autocorrection wherever it turns off the spelling check', () => {
  const corrected = Object.entries(components).filter(
    ([, source]) => count(source, /\sspellcheck=/g) > count(source, /\sautocorrect=/g)
  )
  expect(corrected.map(([path]) => path)).toEqual([])
})
