/** Turns the command-line options into a campaign: the runs for a range of seeds. */
import { MEMBERSHIP_SPACE, MEMBERSHIP_STAKE } from '#core/consensus/validatorSet'
import { FAMILIES } from '#core/families/registry'
import { featuresOf, FIRST_VERSION, HIGHEST_UPGRADE, RULES_VERSION } from '#core/state/version'
import { attackRun, defaultFamilyFor } from '../adversaries/attacks.ts'
import { MUTANTS } from '../checkers/mutants.ts'
import type { Run } from '../engine/runFile.ts'
import { BREAKS, LEAKS, STANDARD, createScenario, hasBacking } from '../engine/scenario.ts'
import { checkCommitteeSize, checkMode } from '../engine/simGenesis.ts'
import { planFaults } from '../faults/faultPlan.ts'
import { hallMixRun } from '../faults/hallMix.ts'
import { lectureMixRun } from '../faults/lectureMix.ts'
import { wifiMixRun } from '../faults/wifiMix.ts'
import { roomMixRun } from '../faults/roomMix.ts'
import { withLightNodes } from '../workloads/lightArrivals.ts'
import { withUserRequests } from '../workloads/userRequests.ts'
import { createVisitorRun } from '../workloads/visitorRun.ts'
import { reject } from './flags.ts'
import type { Options } from './flags.ts'

/** The flags whose value can be printed back as the user typed it. */
type PrintableFlag = {
  [K in keyof Options]: Options[K] extends string | number | boolean | readonly string[] | undefined ? K : never
}[keyof Options]

/** Identifies one run of a campaign. */
interface Job {
  family: string
  mode: number
  seed: number
}

export interface Campaign {
  /**
   * The runs to execute. The runs of all consensus families share one process, because the first
   * run in each process is slow.
   */
  jobs: readonly Job[]
  /** Names the consensus families and the size of the room, for the summary line. */
  label: string
  /**
   * Whether the runs report availability statistics. Such runs continue after an overlong pause, to
   * show whether the room recovers.
   */
  reportsRoomStats: boolean
  createRun(job: Job): Run
  /** Returns the command that runs this job alone. */
  replayCommand(job: Job): string
}

