/**
 * Converts between the address of a server on the local network and a six-letter join code. The
 * code contains the address, so no directory of classes is needed. The alphabet has no vowels, so
 * codes do not spell words by accident. This also distinguishes them from ordinary room codes,
 * which have vowels and contain no address.
 */
const ALPHABET = 'BCDFGHJKLMNPQRSTVWXYZ'
const CODE_LENGTH = 6
const CODE_COUNT = ALPHABET.length ** CODE_LENGTH
/**
 * Addresses are multiplied by `MULTIPLIER` so that neighbouring ones get dissimilar codes. Most
 * mistyped codes therefore reach no other server. `INVERSE_MULTIPLIER` undoes the multiplication
 * modulo `CODE_COUNT`.
 */
const [MULTIPLIER, INVERSE_MULTIPLIER] = [53_006_378, 56_687_942] as const

/** The ports that servers commonly listen on. Six letters are too few to encode any others. */
const PORTS = [8080, 8081, 80, 8000] as const
/** The private IPv4 ranges, each given as its first address and its number of addresses. */
const PRIVATE_RANGES = [
  [0x0a_00_00_00, 2 ** 24],
  [0xac_10_00_00, 2 ** 20],
  [0xc0_a8_00_00, 2 ** 16]
] as const
/** The loopback address, which can be encoded with any port. */
const LOOPBACK = 0x7f_00_00_01
const PORT_COUNT = 2 ** 16

function encodeIndex(value: number): string {
  let remaining = (value * MULTIPLIER) % CODE_COUNT
  let letters = ''
  for (let i = 0; i < CODE_LENGTH; i++) {
    letters += ALPHABET.charAt(remaining % ALPHABET.length)
    remaining = Math.floor(remaining / ALPHABET.length)
  }
  return letters
}

/**
 * @param address an address as a user types it, such as `192.168.1.5:8080`
 * @returns the join code, or null if the address cannot be encoded
 */
export function joinCodeOfAddress(address: string): string | null {
  const [, host = '', port = '80'] = /^(\d+\.\d+\.\d+\.\d+)(?::(\d+))?$/.exec(address) ?? []
  const octets = host.split('.').map(Number)
  if (octets.some(octet => octet > 255) || Number(port) >= PORT_COUNT) return null
  const ip = octets.reduce((sum, octet) => 256 * sum + octet, 0)
  if (host !== '' && ip === LOOPBACK) return encodeIndex(Number(port))
  const portIndex = PORTS.findIndex(each => each === Number(port))
  let rangeOffset = PORT_COUNT
  for (const [first, count] of PRIVATE_RANGES) {
    if (ip >= first && ip < first + count)
      return portIndex === -1 ? null : encodeIndex(rangeOffset + PORTS.length * (ip - first) + portIndex)
    rangeOffset += PORTS.length * count
  }
  return null
}

/**
 * @param letters a join code in upper case
 * @returns the address, or null if the code does not encode one
 */
export function addressOfJoinCode(letters: string): string | null {
  const digits = Array.from(letters, each => ALPHABET.indexOf(each))
  if (digits.length !== CODE_LENGTH || digits.includes(-1)) return null
  let value = (digits.reduceRight((sum, digit) => sum * ALPHABET.length + digit, 0) * INVERSE_MULTIPLIER) % CODE_COUNT
  if (value < PORT_COUNT) return formatAddress(LOOPBACK, value)
  value -= PORT_COUNT
  for (const [first, count] of PRIVATE_RANGES) {
    if (value < PORTS.length * count)
      return formatAddress(first + Math.floor(value / PORTS.length), PORTS[value % PORTS.length]!)
    value -= PORTS.length * count
  }
  return null
}

function formatAddress(ip: number, port: number): string {
  const host = [24, 16, 8, 0].map(shift => (ip >>> shift) & 255).join('.')
  return port === 80 ? host : `${host}:${port}`
}
