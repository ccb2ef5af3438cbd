/** Reads the examples in docs/guides/library.md and docs/guides/apps.md, so that the specs run exactly what they show. */
import { readFileSync } from 'node:fs'

/** @param server replaces the address in the examples */
function examplesIn(name: string, count: number, server: string): string[] {
  const guide = readFileSync(new URL(`../../${name}`, import.meta.url), 'utf8')
  const examples = [...guide.matchAll(/^```\w+\n([^]*?)^```$/gm)]
  if (examples.length !== count)
    throw new Error(`The examples in ${name} have changed. Give each one a name here, and a test.`)
  return examples.map(([, text]) => text!.replaceAll('http://127.0.0.1:8080', server))
}

export function guideExamples(server: string): { program: string; page: string; payments: string } {
  const [program, page, payments] = examplesIn('docs/guides/library.md', 3, server)
  return { program: program!, page: page!, payments: payments! }
}

/** The guide's last example is run by scripts/docs/documentedCommands.test.ts. */
export const firstApplication = (server: string): string => examplesIn('docs/guides/apps.md', 3, server)[0]!

export const viteSettings = (): string => examplesIn('docs/guides/apps.md', 3, '')[1]!
