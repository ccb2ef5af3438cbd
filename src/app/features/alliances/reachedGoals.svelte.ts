/** Remembers the goals that the user has reached, across reloads and rooms. */
import { untrack } from 'svelte'
import type { GoalName } from '../../../bridge/standings'
import { goalText } from '../../i18n/standings'
import { browserStorage, loadJson, onStorageChange, saveJson } from '../../session/browserStorage'
import { useApp } from '../../shell/appContext'
import { GOALS } from './goals'

const STORAGE_KEY = 'quorumble.goals'

function load(): GoalName[] {
  const stored = loadJson(browserStorage(), STORAGE_KEY)
  return GOALS.filter(goal => Array.isArray(stored) && stored.includes(goal))
}

let reached = $state.raw(load())

function add(goals: readonly GoalName[]): void {
  reached = GOALS.filter(goal => reached.includes(goal) || goals.includes(goal))
}

/**
 * Adds the goals that the node reports, and announces each once. Call it while a component
 * initialises. `latest` is the last goal that was added during the component's life.
 */
export function useReachedGoals(): { readonly all: readonly GoalName[]; readonly latest: GoalName | null } {
  const { session, announcer } = useApp()
  let latest = $state<GoalName | null>(null)
  $effect(() => onStorageChange(STORAGE_KEY, () => add(load())))
  $effect(() => {
    const reported = session.node.social?.standings?.goals.reached ?? []
    untrack(() => {
      const goal = reported.findLast(each => !reached.includes(each))
      if (goal === undefined) return
      add([...load(), ...reported])
      saveJson(browserStorage(), STORAGE_KEY, reached)
      latest = goal
      announcer.announceMilestone(goalText.reached(goalText.goals[goal].title))
    })
  })
  return {
    get all() {
      return reached
    },
    get latest() {
      return latest
    }
  }
}
