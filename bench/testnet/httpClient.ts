/** A small HTTP client. It takes less CPU time from the chain under test than `fetch` would. */
import { Agent, request } from 'node:http'

/** A request that takes this long fails, so that a hung chain cannot hang the benchmark. */
const REQUEST_TIMEOUT_MS = 30_000

const agent = new Agent({ keepAlive: true, timeout: REQUEST_TIMEOUT_MS })

export const closeConnections = (): void => agent.destroy()

/** Sends a POST request if there is a body, and otherwise a GET. Rejects unless the status is 2xx. */
export async function requestJson<Answer>(port: number, path: string, body?: string): Promise<Answer> {
  const text = await new Promise<string>((resolve, reject) => {
    const method = body === undefined ? 'GET' : 'POST'
    const headers = body === undefined ? {} : { 'content-type': 'application/json' }
    const sent = request({ agent, host: '127.0.0.1', port, path, method, headers }, response => {
      let received = ''
      response.setEncoding('utf8').on('error', reject)
      response.on('data', (chunk: string) => (received += chunk))
      response.on('end', () =>
        response.statusCode! < 300 ? resolve(received) : reject(new Error(`${method} ${path} failed: ${received}`))
      )
    })
    // A reused socket would otherwise keep the few seconds of the server's keep-alive timeout.
    sent.setTimeout(REQUEST_TIMEOUT_MS, () => sent.destroy(new Error(`${method} ${path} timed out.`)))
    sent.on('error', reject).end(body)
  })
  return JSON.parse(text) as Answer
}
