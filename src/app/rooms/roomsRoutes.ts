/** The addresses of the screens about a server's rooms. They form a page of their own, which runs no node. */

export const ROOMS_HREFS = {
  mine: '#/rooms',
  /** The same list, which confirms that the user's room is gone. */
  deleted: '#/rooms/deleted',
  new: '#/rooms/new',
  /** The form, for another room with the questions of the room at this address. */
  copy: '#/rooms/copy',
  operator: '#/rooms/operator'
}
export type RoomsView = keyof typeof ROOMS_HREFS

const VIEW_WITH_SECRET = /^\/rooms\/(deleted|new|copy|operator)(?:=([\w-]*))?\/?$/

/** @param path a hash without its `#` and its query. One that names no view leads to the list. */
export function parseRoomsRoute(path: string): { view: RoomsView; secret: string } {
  const [, view = 'mine', secret = ''] = VIEW_WITH_SECRET.exec(path) ?? []
  return { view: view as RoomsView, secret }
}
