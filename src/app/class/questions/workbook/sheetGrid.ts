/** Holds only the filled cells of a sheet, so that a distant cell costs no more than a near one. */
import { MAX_OPTIONS } from '#shared/classroom/classQuestions'
import { MAX_QUESTIONS_TEXT_LENGTH } from '#shared/classroom/questionLimits'
import { TooLarge } from './xmlArchive.ts'

/** The rows and cells that a sheet's merged ranges may visit. Excel has about a million rows. */
const MAX_MERGE_STEPS = 3_000_000
/** A row takes far more memory than its text. The preview lists only 1,000 questions. */
const MAX_FILLED_ROWS = 50_000

export interface Address {
  row: number
  column: number
}

/** Numbers the used rows or columns from 0, and shortens each gap between them to at most `maxGap`. */
function closedUp(used: Iterable<number>, maxGap: number): Map<number, number> {
  const sorted = [...used].sort((a, b) => a - b)
  const positions = new Map<number, number>()
  let position = 0
  for (const [i, index] of sorted.entries()) {
    position += Math.min(index - (sorted[i - 1] ?? index), maxGap + 1)
    positions.set(index, position)
  }
  return positions
}

/** Every method throws `TooLarge` once the sheet cannot be a text of questions. */
export class SheetGrid {
  readonly #rows = new Map<number, Map<number, string>>()
  #lastRow = 0
  #characters = 0
  #mergeSteps = 0

  set({ row, column }: Address, text: string): void {
    if (text.trim() === '') return
    this.#characters += text.length + 1
    this.#rows.set(row, (this.#rows.get(row) ?? new Map<number, string>()).set(column, text))
    this.#lastRow = Math.max(this.#lastRow, row)
    if (this.#characters > MAX_QUESTIONS_TEXT_LENGTH || this.#rows.size > MAX_FILLED_ROWS) throw new TooLarge()
  }

  /** A merged cell counts once in each filled row, and hides the cells that it covers. */
  merge(first: Address, last: Address): void {
    const text = this.#rows.get(first.row)?.get(first.column) ?? ''
    for (let row = first.row; row <= Math.min(last.row, this.#lastRow); row++) {
      const cells = this.#rows.get(row)
      this.#mergeSteps += 1 + (cells?.size ?? 0)
      if (this.#mergeSteps > MAX_MERGE_STEPS) throw new TooLarge()
      if (cells === undefined) continue
      for (const column of cells.keys()) if (column >= first.column && column <= last.column) cells.delete(column)
      if (row === first.row || cells.size > 0) this.set({ row, column: first.column }, text)
    }
  }

  /** Returns rows of equal length. A blank row may separate questions, and a blank column may be an unused answer. */
  toRows(): string[][] {
    const rowAt = closedUp(this.#rows.keys(), 1)
    const columnAt = closedUp(new Set([...this.#rows.values()].flatMap(cells => [...cells.keys()])), MAX_OPTIONS)
    const countOf = (positions: Map<number, number>): number => ([...positions.values()].at(-1) ?? -1) + 1
    const [height, width] = [countOf(rowAt), countOf(columnAt)]
    if (height * width > MAX_QUESTIONS_TEXT_LENGTH) throw new TooLarge()
    const rows = Array.from({ length: height }, () => Array<string>(width).fill(''))
    for (const [row, cells] of this.#rows)
      for (const [column, text] of cells) rows[rowAt.get(row)!]![columnAt.get(column)!] = text
    return rows
  }
}
