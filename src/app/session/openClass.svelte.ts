import type { ClassBoard } from '#shared/classroom/classroom'

/**
 * The class that this page has found, or null if it knows of none. The Live screen shows this class
 * instead of the simulation while the tab has no running node. `isRemoved` says whether the teacher
 * has removed this student.
 */
export const openClass = $state<{ board: ClassBoard | null; isRemoved: boolean }>({ board: null, isRemoved: false })

/** Returns the name by which the class knows this agent, as the projector does, or else its name on the chain. */
export const nameInClass = (publicKey: string, name: string): string =>
  openClass.board?.pupils.find(student => student.publicKey === publicKey)?.name ?? name
