import { expect, it } from 'vitest'

const components = import.meta.glob<string>('../**/*.svelte', { query: '?raw', import: 'default', eager: true })

// iOS greys out the files of an extension that it has no type for, such as .toml.
it('filters files only by types that iOS knows', () => {
  const filters = Object.values(components).flatMap(source =>
    [...source.matchAll(/\saccept="([^"]*)"/g)].flatMap(([, list]) => list!.split(','))
  )
  expect(new Set(filters)).toEqual(new Set(['.json', 'application/json', 'text/plain', 'text/html', 'image/*']))
})