/** @throws UsageError if the options contradict each other */
export function planCampaign(options: Options): Campaign {
  const { attack, visitors: habits, interval, minutes, leaks, breaks } = options
  const { nodes = 4, mutant = null, adversaries: liars = STANDARD.liars } = options
  const { byzantine = habits === undefined ? 1 : 0, 'seed-start': firstSeed = 1 } = options
  const plots = options.plots || options['by-space']
  const defaultFamily = attack === undefined ? STANDARD.family : defaultFamilyFor(attack)
  const families = options.family ?? FAMILIES.filter(({ name }) => name === defaultFamily)
  const jobs = families.flatMap(({ name, modes }) => {
    const mode = options.mode === undefined ? 0 : modes.indexOf(options.mode)
    if (mode < 0) reject(`The family ${name} has no mode "${options.mode}". Choose one of: ${modes.join(', ')}.`)
    return Array.from({ length: options.seeds }, (_, i) => ({ family: name, mode, seed: firstSeed + i }))
  })
  const { rules } = options
  const features = featuresOf(rules ?? RULES_VERSION)
  if ((attack === 'lender' || liars.includes('lender')) && !hasBacking(jobs[0]!))
    reject('The behaviour lender attacks backing. Add --mode backed.')

  if (habits === undefined && byzantine >= nodes) reject('--byzantine must be smaller than --nodes.')
  const reportsRoomStats = habits !== undefined || attack !== undefined
  const conflictsWithVisitors = habits !== undefined && (leaks || attack !== undefined)
  if (reportsRoomStats && (mutant !== null || interval !== undefined || breaks || plots || conflictsWithVisitors))
    reject(
      '--visitors can only be combined with --family, --mode, --byzantine, --adversaries, --minutes and the seed options. --attack accepts the same options except --adversaries, plus --nodes and --leaks.'
    )
  const needsFixedMix =
    (rules ?? RULES_VERSION) < HIGHEST_UPGRADE ||
    plots ||
    breaks ||
    leaks ||
    (mutant !== null && MUTANTS.includes(mutant))
  const mix = options.mix ?? (needsFixedMix ? 'fixed' : 'room')
  if (mix !== 'fixed' && needsFixedMix)
    reject(
      '--mix fixed is required for older --rules, --plots, --by-space, --breaks, --leaks and all mutants except recovery mutants.'
    )
  if (options.export !== undefined && jobs.length > 1)
    reject('--export writes the log of a single run. Use --seeds 1 and one family.')

  const isCrowded = mix === 'hall' || mix === 'lecture' || mix === 'wifi'
  if (isCrowded && reportsRoomStats) reject(`--mix ${mix} cannot be combined with --visitors or --attack.`)
  if (options.channels && !features.channels) reject(`--channels needs --rules ${FIRST_VERSION.channels} or newer.`)
  if (options.weights !== undefined && mix !== 'hall') reject('--weights needs --mix hall.')
  if (isCrowded && mix !== 'hall' && (options.byzantine ?? 0) > 0)
    reject(`--mix ${mix} has no Byzantine nodes. Use --mix hall.`)

  const isRoomMix = mix !== 'fixed' && !reportsRoomStats
  const seedPicksNodes = isRoomMix && options.nodes === undefined
  const seedPicksByzantine = isRoomMix && (options.byzantine ?? options.adversaries) === undefined

  function planRun(job: Job): Run {
    const common = { ...job, virtualMs: minutes * 60_000 }
    if (attack !== undefined) return attackRun({ ...common, behaviour: attack, nodes, byzantine, rules, leaks })
    if (habits !== undefined) return withAudience(createVisitorRun({ ...common, byzantine, liars, rules, habits }))
    if (isRoomMix) {
      const room = {
        ...common,
        nodes: seedPicksNodes ? null : nodes,
        byzantine: seedPicksByzantine ? null : byzantine,
        liars,
        mutant,
        rules,
        blockIntervalMs: (interval ?? 2) * 1000
      }
      if (!isCrowded) return withAudience(roomMixRun(room))
      const hall = { ...room, committeeSize: options.committee ?? null }
      const weighted = options.weights && {
        membership: options.weights === 'stake' ? MEMBERSHIP_STAKE : MEMBERSHIP_SPACE
      }
      if (mix === 'wifi') return withUserRequests(wifiMixRun(hall))
      return withUserRequests(mix === 'hall' ? hallMixRun({ ...hall, ...weighted }) : lectureMixRun(hall))
    }
    const scenario = createScenario('standard', {
      ...job,
      nodes,
      byzantine,
      liars,
      plots,
      ...(options['by-space'] ? { membership: MEMBERSHIP_SPACE } : {}),
      rules,
      mutant,
      ...mutant?.scenario,
      ...(leaks ? LEAKS : breaks ? BREAKS : {}),
      ...(interval === undefined ? {} : { blockIntervalMs: interval * 1000 }),
      virtualMs: common.virtualMs,
      healAtMs: minutes * 42_000
    })
    return { scenario, plan: planFaults(scenario) }
  }

  function createRun(job: Job): Run {
    const { scenario: planned, plan } = planRun(job)
    const scenario = {
      ...planned,
      ...(options.channels && { postsPerMinute: POSTS_PER_MINUTE, rules: rules ?? RULES_VERSION }),
      ...(hasBacking(planned) && { socialPerMinute: BACKED_SOCIAL_PER_MINUTE }),
      // A transfer waits behind its sender's censored reaction, so L2 cannot hold against this adversary.
      ...(liars.includes('lender') && { transfersPerMinute: 0 })
    }
    const { committee: committeeSize } = options
    return { scenario: committeeSize === undefined ? scenario : { ...scenario, committeeSize }, plan }
  }

  const { scenario: first } = createRun(jobs[0]!)
  const modeError = checkMode(first)
  if (modeError !== null) reject(`--mode ${modeError}. Leave out --rules.`)
  const committeeError = checkCommitteeSize(first)
  if (committeeError !== null)
    reject(`${options.committee === undefined ? `--mix ${mix}` : '--committee'} ${committeeError}.`)

  const formatFlags = (...names: ('mutant' | PrintableFlag)[]): string[] =>
    names.flatMap(name => {
      const value = name === 'mutant' ? mutant?.name : options[name]
      if (value === undefined || value === false) return []
      return value === true ? `--${name}` : `--${name} ${String(value)}`
    })

  const drawn = isCrowded
    ? { nodes: 'by seed', byzantine: mix === 'hall' ? 'by seed' : '0' }
    : { nodes: '4-7', byzantine: 'by seed' }
  return {
    jobs,
    reportsRoomStats,
    createRun,
    label: [
      families.map(({ name }) => name).join(', '),
      ...(options.mode === undefined ? [] : [options.mode]),
      habits?.join(',') ?? `n=${seedPicksNodes ? drawn.nodes : nodes}`,
      `f=${seedPicksByzantine ? drawn.byzantine : byzantine}`,
      ...(mutant === null ? [] : [`mutant ${mutant.name}`])
    ].join(' '),
    replayCommand: ({ family, seed }) =>
      [
        `npm run sim -- --family ${family}`,
        ...formatFlags('mix', 'weights', 'visitors', 'nodes', 'byzantine', 'committee', 'minutes'),
        `--seeds 1 --seed-start ${seed}`,
        ...formatFlags('mode', 'attack', 'adversaries', 'plots', 'by-space', 'rules', 'leaks', 'breaks'),
        ...formatFlags('channels', 'interval', 'mutant', 'real-vrf'),
        '--verbose'
      ].join(' ')
  }
}

/** With the bursts, a room then posts about four messages per block. */
const POSTS_PER_MINUTE = 60

/** With backing, about one love, like or alliance in every three blocks keeps tickets lent. */
const BACKED_SOCIAL_PER_MINUTE = 60

const withAudience = (run: Run): Run => withUserRequests(withLightNodes(run))
