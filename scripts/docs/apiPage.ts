/**
 * Generates docs/reference/api.md, which describes each HTTP endpoint and shows a response from a
 * real server.
 */
import { mkdtempDisposable, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { format } from 'oxfmt'
import { ENDPOINTS } from '#server/http/endpoints'
import type { Endpoint } from '#server/http/endpoints'
import { ROOM_DIGITS } from '#server/api/blockStream'
import { CREDENTIAL_HEADER } from '#shared/apps/apps'
import type { RoomApp } from '#shared/apps/apps'
import type { BlockDetail } from '#shared/views/chain'
import { newKey, signTransaction, startNode } from '#server/library/library'
import { openNode } from '#server/room/openNode'
import { readOptions } from '#server/cli/options/options'
import { startServer } from '#server/listener/server'
import { keepExamples } from './keptExamples.ts'

export interface ApiExample {
  endpoint: Endpoint
  status: number
  /** The media type of the response. */
  type: string
  /** The request as a shell command, or null if it needs a value from the room or never ends. */
  command: string | null
  /** The parsed JSON of the body or of a stream's first event, or the raw text if it is not JSON. */
  body: unknown
}

const PAGE_URL = 'http://127.0.0.1:8080'
/** Strings longer than this are truncated in the examples. */
const MAX_TEXT_LENGTH = 90
const SHORT_HEX_LENGTH = 8
const EVENTS = 'text/event-stream'
const PAGE_WIDTH = 120

/**
 * Starts a server and calls every endpoint once. To make the responses informative, an agent first
 * publishes a meme, offers an alliance and posts to a channel, and a new key submits a transaction
 * that was signed offline.
 * @param others further requests, whose responses follow those of the examples
 */
export async function collectApiExamples(
  others: readonly [Endpoint['id'], path: string][] = []
): Promise<ApiExample[]> {
  await using folder = await mkdtempDisposable(join(tmpdir(), 'quorumble-api-'))
  const appFile = join(folder.path, 'vote.html')
  await writeFile(appFile, '<title>Vote</title><script type="module"></script>')
  const options = { ...readOptions(['--data', folder.path, '--app', appFile, '--block-interval', '500'], {})!, port: 0 }
  const server = await startServer(options, openNode, join(folder.path, 'no page'))
  const url = `http://127.0.0.1:${server.port}`
  const peer = await startNode({ join: url, name: 'Robo' })
  try {
    const { room, networkId } = await peer.until(({ registration }) => registration.registeredAt !== null)
    const agent = room.authority!.publicKey
    const submissions = [
      peer.submit({
        kind: 'meme',
        draft: {
          content: { format: 'text', text: 'One room, one chain.' },
          caption: '',
          tags: ['calm'],
          references: [],
          targets: []
        },
        attach: false
      }),
      peer.submit({
        kind: 'propose-alliance',
        members: [agent],
        purpose: 'custom',
        label: 'Neighbours',
        terms: {
          durationBlocks: 100,
          supportVote: true,
          exclusive: false,
          memeBoost: 0,
          rewardShare: 0,
          breakPenalty: 100
        }
      }),
      peer.submit({ kind: 'post', channel: 'auction-1', text: '{"price":5}' })
    ]
    const ids = (await Promise.all(submissions)).map(result => {
      if (!result.ok) throw new Error(result.message)
      return result.value.id
    })
    await peer.until(({ mempool, finalHeight }) => mempool === 0 && finalHeight > 6)
    await peer.waitForTransaction(ids.at(-1)!)
    const apps = (await (await fetch(`${url}/api/apps`)).json()) as { items: [RoomApp] }
    const values: Record<string, string> = { '<key>': agent, '<id>': ids[0]!, '<app>': apps.items[0].id }
    const request = async (endpoint: Endpoint, path = endpoint.example): Promise<ApiExample> => {
      const isSubmission = endpoint.id === 'submitTransaction'
      const message = endpoint.id === 'sendAppCommand' ? { kind: 'list' } : { teacher: server.secret! }
      const body = isSubmission ? await signRegistration(networkId) : JSON.stringify(message)
      const response = await fetch(
        url + path.replace(/<.*>/, name => values[name]!),
        endpoint.method === 'POST' ? { method: 'POST', body, headers: { [CREDENTIAL_HEADER]: server.secret! } } : {}
      )
      const type = response.headers.get('content-type')!.split(';')[0]!
      const text = type === EVENTS ? await firstEventData(response) : await response.text()
      const isRepeatable = !path.includes('<') && type !== EVENTS && (isSubmission || endpoint.method === 'GET')
      const curl = isSubmission ? `node sign.mjs ${PAGE_URL} | curl --data @-` : 'curl'
      const command = isRepeatable ? `${curl} ${PAGE_URL}${path}` : null
      return { endpoint, status: response.status, type, command, body: type === 'text/plain' ? text : JSON.parse(text) }
    }
    const mempoolEndpoints = ENDPOINTS.filter(({ path }) => path === '/api/transactions').sort((a, b) =>
      b.method.localeCompare(a.method)
    )
    let examples: ApiExample[]
    // A block may include the submitted transaction before it is listed. In that case, submit
    // another.
    do {
      examples = []
      for (const endpoint of mempoolEndpoints) examples.push(await request(endpoint))
    } while ((examples.at(-1)!.body as { total: number }).total === 0)
    for (const endpoint of ENDPOINTS) if (!mempoolEndpoints.includes(endpoint)) examples.push(await request(endpoint))
    examples.sort((a, b) => ENDPOINTS.indexOf(a.endpoint) - ENDPOINTS.indexOf(b.endpoint))
    for (const [id, path] of others)
      examples.push(
        await request(
          ENDPOINTS.find(endpoint => endpoint.id === id)!,
          path
        )
      )
    return examples
  } finally {
    await peer.stop()
    await server.stop()
  }
}

/** Returns the data of a stream's first event, and closes the stream. */
async function firstEventData(response: Response): Promise<string> {
  let text = ''
  for await (const part of response.body!.pipeThrough(new TextDecoderStream())) {
    const data = /^data: (.*)\n\n/m.exec((text += part))?.[1]
    if (data !== undefined) return data
  }
  throw new Error(`The stream ended without an event: ${text}`)
}

/** Signs a registration with a new key on every call. */
async function signRegistration(networkId: string): Promise<string> {
  const key = await newKey({ name: 'Ada', networkId })
  const signed = key.ok
    ? await signTransaction({ key: key.value, networkId, nonce: 0, intent: { kind: 'register', name: 'Ada' } })
    : key
  if (!signed.ok) throw new Error(signed.message)
  return signed.value
}

/**
 * Shortens a response for display. Long hex strings and text are truncated, and each list is
 * reduced to its first item.
 */
function abbreviate(value: unknown): unknown {
  if (typeof value === 'string') {
    if (/^[0-9a-f]{24,}$/.test(value)) return `${value.slice(0, SHORT_HEX_LENGTH)}…`
    return value.length > MAX_TEXT_LENGTH ? `${value.slice(0, MAX_TEXT_LENGTH)}…` : value
  }
  if (Array.isArray(value))
    return value.slice(0, 1).map(each => (Array.isArray(each) ? each.map(abbreviate) : abbreviate(each)))
  if (typeof value !== 'object' || value === null) return value
  return Object.fromEntries(Object.entries(value).map(([name, part]) => [name, abbreviate(part)]))
}

const renderResponse = async ({ body }: ApiExample): Promise<string> =>
  typeof body === 'string'
    ? `\`\`\`text\n${body
        .split('\n')
        .filter(line => /^quorumble_(final_)?height /.test(line))
        .join('\n')}\n…\n\`\`\``
    : `\`\`\`json\n${(await format('response.json', JSON.stringify(abbreviate(body)), { printWidth: PAGE_WIDTH })).code.trim()}\n\`\`\``

/** These responses are left to openapi.json, because they are long and few clients need them, or repeat another. */
const OMITTED_RESPONSES: readonly Endpoint['id'][] = [
  'listAlliances',
  'streamBlocks',
  'getSpace',
  'getProof',
  'getWitness',
  'getClass',
  'sendClassMessage',
  'sendAppCommand',
  'getClassHistory',
  'getOpenApi'
]

export const showsResponse = ({ id }: Endpoint): boolean => !OMITTED_RESPONSES.includes(id)

function renderRequest({ endpoint, command, type, body }: ApiExample): string {
  if (command !== null) return `\n\`\`\`sh\n${command}\n\`\`\`\n`
  if (type !== EVENTS) return ''
  const { height, hash, networkId } = body as BlockDetail
  const event = `id: ${height}-${networkId.slice(0, ROOM_DIGITS)}\ndata: ${JSON.stringify(abbreviate({ hash, height })).slice(0, -1)},…}`
  return `\n\`\`\`text\nGET ${endpoint.example}\n\n${event}\n\`\`\`\n`
}

/** Renders the heading and description that precede an endpoint's example. */
export const renderEndpointIntro = ({ method, path, description }: Endpoint): string =>
  `## ${method} ${path.replace(/[<>]/g, '\\$&')}\n\n${description}\n`

/** @param previous the page as it is, whose examples are kept unless their form has changed */
export async function renderApiPage(examples: readonly ApiExample[], previous = ''): Promise<string> {
  const sections: string[] = []
  for (const example of examples) {
    const intro = renderEndpointIntro(example.endpoint)
    const response = showsResponse(example.endpoint) ? `\n${await renderResponse(example)}\n` : ''
    sections.push(keepExamples(`${intro}${renderRequest(example)}${response}`, previous))
  }
  return `# HTTP API

The server provides this API on the same port as the web page (see [Hosting](../guides/hosting.md)). Every endpoint under \`/api\` returns JSON, or a stream of it. Each room has the whole API below its own address, such as \`/r/<name>/api/status\`, except for \`/metrics\`. An unknown room answers 404 with the code \`no-such-room\`. The [OpenAPI description](../openapi.json) has every parameter, response and error code.

- **Cross-origin requests** are allowed (CORS, including preflights), because the API exposes only data that is already public in the room. The exceptions are \`/api/class\` and \`/api/class/past\`, which send no CORS headers, and the page's own routes for managing rooms.
- **Errors** are \`{"code","message"}\` with an appropriate HTTP status. The code is stable, and the message explains what went wrong and what to do. After a 503, try again.
- **Lists** are \`{"items","total","next"}\`, with at most 100 items per page. If \`next\` is not null, request \`?after=<next>\` to get the next page.
- **Amounts** are in thousandths of a unit.
- **Transactions** have a \`kind\`, a sentence in \`text\`, and the \`fields\` of that kind, such as a transfer's \`to\` and \`amount\`. The schema \`TransactionView\` lists the fields of every kind.

The examples come from a real server. Long values are shortened, and only the first item of each list is shown. \`npm run api -- --write\` generates this page.

${sections.join('\n')}`
}
