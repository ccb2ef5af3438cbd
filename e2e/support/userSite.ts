/** Serves a developer's own site, on another origin than the room's server. */
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'

export interface SiteFile {
  text: string
  /** The content security policy to send with it. */
  policy?: string
}

export interface UserSite extends AsyncDisposable {
  readonly port: number
  /** The files by their paths. A test may change them at any time. */
  readonly files: Map<string, SiteFile>
  stop(): Promise<void>
}

export async function startUserSite(): Promise<UserSite> {
  const files = new Map<string, SiteFile>([['/', { text: '<!doctype html><title>Shop</title>' }]])
  const server = createServer(({ url = '/' }, response) => {
    const [path = '/'] = url.split('?')
    const file = files.get(path)
    response.writeHead(file === undefined ? 404 : 200, {
      'content-type': `text/${path.endsWith('.js') ? 'javascript' : 'html'}; charset=utf-8`,
      ...(file?.policy !== undefined && { 'content-security-policy': file.policy })
    })
    response.end(file?.text)
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const stop = async () => {
    server.closeAllConnections()
    await once(server.close(), 'close')
  }
  return { port: (server.address() as AddressInfo).port, files, stop, [Symbol.asyncDispose]: stop }
}
