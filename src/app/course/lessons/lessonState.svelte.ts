/** A student's answers in one lesson, and the runs that checked them. */
import type { SimApi } from '#shared/api'
import { messageOf } from '#shared/text/errorMessage'
import type { QuestionText } from '#app/i18n/course/lessonText'
import { courseText } from '#app/i18n/course/screen'
import type { Evidence, Experiment, Lesson, Outcome, Step } from './lesson.ts'
import { loadPlace, type LessonPlace, type QuestionPlace } from './lessonPlace.ts'
import type { LessonSlug } from '../../session/progress/outline.ts'
import type { Scene, Story } from './scenes/story.ts'

/** A story, and how far the student has watched it. */
class Viewing {
  story = $state.raw<Story | null>(null)
  /** Whether the student has reached the last step once. */
  isWatched = $state(false)
  #index = $state(0)

  get index(): number {
    return this.#index
  }

  set index(index: number) {
    this.#index = index
    if (index + 1 === this.story?.steps.length) this.isWatched = true
  }

  /** Returns to a stored step. A later release may tell the story in fewer steps. */
  resume({ index, isWatched }: QuestionPlace): void {
    if (this.story === null) return
    this.isWatched = isWatched
    this.index = Math.min(index, this.story.steps.length - 1)
  }

  rewind(): void {
    this.index = 0
    this.isWatched = false
  }
}

export class Attempt {
  readonly text: QuestionText
  readonly experiment: Experiment<Outcome | Evidence>
  guess = $state<string | null>(null)
  outcome = $state.raw<Outcome | null>(null)
  /** The evidence of a second question, which the student watches before the verdict. */
  readonly evidence = new Viewing()

  constructor(text: QuestionText, experiment: Experiment<Outcome | Evidence>) {
    this.text = text
    this.experiment = experiment
  }

  get isCorrect(): boolean {
    return this.outcome !== null && this.outcome.answer === this.guess
  }

  /** @returns the cause if the run failed, or null */
  async run(api: SimApi): Promise<string | null> {
    try {
      const outcome = await this.experiment(api)
      if (outcome.answer !== this.text.expected) return courseText.unexpected
      if ('tell' in outcome) this.evidence.story = await outcome.tell()
      this.outcome = outcome
      return null
    } catch (error) {
      return messageOf(error)
    }
  }

  clear(): void {
    this.guess = null
    this.outcome = null
    this.evidence.story = null
    this.evidence.rewind()
  }
}

/** The option of a scene's control, and its story. */
export class SceneState extends Viewing {
  readonly control: Scene['control']
  readonly opening: Scene['opening']
  readonly activity: Scene['activity']
  option = $state('')
  failure = $state<string | null>(null)
  /** Whether the story is that of the option. The previous story stays until the next one is ready. */
  isCurrent = $state(false)
  readonly #scene: Scene
  /** The simulator plays one run at a time, so each story waits for the one before it. */
  #loading: { api: SimApi; done: Promise<void> } | null = null

  constructor(scene: Scene) {
    super()
    this.#scene = scene
    this.control = scene.control
    this.opening = scene.opening
    this.activity = scene.activity
    this.option = this.firstOption
  }

  get firstOption(): string {
    return Object.keys(this.control.options)[0]!
  }

  load(api: SimApi, option: string): Promise<void> {
    this.option = option
    this.isCurrent = false
    this.failure = null
    const earlier = this.#loading?.api === api ? this.#loading.done : Promise.resolve()
    this.#loading = { api, done: earlier.then(() => this.#tell(api, option)) }
    return this.#loading.done
  }

  async #tell(api: SimApi, option: string): Promise<void> {
    if (option !== this.option || this.isCurrent) return
    try {
      const story = await this.#scene.tell(api, option)
      if (option !== this.option) return
      this.index = 0
      this.story = story
      this.isCurrent = true
    } catch (error) {
      if (option === this.option) this.failure = messageOf(error)
    }
  }

  /** The opening picture has shown the situation of a single run, but not that of the first among several. */
  start(): void {
    this.index = this.#scene.opensWithAllRuns ? 0 : 1
  }

  clear(api: SimApi): void {
    this.rewind()
    void this.load(api, this.firstOption)
  }
}

const placeOf = ({ guess, outcome }: Attempt, { index, isWatched }: Viewing): QuestionPlace => ({
  guess,
  hasRun: outcome !== null,
  index,
  isWatched
})

/** Both questions of a lesson, and its scene. */
export class Attempts {
  readonly prediction: Attempt
  readonly transfer: Attempt
  readonly scene: SceneState
  /** The stored place, until `resume` has repeated its runs. */
  #stored = $state.raw<LessonPlace | null>(null)

  constructor(lesson: Lesson, place: LessonPlace) {
    const attempt = (step: Step): Attempt => {
      const created = new Attempt(lesson.text[step], lesson[step])
      created.guess = Object.keys(created.text.answers).find(key => key === place[step].guess) ?? null
      return created
    }
    this.prediction = attempt('prediction')
    this.transfer = attempt('transfer')
    this.scene = new SceneState(lesson.scene)
    if (place.prediction.hasRun && this.prediction.guess !== null) this.#stored = place
  }

  get isResuming(): boolean {
    return this.#stored !== null
  }

  get place(): LessonPlace {
    const { prediction, transfer, scene } = this
    return (
      this.#stored ?? {
        prediction: placeOf(prediction, scene),
        transfer: placeOf(transfer, transfer.evidence),
        option: scene.option
      }
    )
  }

  /**
   * Repeats the runs that the student has seen. If one fails, its question keeps the answer and offers the run again.
   * @param signal is aborted when the student leaves, so that the next visit resumes instead
   */
  async resume(api: SimApi, signal: AbortSignal): Promise<void> {
    const { prediction, transfer, scene } = this
    const place = this.#stored
    if (place === null) return
    await scene.load(api, Object.keys(scene.control.options).find(key => key === place.option) ?? scene.firstOption)
    if (scene.isCurrent) await prediction.run(api)
    if (prediction.outcome !== null && place.transfer.hasRun && transfer.guess !== null) await transfer.run(api)
    if (signal.aborted) return
    if (prediction.outcome !== null) scene.resume(place.prediction)
    transfer.evidence.resume(place.transfer)
    this.#stored = null
  }
}

let latest: { lesson: Lesson; attempts: Attempts } | null = null

/**
 * The attempts at the most recently opened lesson outlive its screen, so that a student who follows
 * a link into a run comes back without waiting. Any other lesson starts from its stored place.
 */
export function attemptsAt(slug: LessonSlug, lesson: Lesson): Attempts {
  if (latest?.lesson !== lesson) latest = { lesson, attempts: new Attempts(lesson, loadPlace(slug)) }
  return latest.attempts
}
