/** Formats the start-up banner and its QR code for the terminal. */
import { networkInterfaces } from 'node:os'
import type { NetworkInterfaceInfo } from 'node:os'
import { encodeQR } from 'qr'

/**
 * The width of the blank border around the QR code, in modules (squares). The standard requires
 * four, but two worked with every phone tested on a dark terminal.
 */
const QR_BORDER = 2
const ANY_HOST = new Set(['0.0.0.0', '::'])

export interface Terminal {
  isTTY: boolean
  columns: number
  /** Set by QR=1 to print the code even if the output is not a terminal. */
  forceQr: boolean
}

/** Returns the URLs at which the page can be opened. The first is the best one to share. */
export function pageUrls(
  host: string,
  port: number,
  interfaces: NodeJS.Dict<NetworkInterfaceInfo[]> = networkInterfaces()
): string[] {
  const url = (name: string): string => `http://${name.includes(':') ? `[${name}]` : name}:${port}/`
  if (!ANY_HOST.has(host)) return [url(host)]
  const local = Object.values(interfaces).flatMap(list => list ?? [])
  const reachable = local
    .filter(address => !address.internal && address.family === 'IPv4')
    .map(address => address.address)
  return [...reachable, '127.0.0.1'].map(url)
}

/**
 * Renders a QR code with two modules per character, in black on white regardless of the terminal's
 * theme.
 * @returns null if the terminal is too narrow or the output is not a terminal
 */
export function qrCode(url: string, terminal: Terminal): string | null {
  if (!terminal.isTTY && !terminal.forceQr) return null
  const rows = encodeQR(url, 'raw', { border: QR_BORDER, ecc: 'low' })
  const width = rows[0]?.length ?? 0
  if (terminal.isTTY && terminal.columns < width) return null
  const lines: string[] = []
  for (let y = 0; y < rows.length; y += 2) {
    const line = Array.from({ length: width }, (_, x) =>
      halfBlock(rows[y]?.[x] ?? false, rows[y + 1]?.[x] ?? false)
    ).join('')
    lines.push(terminal.isTTY ? `\u001b[30;107m${line}\u001b[0m` : line)
  }
  return lines.join('\n')
}

const halfBlock = (upper: boolean, lower: boolean): string => (upper ? (lower ? '█' : '▀') : lower ? '▄' : ' ')

/** Returns the text that is printed once the server is running. */
export function banner(
  init: { urls: readonly string[]; dataDirectory: string; networkId: string; pageIsBuilt: boolean; secret: string },
  terminal: Terminal
): string {
  const [first = '', ...others] = init.urls
  const lines = [
    '',
    `  Quorumble is running at ${first}`,
    ...others.map(url => `                          ${url}`),
    `  To teach a class, open    ${first}#/class/teacher=${init.secret}`,
    '',
    '  This port serves the page, the relay, the bootstrap data, an archive node and the HTTP API (api/status).',
    `  Network ${init.networkId.slice(0, 16)}, data in ${init.dataDirectory}.`
  ]
  if (!init.pageIsBuilt) lines.push('  The page is not built: run "npm run build", or start with "npm start".')
  if (init.urls.length === 1 && /\/\/(127\.|localhost|\[::1\])/.test(first))
    lines.push('  Only this machine can connect. To allow the local network, run: npm start -- --host 0.0.0.0')
  lines.push('  Press Ctrl-C to stop.', '')
  const code = qrCode(first, terminal)
  if (code !== null) lines.push(code, '')
  return lines.join('\n')
}
