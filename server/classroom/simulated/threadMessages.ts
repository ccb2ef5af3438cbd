/** The messages between the server's main thread and a thread that runs simulated students. */
import type { ClassMessage } from '#shared/classroom/classCall'
import type { ClassUpdate } from '#shared/classroom/classroom'
import type { Hex } from '#shared/hex'
import type { Identity } from '#node/ports'
import type { Room } from '../../node/roomDiscovery.ts'

/** The data with which the thread starts. */
export interface StudentRoom extends Room {
  /** The public key of the server, whose commands the students obey. */
  host: Hex
  /** The folder that holds one database per student, named after its public key. */
  folder: string
}

/** The part of the class's reply that a simulated student needs. Null if the class refused. */
export type StudentUpdate = Pick<ClassUpdate, 'token' | 'signedCommand'> | null

export type ToThread =
  /** Starts a new student, who joins the class. */
  | { kind: 'add'; publicKey: Hex; identity: Identity }
  /** Starts a bot, which votes until it is told to leave and joins no class. A stored one needs no identity. */
  | { kind: 'practise'; publicKey: Hex; identity: Identity | null }
  /** Restarts a stored student, who votes until the room works again and then leaves. */
  | { kind: 'recall'; publicKey: Hex }
  | { kind: 'volunteer'; publicKey: Hex }
  /** Applies to all students of the class, including those who start later. */
  | { kind: 'sociable'; on: boolean }
  | { kind: 'leave'; publicKey: Hex }
  /** Makes every student say goodbye at once, because the server is closing the room. */
  | { kind: 'close' }
  | { kind: 'reply'; publicKey: Hex; update: StudentUpdate }

export type FromThread =
  /** A message of the student protocol. A student has at most one that awaits a reply. */
  | { kind: 'ask'; publicKey: Hex; message: ClassMessage }
  /** The student's node has stopped and its database is closed. With `isKeyLost`, it can never start again. */
  | { kind: 'stopped'; publicKey: Hex; failure: string | null; isKeyLost: boolean }

export interface StudentThread {
  post(message: ToThread): void
  /** Terminates the thread, which closes its sockets and databases. */
  end(): Promise<unknown>
}

export interface StudentThreadEvents {
  onMessage(message: FromThread): void
  /** Called if the thread has ended because of an error. */
  onCrash(reason: string): void
}
