import type { ClassBoard } from '../../../bridge/classroom'

/** Counts the students whose pages are in contact with the class. A locked phone is absent. */
export const presentCount = ({ pupils }: ClassBoard): number => pupils.filter(({ state }) => state === 'here').length
