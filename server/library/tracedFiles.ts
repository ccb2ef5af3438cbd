/**
 * Names the files that the library loads at run time, for Next.js's standalone output. Next.js deploys
 * only the files that it can trace, and the entry point hides its imports from bundlers.
 *
 * The calls have no effect when they run. The tracer recognises a path only in this form, with
 * `__dirname` and a literal, and it skips `node_modules` unless a package in it is named.
 */
import { join } from 'node:path'

// In the package, this code is part of the entry point in the `program` folder.
if (typeof __dirname === 'string') {
  join(__dirname, '../program')
  // The tracer of a webpack build skips the entry point's own folder, but follows this file's imports.
  join(__dirname, 'libraryMain.mjs')
  join(__dirname, '../dist')
  join(__dirname, '../docs/openapi.json')
  join(__dirname, '../package.json')
  join(__dirname, '../node_modules/abstract-level')
  join(__dirname, '../node_modules/base64-js')
  join(__dirname, '../node_modules/buffer')
  join(__dirname, '../node_modules/classic-level')
  join(__dirname, '../node_modules/ieee754')
  join(__dirname, '../node_modules/is-buffer')
  join(__dirname, '../node_modules/level-supports')
  join(__dirname, '../node_modules/level-transcoder')
  join(__dirname, '../node_modules/maybe-combine-errors')
  join(__dirname, '../node_modules/module-error')
  join(__dirname, '../node_modules/napi-macros')
  join(__dirname, '../node_modules/node-gyp-build')
}
