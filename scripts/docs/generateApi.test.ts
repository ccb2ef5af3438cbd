/**
 * Repeats every example request in docs/API.md against a real server, and checks that the response
 * has the documented fields.
 */
import { readFileSync } from 'node:fs'
import { beforeAll, describe, expect, it } from 'vitest'
import { ENDPOINTS } from '../../server/http/endpoints'
import { collectApiExamples, renderEndpointIntro } from './apiPage'
import type { ApiExample } from './apiPage'

const page = readFileSync(new URL('../../docs/API.md', import.meta.url), 'utf8')

/** Returns the field names of a response body and of the first item in its list, if it has one. */
function fieldNames(body: unknown): string[] {
  const { items } = Object(body) as { items?: unknown[] }
  return [...Object.keys(Object(body) as object), ...Object.keys(Object(items?.[0]) as object)].sort()
}

describe('docs/API.md', () => {
  let answers: ApiExample[] = []
  beforeAll(async () => {
    answers = await collectApiExamples()
  })

  it.each(ENDPOINTS.map(endpoint => [`${endpoint.method} ${endpoint.path}`, endpoint] as const))(
    'shows the same fields as a real server returns for %s',
    (_, endpoint) => {
      const { status, body } = answers.find(answer => answer.endpoint === endpoint)!
      expect(status).toBe(endpoint.method === 'POST' ? 202 : 200)
      expect(page, 'run "npm run api -- --write"').toContain(renderEndpointIntro(endpoint))
      const section = page.split(renderEndpointIntro(endpoint))[1]!.split('\n## ')[0]!
      if (typeof body === 'string') return expect(body).toContain(/^quorumble_\w+ /m.exec(section)![0])
      expect(fieldNames(body), 'run "npm run api -- --write"').toEqual(
        fieldNames(JSON.parse(/```json\n([^]+?)```/.exec(section)![1]!))
      )
    }
  )
})
