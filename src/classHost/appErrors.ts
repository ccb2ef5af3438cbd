/** Counts the students whose pages report an error in the application on show. Only the teacher is told. */
import { HIDDEN_ERROR } from '#shared/apps/apps'
import type { AppError, AppErrors } from '#shared/apps/apps'
import type { Hex } from '#shared/hex'

export class ReportedAppErrors {
  /** Each student's latest report, in order of arrival. */
  readonly #byStudent = new Map<Hex, AppError>()

  report(student: Hex, error: AppError): void {
    if (this.#byStudent.get(student)?.launch === error.launch) return
    this.#byStudent.delete(student)
    this.#byStudent.set(student, error)
  }

  summaryOf(launch: string | undefined): AppErrors | undefined {
    const errors = [...this.#byStudent.values()].filter(error => error.launch === launch)
    const first = errors.find(({ text }) => text !== HIDDEN_ERROR) ?? errors[0]
    return first && { devices: errors.length, first: first.text }
  }
}
