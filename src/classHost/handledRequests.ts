/** Carries out each of the teacher's commands once, although the page repeats one whose reply it has not got. */
import type { TeacherMessage } from '#shared/classroom/classRequests'
import type { TeacherCommand } from '#shared/classroom/classroom'

/** A page repeats only its latest few commands. */
const MAX_REMEMBERED = 64
/** The commands that decide what the class sees. */
const STEPS = ['ask', 'reveal', 'clear', 'begin', 'normal', 'end', 'match', 'lesson']

export const isLessonStep = ({ kind }: TeacherCommand): boolean => STEPS.includes(kind)

/** Notices a step of the lesson that arrives after a later one from the same screen, and would undo it. */
export class LessonSteps {
  readonly #latestByScreen = new Map<string, number>()

  /** @returns false if the step has been overtaken */
  admit({ do: command, sequence }: TeacherMessage): boolean {
    if (sequence === undefined || command === undefined) return true
    const { screen, number } = sequence
    const isOvertaken = number < (this.#latestByScreen.get(screen) ?? 0)
    // A late rewind would hide the step that has overtaken it, but a rewind makes no step obsolete.
    if (command.kind === 'wind') return !isOvertaken
    if (!isLessonStep(command)) return true
    if (isOvertaken) return false
    this.#latestByScreen.delete(screen)
    this.#latestByScreen.set(screen, number)
    for (const old of [...this.#latestByScreen.keys()].slice(0, -MAX_REMEMBERED)) this.#latestByScreen.delete(old)
    return true
  }
}

export class HandledRequests<Outcome> {
  readonly #outcomes = new Map<string, Promise<Outcome>>()

  /** @param requestId without one, the command is carried out each time */
  once(requestId: string | undefined, execute: () => Promise<Outcome>): Promise<Outcome> {
    if (requestId === undefined) return execute()
    const outcome = this.#outcomes.get(requestId) ?? execute()
    this.#outcomes.set(requestId, outcome)
    for (const old of [...this.#outcomes.keys()].slice(0, -MAX_REMEMBERED)) this.#outcomes.delete(old)
    return outcome
  }
}
