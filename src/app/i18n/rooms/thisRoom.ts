/** Text about the room that a page belongs to. */
import { isolate } from '#core/text/direction'

export const expiryTime = (at: number): string =>
  new Date(at).toLocaleString('en-GB', { dateStyle: 'long', timeStyle: 'short' })

export const thisRoomText = {
  expiry: (at: number) => `This room is temporary. It will be deleted, with everything in it, on ${expiryTime(at)}.`,
  noLesson: 'Here for a class? No lesson is open now. Come back when it starts, and your name stays within the class.',
  refuses: 'This room is not available at the moment.',
  gone: {
    heading: 'This room no longer exists',
    cause: (title: string | null, hasExpired: boolean) =>
      `${title === null ? 'The room at this address' : `“${isolate(title)}”`} ${hasExpired ? 'has expired' : 'has been deleted'}.`,
    remedy: 'If your class continues in another room, open its link, or enter its code on the front page.',
    kept: 'This browser still has your progress in the course and your drafts of agents and protocols.',
    frontPage: 'Go to the front page'
  }
}
