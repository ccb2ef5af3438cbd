/**
 * Says why a read is not linearizable. Every write has a value of its own, so a read's result lists
 * the writes behind it: at most one put, and then appends.
 */
import type { Operation, Violation } from '#shared/workbench/workbench'

/** The values that clients write. */
const WRITTEN = /[a-z]\d+/g
/** The most characters of a value that a sentence quotes. */
const SHOWN_LENGTH = 80

/** The end of the sentence, and the other operations that prove it. */
type Cause = [text: string, operations: (Operation | undefined)[]]

const quote = ({ value }: Operation): string =>
  value === '' ? 'the empty string' : `“${value!.slice(0, SHOWN_LENGTH)}${value!.length > SHOWN_LENGTH ? '…' : ''}”`
const nameOf = (write: Operation): string => `client ${write.client}’s ${write.op} of ${quote(write)}`

/** @param history all operations, which were linearizable until this read ended */
export function explainRead(read: Operation, history: Operation[]): Violation {
  const [text, involved] = causeOf(read, history)
  const others = history.flatMap((each, index) => (involved.includes(each) ? [index] : []))
  return {
    kind: 'linearizability',
    summary: `Client ${read.client} read ${quote(read)} from ${read.key}, ${text}`,
    steps: [read.endStep!],
    operations: [...others, history.indexOf(read)]
  }
}

function causeOf(read: Operation, history: Operation[]): Cause {
  const byValue = new Map(history.filter(({ op }) => op !== 'get').map(write => [write.value, write]))
  const writesIn = ({ value }: Operation): Operation[] =>
    (value!.match(WRITTEN) ?? []).flatMap(part => byValue.get(part) ?? [])
  const seen = writesIn(read)
  if (seen.map(({ value }) => value).join('') !== read.value)
    return ['which clients did not write. A key starts as the empty string, and an append adds only its value.', []]
  const foreign = seen.find(({ key }) => key !== read.key)
  if (foreign) return [`but ${nameOf(foreign)} was to ${foreign.key}.`, [foreign]]
  const repeated = seen.find((write, index) => seen.indexOf(write) < index)
  if (repeated) return [`so the store applied ${nameOf(repeated)} twice.`, [repeated]]
  const joined = seen.slice(1).find(({ op }) => op === 'put')
  if (joined) return [`but ${nameOf(joined)} must replace the whole value.`, [joined]]

  const others = history.filter(each => each.key === read.key && each !== read)
  const ended = others.filter(({ endStep }) => endStep !== null).sort((a, b) => a.endStep! - b.endStep!)
  /** For each write, the first reply that shows that it has taken effect: its own, or that of a read. */
  const proofs = new Map(ended.toReversed().flatMap(each => writesIn(each).map(write => [write, each] as const)))
  const precedes = (write: Operation, later: Operation): boolean =>
    (proofs.get(write)?.endStep ?? Infinity) < later.startStep
  const tookEffect = (write: Operation): string =>
    `${nameOf(write)} had ${proofs.get(write) === write ? 'finished' : `been read by client ${proofs.get(write)!.client}`}`
  for (const [index, write] of seen.entries()) {
    const late = seen.slice(index + 1).find(each => precedes(each, write))
    if (!late) continue
    const text = `but ${tookEffect(late)} before ${nameOf(write)} began. The store applied the earlier write late, or twice.`
    return [text, [late, proofs.get(late), write]]
  }

  const put = seen[0]?.op === 'put' ? seen[0] : undefined
  // These reads continue the same put as this one, or like it no put at all.
  const related = ended.filter(each => {
    const [first] = writesIn(each)
    return each.op === 'get' && (first?.op === 'put' ? first : undefined) === put
  })
  for (const write of others.toReversed()) {
    if (seen.includes(write) || !precedes(write, read)) continue
    // A write is rightly absent if the put may have replaced it.
    const earlier = put && seen.find(each => precedes(each, write))
    const witness = earlier ? proofs.get(earlier) : put && related.find(each => writesIn(each).includes(write))
    if (put && !witness) continue
    const causes = put ? `, the write was lost, or ${nameOf(put)} was applied again` : ', or the write was lost'
    const text = `but ${tookEffect(write)} before the read began. The read is stale${causes}.`
    return [text, [put, earlier, witness, write, proofs.get(write)]]
  }
  const rival = related.findLast(({ value }) => !value!.startsWith(read.value!) && !read.value!.startsWith(value!))
  if (rival) return [`but client ${rival.client} read ${quote(rival)}, and no order of the writes gives both.`, [rival]]
  const since = put?.startStep ?? 0
  const recent = others.filter(({ op, endStep }) => (endStep === null ? op !== 'get' : endStep > since))
  return [`but no order of the operations on ${read.key} gives both this and the results of the other reads.`, recent]
}
