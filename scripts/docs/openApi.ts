/** Generates docs/openapi.json from the route table and the TypeScript types of the responses. */
import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { COMMON_ERRORS, ENDPOINTS, OTHER_CODES } from '#server/http/endpoints'
import type { Endpoint } from '#server/http/endpoints'
import { TypeSchemas } from './typeSchemas.ts'
import type { Schema } from './typeSchemas.ts'

interface Response {
  description: string
  content: Record<string, { schema: Schema; 'x-event-data'?: Schema }>
}

export interface OpenApi {
  paths: Record<string, Record<string, { operationId: string; responses: Record<string, Response> }>>
  components: { schemas: Record<string, Schema> }
}

const TYPES_FILE = fileURLToPath(new URL('../../server/http/apiTypes.ts', import.meta.url))
const NEEDS_NO_NODE: readonly Endpoint['id'][] = ['getOpenApi', 'getMetrics', 'getHealth']

const REQUEST_BODIES: Partial<Record<Endpoint['id'], object>> = {
  submitTransaction: {
    required: true,
    description: 'A signed transaction in hex digits.',
    // JSON comes first, because generators choose the first media type.
    content: {
      'application/json': {
        schema: {
          type: 'object',
          properties: { transaction: { type: 'string', pattern: '^([0-9a-f]{2})+$' } },
          required: ['transaction']
        }
      },
      'text/plain': { schema: { type: 'string', pattern: '^\\s*([0-9a-f]{2})+\\s*$' } }
    }
  },
  sendAppCommand: { required: true, content: { 'application/json': { schema: { type: 'object' } } } },
  sendClassMessage: { required: true, content: { 'application/json': { schema: { type: 'object' } } } }
}

/** Returns the endpoint's path in OpenAPI's notation. */
export const templateOf = ({ path, parameters }: Endpoint): string =>
  path.replace(/<.*>/, () => `{${parameters!.find(parameter => parameter.in === 'path')!.name}}`)

export function buildOpenApi(): OpenApi {
  const { version, license } = JSON.parse(
    readFileSync(new URL('../../package.json', import.meta.url), 'utf8')
  ) as Record<string, string>
  const types = new TypeSchemas(TYPES_FILE)
  const paths: OpenApi['paths'] = {}
  for (const endpoint of ENDPOINTS)
    (paths[templateOf(endpoint)] ??= {})[endpoint.method.toLowerCase()] = operation(endpoint, types)
  const schemas = Object.fromEntries(Object.entries(types.components).sort(([a], [b]) => (a < b ? -1 : 1)))
  const header = {
    openapi: '3.1.0',
    info: {
      title: 'Quorumble HTTP API',
      version,
      description:
        'The API of a Quorumble server or testnet. Amounts are decimal strings in thousandths of a unit. Later versions may add fields and error codes.',
      license: { name: license, identifier: license }
    },
    servers: [{ url: 'http://127.0.0.1:8080' }],
    security: []
  }
  return { ...header, paths, components: { schemas } }
}

function operation(endpoint: Endpoint, types: TypeSchemas) {
  const { id, summary, description, parameters, status = 200, produces = ['application/json'] } = endpoint
  const schema = types.of('ApiResponses', id)
  // OpenAPI 3.1 cannot describe the events of a stream, so an extension names their type.
  const events = { schema: { type: 'string' }, 'x-event-data': schema }
  const content = Object.fromEntries(produces.map(type => [type, type === 'text/event-stream' ? events : { schema }]))
  const error = (text: string): Response => ({
    description: text,
    content: { 'application/json': { schema: types.of('ApiError') } }
  })
  const responses: Record<string, Response> = {
    [status]: { description: status === 202 ? 'Accepted.' : 'Success.', content }
  }
  const tables = [NEEDS_NO_NODE.includes(id) ? {} : COMMON_ERRORS, endpoint.errors ?? {}]
  for (const failure of tables.flatMap(table => Object.keys(table)))
    responses[failure] = error(describeCodes(tables.flatMap(table => table[Number(failure)] ?? [])))
  responses['default'] = error('A malformed request, such as `url-too-long`, or an `internal` error.')
  return {
    operationId: id,
    summary,
    // Links to other pages of the manual would not resolve in an API viewer.
    description: description.replace(/\[([^\]]+)\]\([^)]+\)/g, '$1'),
    ...(parameters && {
      parameters: parameters.map(parameter => ({
        ...parameter,
        required: parameter.in === 'path',
        schema: parameter.schema ?? { type: 'string' }
      }))
    }),
    ...(id in REQUEST_BODIES && { requestBody: REQUEST_BODIES[id] }),
    responses
  }
}

function describeCodes(codes: readonly string[]): string {
  const named = codes.filter(code => code !== OTHER_CODES).map(code => `\`${code}\``)
  if (named.length === 0) return 'The node could not answer. The `code` gives the reason.'
  return `${codes.includes(OTHER_CODES) ? 'Codes include' : 'Codes:'} ${named.join(', ')}.`
}
