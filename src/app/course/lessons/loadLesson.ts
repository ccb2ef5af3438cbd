/** Loads a lesson together with the rest of its part. */
import type { Lesson, Part } from './lesson'
import { lessonEntry, type LessonSlug, type PartName } from '../../session/progress/outline'

const PART_MODULES: Record<PartName, () => Promise<{ lessons: Part }>> = {
  agreement: () => import('./parts/agreement'),
  safety: () => import('./parts/safety'),
  liveness: () => import('./parts/liveness'),
  proposers: () => import('./parts/proposers'),
  longestChain: () => import('./parts/longestChain'),
  realSystems: () => import('./parts/realSystems')
}

export async function loadLesson(slug: LessonSlug): Promise<Lesson> {
  const { lessons } = await PART_MODULES[lessonEntry(slug).part]()
  return lessons[slug]!
}
