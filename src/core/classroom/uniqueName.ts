/** Appends a number to a name that is already taken, so two Annas become "Anna" and "Anna 2". */
export function uniqueName(name: string, taken: ReadonlySet<string>): string {
  let found = name
  for (let number = 2; taken.has(found); number++) found = `${name} ${number}`
  return found
}
