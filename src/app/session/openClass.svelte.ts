import type { ClassBoard } from '#shared/classroom/classroom'

/** What this page knows of its room's class. */
export const openClass = $state({
  /** The lesson that this page has found, or null if it knows of none. */
  board: null as ClassBoard | null,
  /** Whether the page has come with a class's link or a student's cookie, perhaps before the lesson. */
  isAwaited: false,
  /** Whether the teacher has removed this student. */
  isRemoved: false,
  /** The name in the class's form. It outlasts the form, which a failed start replaces. */
  typedName: ''
})

/** Whether a tab without a node shows the class's form, and neither the simulation nor the public form. */
export const expectsClass = (): boolean => openClass.board !== null || openClass.isAwaited

/** Returns the name by which the class knows this agent, as the projector does, or else its name on the chain. */
export const nameInClass = (publicKey: string, name: string): string =>
  openClass.board?.pupils.find(student => student.publicKey === publicKey)?.name ?? name
