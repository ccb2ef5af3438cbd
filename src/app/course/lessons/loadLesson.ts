/** Loads a lesson together with the rest of its part. */
import type { Lesson, Part } from './lesson.ts'
import { lessonEntry, type LessonSlug, type PartName } from '../../session/progress/outline.ts'

const PART_MODULES: Record<PartName, () => Promise<{ lessons: Part }>> = {
  agreement: () => import('./parts/agreement.ts'),
  safety: () => import('./parts/safety.ts'),
  liveness: () => import('./parts/liveness.ts'),
  proposers: () => import('./parts/proposers.ts'),
  longestChain: () => import('./parts/longestChain.ts'),
  realSystems: () => import('./parts/realSystems.ts')
}

export async function loadLesson(slug: LessonSlug): Promise<Lesson> {
  const { lessons } = await PART_MODULES[lessonEntry(slug).part]()
  return lessons[slug]!
}
