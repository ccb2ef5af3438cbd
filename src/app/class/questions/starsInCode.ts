/** Recognises an asterisk that may belong to an answer's code, and so cannot be trusted to mark it as correct. */

const WILDCARD =
  /(?:\b(?:import|export|select|SELECT|ls|rm|cp|mv|cat|echo|chmod|grep|git add)\b(?: -\w+)*|[/\\]|::|\*\.|\w\.\w+\.) ?\*+$/
const POINTER_TYPE = /\b(?:char|int|void|float|double|long|short|bool|FILE|\w+_t|(?:struct|const) \w+) ?\*+$/
/** As in `[a-z]*`, `(ab)*`, `.*` or `a*b*`. */
const REPETITION = /^(?:\S*\]|\(\S*\)|\.|\S*[|*\\]\S*)\*$/

/** Whether the asterisk at the end of this answer may be a wildcard, a pointer's type or a repetition. */
export const mayEndInCode = (answer: string): boolean =>
  WILDCARD.test(answer) || POINTER_TYPE.test(answer) || REPETITION.test(answer)

/** Whether this answer may be `*p`, because another is `&p` or `p`. */
export function mayBePointer(answer: string, all: readonly string[]): boolean {
  const name = /^\*([a-z_]\w*)$/i.exec(answer)?.[1]
  return name !== undefined && all.some(other => other === name || other === `&${name}`)
}
