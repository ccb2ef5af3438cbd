/** Generates docs/reference/glossary.md from the terms that the page shows. */
import { GLOSSARY_SECTIONS, type GlossaryEntry } from '#app/course/learn/glossary/sections'
import { glossaryText } from '#app/i18n/learn/glossaryPage'

function renderEntry({ term, definition, synonyms }: GlossaryEntry): string {
  const meaning = synonyms === undefined ? definition : `${definition} *${glossaryText.synonyms}* ${synonyms}.`
  return `- **${term}:** ${meaning}`
}

export function renderGlossaryPage(): string {
  const sections = GLOSSARY_SECTIONS.map(({ title, entries }) =>
    [`## ${title}`, '', ...entries.map(renderEntry), ''].join('\n')
  )
  return `# Glossary

The terms of the field come first, in the order of the course. Quorumble's own begin at
[Rooms and participants](#rooms-and-participants). The page has the same glossary, with a search, at \`#/learn/glossary\`.
[Legacy names](../internals/stored-data.md#legacy-names) translates the older words that remain in files, flags and fields.

${sections.join('\n')}`
}
