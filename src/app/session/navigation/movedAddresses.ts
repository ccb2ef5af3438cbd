/** Redirects the addresses that a release offered and whose content is now on another screen. */
import { repairHash } from './repairHash'

/** Maps a path, with the section that its query opens if there is one, to the current address. */
const MOVED = new Map([
  ['experiment', '#/lab'],
  ['miner', '#/chain?open=turns'],
  ['lab/lessons', '#/learn'],
  ['learn/syllabus', '#/learn/teach'],
  ['alliances?open=drama', '#/alliances?open=alliances'],
  ['alliances?open=goals', '#/?open=goals'],
  ['agent?open=tips', '#/?open=goals'],
  ['node?open=room', '#/chain?open=room'],
  ['node?open=role', '#/node?open=membership'],
  ['node?open=transports', '#/node?open=peers'],
  ['node?open=identity', '#/node?open=diagnostics'],
  ['node?open=log', '#/node?open=diagnostics'],
  ['node?open=deposit', '#/you?open=deposit'],
  ['node?open=transfer', '#/you'],
  ['node?open=transactions', '#/you']
])

/** Returns the address that replaces `hash`, or `hash` itself if its screen has not moved. */
export function currentAddress(hash: string): string {
  const { path, query } = repairHash(hash)
  const screen = path.split('/').filter(Boolean).join('/')
  return MOVED.get(`${screen}?open=${new URLSearchParams(query).get('open')}`) ?? MOVED.get(screen) ?? hash
}
