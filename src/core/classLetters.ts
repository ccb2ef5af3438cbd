/**
 * Converts between the address of a server on the local network and a six-letter join code. The
 * code contains the address, so no directory of classes is needed. The alphabet has no vowels,
 * which prevents accidental words and distinguishes these codes from the pronounceable room codes
 * that contain no address.
 */
const LETTERS = 'BCDFGHJKLMNPQRSTVWXYZ'
const LENGTH = 6
const SPACE = LETTERS.length ** LENGTH
/**
 * Multiplying by the first number gives neighbouring addresses dissimilar codes, so most typing
 * errors do not reach another server. The second number is its inverse modulo `CODE_COUNT`.
 */
const [SPREAD, GATHER] = [53_006_378, 56_687_942] as const

/** The ports that servers commonly listen on. Six letters are too few to encode any others. */
const PORTS = [8080, 8081, 80, 8000] as const
/** The private IPv4 ranges, each given as its first address and its number of addresses. */
const BLOCKS = [
  [0x0a_00_00_00, 2 ** 24],
  [0xac_10_00_00, 2 ** 20],
  [0xc0_a8_00_00, 2 ** 16]
] as const
/** The loopback address, which can be encoded with any port. */
const LOOPBACK = 0x7f_00_00_01
const ALL_PORTS = 2 ** 16

function letter(value: number): string {
  let rest = (value * SPREAD) % SPACE
  let letters = ''
  for (let i = 0; i < LENGTH; i++) {
    letters += LETTERS.charAt(rest % LETTERS.length)
    rest = Math.floor(rest / LETTERS.length)
  }
  return letters
}

/**
 * @param address an address as a user types it, such as `192.168.1.5:8080`
 * @returns the join code, or null if the address cannot be encoded
 */
export function lettersOfAddress(address: string): string | null {
  const [, host = '', port = '80'] = /^(\d+\.\d+\.\d+\.\d+)(?::(\d+))?$/.exec(address) ?? []
  const ip = host.split('.').reduce((sum, byte) => 256 * sum + Number(byte), 0)
  if (host !== '' && ip === LOOPBACK) return letter(Number(port))
  const place = PORTS.findIndex(each => each === Number(port))
  let before = ALL_PORTS
  for (const [first, count] of BLOCKS) {
    if (ip >= first && ip < first + count) return place === -1 ? null : letter(before + PORTS.length * (ip - first) + place)
    before += PORTS.length * count
  }
  return null
}

/**
 * @param letters a join code in upper case
 * @returns the address, or null if the code does not encode one
 */
export function addressOfLetters(letters: string): string | null {
  const digits = Array.from(letters, each => LETTERS.indexOf(each))
  if (digits.length !== LENGTH || digits.includes(-1)) return null
  let value = (digits.reduceRight((sum, digit) => sum * LETTERS.length + digit, 0) * GATHER) % SPACE
  if (value < ALL_PORTS) return withPort(LOOPBACK, value)
  value -= ALL_PORTS
  for (const [first, count] of BLOCKS) {
    if (value < PORTS.length * count) return withPort(first + Math.floor(value / PORTS.length), PORTS[value % PORTS.length]!)
    value -= PORTS.length * count
  }
  return null
}

function withPort(ip: number, port: number): string {
  const host = [24, 16, 8, 0].map(shift => (ip >>> shift) & 255).join('.')
  return port === 80 ? host : `${host}:${port}`
}
