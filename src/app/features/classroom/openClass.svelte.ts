import type { ClassBoard } from '../../../bridge/classroom'

/**
 * The class that this page has found, or null if it knows of none. The Live screen shows this class
 * instead of the simulation while the tab has no running node.
 */
export const openClass = $state<{ board: ClassBoard | null }>({ board: null })
