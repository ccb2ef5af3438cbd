/** Derives the address that a room shows to its students from the server's. */
import type { ShownAddress } from '../classroom/classService.ts'

const NOT_YOURS = {
  ok: false,
  code: 'unknown-address',
  message: 'All rooms of this server share its address, so only its operator can choose another.'
} as const

/**
 * @param path the room's, below the server's address
 * @param mayChoose whether its teacher may change the address of the whole server
 */
export function addressOfRoom(server: ShownAddress, path: string, mayChoose: boolean): ShownAddress {
  const withPath = (address: string): string => `${address.replace(/\/$/, '')}/${path}`
  return {
    seenFrom(pageUrl) {
      const seen = server.seenFrom(pageUrl.endsWith(`/${path}`) ? pageUrl.slice(0, -path.length) : '')
      return { ...seen, address: withPath(seen.address), ...(seen.localUrl && { localUrl: withPath(seen.localUrl) }) }
    },
    get choices() {
      return mayChoose ? server.choices?.map(choice => ({ ...choice, address: withPath(choice.address) })) : []
    },
    async choose(given) {
      if (!mayChoose) return NOT_YOURS
      return server.choose(server.choices?.find(({ address }) => withPath(address) === given)?.address ?? given)
    }
  }
}
