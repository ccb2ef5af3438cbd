import { onDestroy } from 'svelte'
import { ATTACK_LIMITS, type Attack } from '#shared/lab/longestChainAttacks'
import { useApp } from '#app/session/appContext'
import { AttackLab } from './attackLab.svelte.ts'
import { nextIn } from './attackLinks.ts'

/**
 * Holds an attack screen's settings, and keeps its sample run and its measurement up to date with
 * them. Call it while a component initialises.
 * @param measurementOf reads only the settings whose change requires a new measurement
 */
export function useAttackScreen<
  Settings extends { seed: number; run: number; step: number },
  Kind extends Attack,
  Results
>(
  initial: Settings,
  attackOf: (settings: Settings) => Kind,
  measurementOf: (settings: Settings) => Parameters<AttackLab<Kind, Results>['measure']>[0]
) {
  const settings = $state(initial)
  const lab = new AttackLab<Kind, Results>(useApp().session.backend.openSim())
  onDestroy(() => lab.close())
  $effect(() => void lab.showSample(attackOf(settings), settings.seed, settings.run))
  $effect(() => void lab.measure(measurementOf(settings)))

  /** Changes settings, and resets the sample's step. */
  const change = (changes: Partial<Settings>) => Object.assign(settings, { step: 0 }, changes)
  const advance = (key: 'seed' | 'run') =>
    Object.assign(settings, { step: 0, [key]: nextIn(ATTACK_LIMITS[key], settings[key]) })
  return { lab, settings, change, advance }
}
