import type { ClassBoard, ClassStudent } from '#shared/classroom/classroom'

/** Returns the students whose pages are in contact with the class. A locked phone is absent. */
export const presentStudents = ({ pupils }: ClassBoard): ClassStudent[] =>
  pupils.filter(({ state }) => state === 'here')
