/** The addresses of this page's room and of its server. */
import { roomInPath } from '#shared/rooms/roomInPath'
import { pageFolder } from '../session/browserStorage.ts'

export const pageRoom = (): URL => new URL(location.origin + pageFolder())

export const pageServer = (): URL => new URL(location.origin + roomInPath(pageFolder()).server)

const LOOPBACK = /^(localhost|127(\.\d+){3}|\[::1\])$/

/** Whether a link to this address would lead nowhere on another device. */
export const isOnThisComputer = ({ hostname }: URL): boolean => LOOPBACK.test(hostname)
