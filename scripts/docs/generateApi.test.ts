/**
 * Repeats every example request in docs/reference/api.md against a real server, and checks that the
 * response has the documented fields and conforms to docs/openapi.json.
 * @module-tag slow
 */
import { readFileSync } from 'node:fs'
import { beforeAll, describe, expect, it } from 'vitest'
import { ENDPOINTS } from '#server/http/endpoints'
import { collectApiExamples, renderEndpointIntro, showsResponse } from './apiPage.ts'
import type { ApiExample } from './apiPage.ts'
import { buildOpenApi, templateOf } from './openApi.ts'
import type { OpenApi } from './openApi.ts'
import { schemaViolations } from './schemaViolations.ts'

const page = readFileSync(new URL('../../docs/reference/api.md', import.meta.url), 'utf8')

/** Returns the field names of a response body and of the first item in its list, if it has one. */
function fieldNames(body: unknown): string[] {
  const { items } = Object(body) as { items?: unknown[] }
  return [...Object.keys(Object(body) as object), ...Object.keys(Object(items?.[0]) as object)].sort()
}

const openApi = JSON.parse(readFileSync(new URL('../../docs/openapi.json', import.meta.url), 'utf8')) as OpenApi

const FAILURES = [
  ['getTransaction', `/api/transactions/${'0'.repeat(64)}`, 404, 'unknown-transaction'],
  ['getTransaction', '/api/transactions/abc', 400, 'bad-transaction-id'],
  ['getAgent', `/api/agents/${'0'.repeat(40)}`, 404, 'unknown-agent'],
  ['getAgent', '/api/agents/Robo', 400, 'bad-agent-key'],
  ['getBlock', '/api/blocks/999999', 404, 'unknown-block'],
  ['streamBlocks', '/api/blocks/stream?from=x', 400, 'bad-height'],
  ['listMemes', '/api/memes?after=x', 400, 'bad-place'],
  ['getChannel', '/api/channels/two%20words', 400, 'bad-channel'],
  ['getChannel', '/api/channels/auction-1?from=-1', 400, 'bad-index'],
  ['getProof', '/api/proof/nonsense', 400, 'bad-subject']
] as const

let answers: ApiExample[] = []
beforeAll(async () => {
  answers = await collectApiExamples([
    ...FAILURES.map(([id, path]): [typeof id, string] => [id, path]),
    ['getProof', '/api/proof/agent%2F<key>'],
    ['getBlock', '/api/blocks/final']
  ])
})

describe('docs/openapi.json', () => {
  const responseOf = ({ endpoint, status }: ApiExample) =>
    openApi.paths[templateOf(endpoint)]![endpoint.method.toLowerCase()]!.responses[status]

  it('matches the route table and the types', () => {
    expect(openApi, 'run "npm run api -- --write"').toEqual(buildOpenApi())
  })

  it('has one operation for each route, and is served with a relative address', () => {
    const operations = Object.values(openApi.paths).flatMap(methods => Object.values(methods))
    expect(operations.map(({ operationId }) => operationId).sort()).toEqual(ENDPOINTS.map(({ id }) => id).sort())
    const served = answers.find(({ endpoint }) => endpoint.id === 'getOpenApi')!
    expect(served.body).toEqual({ ...openApi, servers: [{ url: '..' }] })
  })

  it('describes every response of a real server, with no undeclared field', () => {
    const violations = answers.flatMap(answer => {
      const media = responseOf(answer)?.content[answer.type]
      const at = `${answer.endpoint.id} ${answer.status}`
      if (media === undefined) return [`${at} as ${answer.type} is not declared`]
      return schemaViolations(answer.body, media['x-event-data'] ?? media.schema, openApi.components.schemas, at)
    })
    expect(violations, 'run "npm run api -- --write"').toEqual([])
  })

  it('lists the code of each error under its status', () => {
    const failed = answers.filter(({ status }) => status >= 400)
    expect(failed).toMatchObject(FAILURES.map(([, , status, code]) => ({ status, body: { code } })))
    for (const [i, answer] of failed.entries()) expect(responseOf(answer)!.description).toContain(FAILURES[i]![3])
  })

  it('does not accept a wrong, missing or undeclared field', () => {
    const { schemas } = openApi.components
    const wrong = { id: 'xyz', status: 'pending', height: '1', index: 0, extra: 1 }
    expect(schemaViolations(wrong, schemas['FinalTransaction']!, schemas).map(text => text.split(' ')[0])).toEqual([
      '$.blockHash',
      '$.id',
      '$.status',
      '$.height',
      '$.extra'
    ])
  })
})

describe('docs/reference/api.md', () => {
  it.each(ENDPOINTS.map(endpoint => [`${endpoint.method} ${endpoint.path}`, endpoint] as const))(
    'shows the same fields as a real server returns for %s',
    (_, endpoint) => {
      const { status, body } = answers.find(answer => answer.endpoint === endpoint)!
      expect(status).toBe(endpoint.status ?? 200)
      expect(page, 'run "npm run api -- --write"').toContain(renderEndpointIntro(endpoint))
      if (!showsResponse(endpoint)) return
      const section = page.split(renderEndpointIntro(endpoint))[1]!.split('\n## ')[0]!
      if (typeof body === 'string') return expect(body).toContain(/^quorumble_\w+ /m.exec(section)![0])
      expect(fieldNames(body), 'run "npm run api -- --write"').toEqual(
        fieldNames(JSON.parse(/```json\n([^]+?)```/.exec(section)![1]!))
      )
    }
  )
})
