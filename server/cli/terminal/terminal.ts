/** Formats the start-up banner, changes of address and their QR codes for the terminal. */
import { encodeQR } from 'qr'
import { operatorUrl, ownerUrl } from '#shared/rooms/roomAddress'
import type { Advertised, AdvertisedAddress } from '../../address/advertisedAddress.ts'
import { refusedPortWarnings } from '../../address/refusedPort.ts'

/**
 * The width of the blank border around the QR code, in modules (squares). The standard requires
 * four, but two worked with every phone tested on a dark terminal.
 */
const QR_BORDER = 2

export interface Terminal {
  isTTY: boolean
  /** Whether NO_COLOR is set. The QR code then takes the colours of the terminal's theme. */
  noColour?: boolean
  columns: number
  /** Set by QR=1 to print the code even if the output is not a terminal. */
  forceQr: boolean
  /** Whether `npm start` runs the server, so that its options must follow two dashes. */
  isNpmStart?: boolean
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
    lines.push(terminal.isTTY && !terminal.noColour ? `\u001b[30;107m${line}\u001b[0m` : line)
  }
  return lines.join('\n')
}

const halfBlock = (upper: boolean, lower: boolean): string => (upper ? (lower ? '█' : '▀') : lower ? '▄' : ' ')

export interface BannerInit {
  address: Pick<AdvertisedAddress, 'current' | 'otherUrls' | 'teacherUrls'>
  dataDirectory: string
  /** Null, like `secret`, if the main room is damaged. */
  networkId: string | null
  pageIsBuilt: boolean
  secret: string | null
  operatorSecret: string
}

const NPM_OPTIONS = 'Options follow two dashes, as in: npm start -- --host 0.0.0.0'

const HOW_TO_GET_LINKS = [
  "To teach a class, get the teacher's address: run the same command with --teacher-url added.",
  "To make more rooms, get the operator's link with --operator-url."
]

function secretLinks({ address, operatorSecret, secret }: BannerInit): string[] {
  const [teacher, otherDevice] = secret === null ? [] : address.teacherUrls.map(url => ownerUrl(url, secret))
  return [
    ...(teacher === undefined ? [] : [`To teach a class, open  ${teacher}`]),
    ...(otherDevice === undefined ? [] : [`or, on another device,  ${otherDevice}`]),
    `To make more rooms, use ${operatorUrl(address.teacherUrls[0]!, operatorSecret)}`
  ]
}

/** Returns the text that is printed once the server is running. */
export function banner(init: BannerInit, terminal: Terminal): string {
  const { current, otherUrls } = init.address
  const warnings = [...refusedPortWarnings(current.url), ...warningsAbout(current)]
  const lines = [
    `Quorumble is running at ${current.url}`,
    ...otherUrls.map((url, index) => `${(index === 0 ? 'It also listens at' : '').padEnd(23)} ${url}`),
    // Redirected output ends up in logs, which more people can read than may control the class.
    ...(terminal.isTTY ? secretLinks(init) : HOW_TO_GET_LINKS),
    '',
    'This port serves the page, the relay, the bootstrap data, an archive node and the HTTP API (api/status).',
    init.networkId === null
      ? 'The main room is closed.'
      : `Network ${init.networkId.slice(0, 16)}, data in ${init.dataDirectory}.`,
    ...(init.pageIsBuilt ? [] : ['The page is not built: run "npm run build", or start with "npm start".']),
    ...warnings,
    ...(terminal.isNpmStart && (warnings.length > 0 || !terminal.isTTY) ? [NPM_OPTIONS] : []),
    'Press Ctrl-C to stop.'
  ]
  return paragraph(lines, qrCode(current.url, terminal))
}

/** Returns the text that is printed when the advertised address changes. */
export function addressChange(advertised: Advertised, terminal: Terminal): string {
  const { url, kind, isGone } = advertised
  if (isGone || kind === 'loopback') return paragraph(warningsAbout(advertised), null)
  return paragraph(
    [`The address has changed. Students now open ${url}`, ...warningsAbout(advertised)],
    qrCode(url, terminal)
  )
}

const WARNINGS = {
  'no-network':
    'No network address was found, so only this machine can connect. Join a network, or give the address with --public-url.',
  'ipv6-only': 'This network offers only IPv6. To let other devices connect, start the server with --host ::',
  loopback: 'Only this machine can connect. To allow the local network, start the server with --host 0.0.0.0',
  'link-local': 'No router gave this machine an address, so other devices may not reach it. Check the network.',
  vpn: "This address belongs to a VPN. If students are not on it, choose another on the teacher's screen or give --public-url.",
  virtual:
    'This address belongs to a container or virtual machine. If students cannot open it, give their address with --public-url.'
}

function warningsAbout({ url, kind, offline, source, isGone }: Advertised): string[] {
  if (isGone)
    return [
      `This machine no longer has the address of ${url}. Restart the server with --host 0.0.0.0, which follows the network.`
    ]
  const problem = offline ?? kind
  return problem === 'network' || source === 'public-url' ? [] : [WARNINGS[problem]]
}

function paragraph(lines: readonly string[], code: string | null): string {
  const indented = lines.map(line => (line === '' ? '' : `  ${line}`))
  return ['', ...indented, '', ...(code === null ? [] : [code, ''])].join('\n')
}
