// @ts-check
/**
 * Generates the library's type declarations, starting at its entry file and following every import
 * that the declarations contain.
 */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'
import ts from 'typescript'

const IMPORT = /(from |import\()(['"])(\.{1,2}\/[^'"]+)\2/g

/**
 * @param {string} entry a TypeScript file
 * @param {string} folder the folder that contains `entry` and all of its imports
 * @param {string} target the output folder, which mirrors the structure of `folder`
 */
export function writeDeclarations(entry, folder, target) {
  const files = [entry]
  for (const file of files) {
    const source = readFileSync(file, 'utf8')
    const { outputText } = ts.transpileDeclaration(source, {
      fileName: file,
      compilerOptions: { target: ts.ScriptTarget.ES2023, stripInternal: true }
    })
    for (const [, , , path] of outputText.matchAll(IMPORT)) {
      const imported = `${join(dirname(file), path ?? '')}.ts`
      if (!files.includes(imported)) files.push(imported)
    }
    const outputPath = join(target, relative(folder, file)).replace(/\.ts$/, '.d.ts')
    mkdirSync(dirname(outputPath), { recursive: true })
    // Node's module resolution requires file extensions in import paths.
    writeFileSync(outputPath, outputText.replace(IMPORT, '$1$2$3.js$2'))
  }
}
