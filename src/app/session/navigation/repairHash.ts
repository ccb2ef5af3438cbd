/** Undoes what chat apps, mail gateways and learning platforms do to the hash of a link. */

/** Each redirect may percent-encode a link once more. */
const MAX_DECODING_ROUNDS = 3
/** A hash in which the first slash, question mark or equals sign is percent-encoded. */
const ENCODED_HASH = /^%(?:25)*2[3F]|^[^=]*%(?:25)*3[DF]/i
/**
 * Punctuation that never ends a valid route, including the percent-encoded forms that some browsers
 * produce.
 */
const TRAILING_PUNCTUATION = /(?:[^\w/=-]|%(?:0[AD]|2[0279]|3E|5D|C2%[AB][0B]|E2%80%[89A]\w|E3%80%8\w))+$/i

/**
 * Splits a hash into the route's path and query. The query may keep parameters that were appended
 * for tracking, which its readers ignore.
 * @param hash `location.hash`, with or without the leading `#`
 */
export function repairHash(hash: string): { path: string; query: string } {
  let route = hash.replace(/^#/, '')
  for (let round = 0; round < MAX_DECODING_ROUNDS && ENCODED_HASH.test(route); round++)
    route = route.replace(/%([2-7][\dA-F])/gi, (_, code: string) => String.fromCharCode(Number.parseInt(code, 16)))
  // Facebook's redirects add `#_=_`. Other services append a fragment of their own after ours.
  route = route.replace(/^#|^_=_$/, '').split('#')[0]!
  // A link copied from a sentence often includes the punctuation that follows it. Trackers append
  // `?` or `&` without regard to what the hash already has.
  const [path = '', ...parameters] = route.replace(TRAILING_PUNCTUATION, '').split(/\?|&(?:amp;)*/)
  return { path, query: parameters.join('&') }
}
