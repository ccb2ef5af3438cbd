/**
 * Renders an HTML page that groups the screenshots by state and shows the matching design drawings
 * next to them.
 */
import { pathToFileURL } from 'node:url'

const escapeHtml = (text: string): string => text.replace(/[&<>"]/g, character => `&#${character.codePointAt(0)!};`)
const imageLink = (url: string, name: string): string =>
  `<a href="${escapeHtml(url)}"><img src="${escapeHtml(url)}" alt="${escapeHtml(name)}" title="${escapeHtml(name)}" height="400"></a>`
const stateOf = (file: string): string => file.replace(/-(phone-)?(dark|light)\.png$/, '')
const fileNameOf = (path: string): string => path.split(/[\\/]/).at(-1)!
/** Returns the first word of a name, such as `why` for `why-won` and `why-phone.png`. */
const subjectOf = (name: string): string => name.split(/[-.]/)[0]!

/**
 * @param taken the names of screenshots in the same folder as the page, such as
 *   `room-phone-dark.png`
 * @param drawings paths of drawings; each appears next to the states that start with the same word,
 *   or else at the end
 */
export function renderOverview(taken: readonly string[], drawings: readonly string[]): string {
  const states = [...new Set(taken.map(stateOf))]
  const renderDrawings = (paths: readonly string[]) =>
    paths.map(path => imageLink(pathToFileURL(path).href, fileNameOf(path))).join('\n')
  const rows = states.map(state => {
    const related = drawings.filter(path => subjectOf(fileNameOf(path)) === subjectOf(state))
    const screenshots = taken.filter(file => stateOf(file) === state).map(file => imageLink(file, file))
    return `<h2>${state}</h2>\n${screenshots.join('\n')}${related.length === 0 ? '' : `\n<h3>Design drawings</h3>\n${renderDrawings(related)}`}`
  })
  const subjects = new Set(states.map(subjectOf))
  const others = drawings.filter(path => !subjects.has(subjectOf(fileNameOf(path))))
  const unmatchedSection =
    others.length === 0 ? [] : [`<h2>Drawings without a screenshot</h2>\n${renderDrawings(others)}`]
  return `<!doctype html><meta charset="utf-8"><title>Quorumble screenshots</title>\n${[...rows, ...unmatchedSection].join('\n')}\n`
}
