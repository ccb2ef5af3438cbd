/** Plays several runs of a scene one after the other, and ends with all of them in one picture. */
import { sceneText as text } from '#app/i18n/course/screen'
import { box, COLOUR, group, HEIGHT, label, MIDDLE, moved, placeInGrid, WIDTH } from '#app/ui/drawing/marks'
import type { Marks, Size } from '#app/ui/drawing/marks'
import { drawnStep } from './story.ts'
import type { Scene, Story } from './story.ts'

/** The option that `comparing` and `repairing` put first in a scene's control. */
export const COMPARE = 'compare'

/** Rows suit drawings that share an axis of time. */
type Arrangement = 'columns' | 'rows'

/** Puts each drawing, whose origin is its centre, into a panel with a heading. */
export function panels(
  arrangement: Arrangement,
  contents: readonly (readonly [heading: string, marks: Marks])[]
): Marks {
  const count = contents.length
  const columns = arrangement === 'columns' ? count : 1
  const pitch: Size = [(WIDTH - 6) / columns, ((HEIGHT - 6) * columns) / count]
  return contents.map(([heading, marks], i) => {
    const centre = placeInGrid([MIDDLE, HEIGHT / 2], { count, columns, pitch }, i)
    return [
      box(centre, [pitch[0] - 6, pitch[1] - 6], { stroke: COLOUR.line }, 10),
      label(moved(centre, 0, 19 - pitch[1] / 2), heading, { isBold: true, size: 14 }),
      group(moved(centre, 0, 12), marks)
    ]
  })
}

/** @param options those that the question compares, in its order. Their stories need a summary. */
export const comparing = (scene: Scene, options: readonly string[], arrangement: Arrangement): Scene => ({
  ...inSequence(scene, options, arrangement, (run, name) => text.run(run + 1, options.length, name)),
  opensWithAllRuns: true
})

/** Plays the option that fails, and then the one that repairs it. Both stories need a summary. */
export const repairing = (
  scene: Scene,
  options: readonly [failure: string, repair: string],
  arrangement: Arrangement
): Scene => inSequence(scene, options, arrangement, (run, name) => (run === 0 ? text.failure(name) : text.repair(name)))

type RunNamer = (run: number, name: string) => string

function inSequence(scene: Scene, options: readonly string[], arrangement: Arrangement, runName: RunNamer): Scene {
  const names = options.map(option => scene.control.options[option] ?? option)
  return {
    ...scene,
    control: { ...scene.control, options: { [COMPARE]: text.compare, ...scene.control.options } },
    async tell(api, chosen) {
      if (chosen !== COMPARE) return scene.tell(api, chosen)
      const stories = []
      for (const option of options) stories.push(await scene.tell(api, option))
      return joined(stories, names, arrangement, runName)
    }
  }
}

function joined(stories: Story[], names: string[], arrangement: Arrangement, runName: RunNamer): Story {
  const steps = stories.flatMap((story, i) =>
    story.steps.map(step => ({ ...step, runName: runName(i, names[i] ?? '') }))
  )
  const summaries = stories.flatMap(({ summary }) => summary ?? [])
  const drawings = summaries.map((summary, i) => [names[i] ?? '', summary.frameAt(summary.to).marks] as const)
  const ending = drawnStep(summaries.map(({ sentence }) => sentence).join(' '), 0, () => panels(arrangement, drawings))
  return { steps: [...steps, { ...ending, runName: text.sideBySide }], href: stories.at(-1)?.href ?? '' }
}
