/**
 * Renders an HTML page that groups the screenshots by state and shows the matching design drawings
 * next to them.
 */
import { pathToFileURL } from 'node:url'

const escaped = (text: string): string => text.replace(/[&<>"]/g, character => `&#${character.codePointAt(0)!};`)
const picture = (address: string, name: string): string =>
  `<a href="${escaped(address)}"><img src="${escaped(address)}" alt="${escaped(name)}" title="${escaped(name)}" height="400"></a>`
const stateOf = (file: string): string => file.replace(/-(phone-)?(dark|light)\.png$/, '')
const nameOf = (path: string): string => path.split(/[\\/]/).at(-1)!
/** Returns the first word of a name, such as `why` for `why-won` and `why-phone.png`. */
const subjectOf = (name: string): string => name.split(/[-.]/)[0]!

/**
 * @param taken the names of screenshots in the same folder as the page, such as
 *   `room-phone-dark.png`
 * @param drawings paths of drawings; each appears next to the states that start with the same word,
 *   or else at the end
 */
export function overview(taken: readonly string[], drawings: readonly string[]): string {
  const states = [...new Set(taken.map(stateOf))]
  const drawn = (paths: readonly string[]) => paths.map(path => picture(pathToFileURL(path).href, nameOf(path))).join('\n')
  const rows = states.map(state => {
    const about = drawings.filter(path => subjectOf(nameOf(path)) === subjectOf(state))
    const photographs = taken.filter(file => stateOf(file) === state).map(file => picture(file, file))
    return `<h2>${state}</h2>\n${photographs.join('\n')}${about.length === 0 ? '' : `\n<h3>Design drawings</h3>\n${drawn(about)}`}`
  })
  const subjects = new Set(states.map(subjectOf))
  const others = drawings.filter(path => !subjects.has(subjectOf(nameOf(path))))
  const rest = others.length === 0 ? [] : [`<h2>Drawings without a screenshot</h2>\n${drawn(others)}`]
  return `<!doctype html><meta charset="utf-8"><title>Quorumble screenshots</title>\n${[...rows, ...rest].join('\n')}\n`
}
