/** Reads the examples in docs/LIBRARY.md, so that the specs run exactly what it shows. */
import { readFileSync } from 'node:fs'

/** @param server replaces the address in the examples */
export function guideExamples(server: string): { program: string; page: string; payments: string } {
  const guide = readFileSync(new URL('../../docs/LIBRARY.md', import.meta.url), 'utf8')
  const [program, page, payments, ...others] = [...guide.matchAll(/^```\w+\n([^]*?)^```$/gm)].map(([, text]) =>
    text!.replaceAll('http://127.0.0.1:8080', server)
  )
  if (payments === undefined || others.length > 0)
    throw new Error('The examples in docs/LIBRARY.md have changed. Give each one a name here, and a test.')
  return { program: program!, page: page!, payments }
}
