/**
 * Checks that the page's text is defined in the catalogue, src/app/i18n.
 * @module-tag slow
 */
import { readdirSync, readFileSync } from 'node:fs'
import { join, sep } from 'node:path'
import { fileURLToPath } from 'node:url'
import { describe, expect, it } from 'vitest'
import { textInComponent, textInScript } from './uiText.ts'

const app = fileURLToPath(new URL('../../../src/app', import.meta.url))

/** These files hold code examples and the captions that become part of a published meme. */
const DATA_FILES = ['lab/customRules/examples.ts', 'room/memes/art/templates.ts']

/** Matches `classText as c` and `const c = classText.roster`. */
const ABBREVIATED_TEXT = /\b\w+Text as \w{1,2}\b|\b(?:const|let) \w{1,2} = (?:\$derived\()?\w+Text\b/g

const sources = readdirSync(app, { recursive: true, encoding: 'utf8' })
  .map(path => path.replaceAll(sep, '/'))
  .filter(path => /\.(ts|svelte)$/.test(path))

describe('UI text', () => {
  it('is not used under a name of one or two letters', () => {
    const found = sources.flatMap(path =>
      (readFileSync(join(app, path), 'utf8').match(ABBREVIATED_TEXT) ?? []).map(alias => `${path}: ${alias}`)
    )
    expect(found, 'Use the name that the catalogue exports').toEqual([])
  })

  it('is defined only in the text catalogue, src/app/i18n', () => {
    const files = sources
      .filter(path => !/^i18n\/|(^|\/)testing\/|\.test\./.test(path))
      .filter(path => !DATA_FILES.includes(path))
    const found = files.flatMap(path => {
      const find = path.endsWith('.svelte') ? textInComponent : textInScript
      return find(readFileSync(join(app, path), 'utf8')).map(text => `${path}: ${text}`)
    })
    expect(files).toContain('App.svelte')
    expect(found, 'Move this text to src/app/i18n').toEqual([])
  }, 60_000)

  it('is detected by the scanner in string and template literals, but not in error messages or CSS class lists', () => {
    const source = "f('Try again', `${n} blocks are final.`, 'card stack wide', new Error('The id is missing.'))"
    expect(textInScript(source)).toEqual(["'Try again'", '`${n} blocks are final.`'])
  })

  it('is detected by the scanner in the script, markup, labels and expressions of a Svelte component', () => {
    const source = `<script lang="ts">const a: string = 'Not yet'</script>
      <p class="small muted" title="close">Save {a ? 'No peers' : t.peers}</p>`
    expect(textInComponent(source)).toEqual(["'Not yet'", 'close', 'Save', "'No peers'"])
  })
})
