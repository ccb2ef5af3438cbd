/**
 * Keeps apart what the rooms of one origin put into Web Storage. A key belongs to the page's room unless it is listed
 * here, so a new one cannot leak by oversight. IndexedDB, files, locks and channels are named after a network instead.
 */
import { keyInRoom } from '#shared/rooms/roomInPath'

/** All rooms share these keys, and those that continue them after a dot. */
const SHARED_KEYS = [
  // The user's own work and progress.
  'agentDraft',
  'goals',
  'guide',
  'labDrafts',
  'lessonPlaces',
  'lessons',
  'levels',
  'match',
  'protocolDraft',
  // A testnet belongs to the browser. Its bots and nodes are listed by network, as those of a room are.
  'chaosRoom',
  'extraNodes',
  'practice',
  'testnet',
  // The list of rooms itself.
  'rooms'
].map(name => `quorumble.${name}.`)

const isShared = (key: string): boolean => SHARED_KEYS.some(shared => `${key}.`.startsWith(shared))

/** Returns the key under which the browser really stores this one for the room in `folder`. */
export const storedKey = (folder: string, key: string): string => (isShared(key) ? key : keyInRoom(folder, key))

/** Returns the part of `storage` that the room in `folder` sees. */
export function roomStorage(storage: Storage, folder: string): Storage {
  function visibleKeys(): string[] {
    const all = Array.from({ length: storage.length }, (_, index) => storage.key(index) ?? '')
    return all.flatMap(stored => {
      if (stored.startsWith(folder)) return [stored.slice(folder.length)]
      return isShared(stored) ? [stored] : []
    })
  }
  const removeItem = (key: string): void => storage.removeItem(storedKey(folder, key))
  return {
    getItem: key => storage.getItem(storedKey(folder, key)),
    setItem: (key, value) => storage.setItem(storedKey(folder, key), value),
    removeItem,
    key: index => visibleKeys()[index] ?? null,
    get length() {
      return visibleKeys().length
    },
    clear: () => visibleKeys().forEach(removeItem)
  }
}
