/**
 * Repairs a command line in which a quoted folder ends with a backslash, as PowerShell's tab completion
 * writes it. Windows reads `\"` as a literal quote, so `".\my class\" --runs 5` arrives as the single
 * argument `.\my class" --runs 5`.
 */

/**
 * Returns the arguments as the user meant them. Windows allows no quote in a path, so each one must have
 * been such a closing quote. On other systems, the arguments are returned as they are.
 */
export function repairWindowsQuoting(args: readonly string[], platform = process.platform): string[] {
  if (platform !== 'win32') return [...args]
  const repaired: string[] = []
  let current = ''
  // Between one misread quote and the next, Windows has joined what was separate and split what was quoted.
  let isInverted = false
  const endArgument = (): void => {
    if (current !== '') repaired.push(current)
    current = ''
  }
  for (const argument of args) {
    if (isInverted) current += ' '
    for (const character of argument) {
      if (character === '"') {
        current += '\\'
        isInverted = !isInverted
      } else if (character === ' ' && isInverted) endArgument()
      else current += character
    }
    if (isInverted) continue
    repaired.push(current)
    current = ''
  }
  endArgument()
  return repaired
}
