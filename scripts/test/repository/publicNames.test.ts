/**
 * Checks that names in stored data and public interfaces are never removed or renamed. New names
 * may be added, and `UPDATE_VECTORS=1 npx vitest run scripts/test/repository/publicNames.test.ts`
 * records them.
 */
import { readFileSync, writeFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { expect, it } from 'vitest'
import { ENDPOINTS } from '#server/http/endpoints'
import { createMetrics } from '#server/http/metrics'
import { EXAMPLES, PRESETS } from '#agent/config/presets'
import { CONFIG_KEYS, configKeyPath } from '#agent/config/schema'
import { EXERCISE_PART, LESSONS } from '#app/session/progress/outline'
import { LEVELS } from '#app/lab/levels/levels'
import { parseLabPath } from '#app/lab/labRoutes'
import { currentAddress } from '#app/session/navigation/movedAddresses'
import { parseRoute } from '#app/session/navigation/routes'
import { EXERCISES } from '#shared/workbench/exercises'
import { REFERENCE_PROTOCOLS } from '#shared/workbench/referenceProtocols'
import { FAMILIES } from '#core/families/registry'
import { MESSAGES } from '#core/encoding/wire'
import { FLAWED_RULES } from '#sim/flawedRules/index'
import { MUTANTS } from '#sim/checkers/mutants'
import { RECOVERY_MUTANTS } from '#sim/checkers/recoveryMutants'
import { HABIT_NAMES } from '#sim/workloads/visits'
import { collectFromRoots, collectFromSources } from './publicNames'

const REPOSITORY = fileURLToPath(new URL('../../..', import.meta.url))
const FILE = new URL('../../../vectors/publicNames.json', import.meta.url)

function collectFromTables(add) {
  const metrics = createMetrics(
    () => null,
    () => 0
  ).getMetricsAsArray()
  const tables = {
    routes: ENDPOINTS.map(({ method, path }) => `${method} ${path.replace(/<[^>]*>/g, '{}')}`),
    metrics: metrics
      .filter(({ name }) => name.startsWith('quorumble_'))
      .flatMap(({ name, labelNames }) => [name, ...labelNames.map(label => `${name}{${label}}`)]),
    toml: CONFIG_KEYS.flatMap(key => [
      configKeyPath(key),
      ...key.aliases,
      ...(key.kind.options ?? []).map(option => `${configKeyPath(key)}=${option}`)
    ]),
    presets: [...PRESETS, ...EXAMPLES],
    modes: FAMILIES.flatMap(({ name, modes }) => modes.map(mode => `${name}:${mode}`)),
    parameters: FAMILIES.flatMap(({ name, parameters }) =>
      Object.keys(parameters.fields).map(field => `${name},${field}`)
    ),
    messages: Object.keys(MESSAGES),
    mutants: [...MUTANTS, ...RECOVERY_MUTANTS].map(({ name }) => name),
    flawedRules: FLAWED_RULES.map(({ id }) => id),
    visitors: HABIT_NAMES,
    // These ids are part of addresses, and of the keys under which drafts are stored.
    exercises: EXERCISES.map(({ id }) => id),
    protocols: REFERENCE_PROTOCOLS.flatMap(({ id, bugs }) => [id, ...bugs.map(bug => `${id}/${bug.id}`)]),
    // A user's progress through the lab levels is stored in localStorage under these names.
    levels: LEVELS.map(({ name }) => name),
    lessons: [...LESSONS, ...EXERCISE_PART.exercises].map(({ storedName }) => storedName)
  }
  for (const [group, names] of Object.entries(tables)) for (const name of names) add('tables', group, name)
}

const flatten = names =>
  Object.entries(names).flatMap(([category, groups]) =>
    Object.entries(groups).flatMap(([group, list]) => list.map(name => [category, group, name]))
  )

/** Formats the names as sorted JSON with one line per group. */
function format(entries) {
  const names = new Map()
  for (const [category, group, name] of entries) {
    const groups = names.get(category) ?? new Map()
    names.set(category, groups.set(group, (groups.get(group) ?? new Set()).add(name)))
  }
  const block = (map, indent, show) =>
    `{\n${[...map.keys()]
      .sort()
      .map(key => `${indent}  ${JSON.stringify(key)}: ${show(map.get(key))}`)
      .join(',\n')}\n${indent}}`
  return `${block(names, '', groups => block(groups, '  ', list => JSON.stringify([...list].sort())))}\n`
}

it('the source still contains every name that stored data or a public interface is known to use', () => {
  const current = []
  const add = (...entry) => current.push(entry)
  collectFromRoots(REPOSITORY, add)
  collectFromSources(REPOSITORY, add)
  collectFromTables(add)
  const recorded = flatten(JSON.parse(readFileSync(FILE, 'utf8')))
  if (process.env.UPDATE_VECTORS === '1') writeFileSync(FILE, format([...recorded, ...current]))
  const present = new Set(current.map(entry => entry.join(' > ')))
  const missing = recorded.map(entry => entry.join(' > ')).filter(name => !present.has(name))
  expect(missing, 'Stored or public names are missing. Restore them, or keep them as aliases').toEqual([])
})

const ID = 'ab'.repeat(32)

it.each([
  ...[
    '',
    'chain',
    'chain/block/7',
    'experiment',
    'lab',
    'node',
    'miner',
    'alliances',
    'proof',
    'proof/head',
    'agent',
    'agent/shared/abc'
  ],
  ...[
    'learn',
    'learn/concepts',
    'learn/messages',
    'learn/messages/vote',
    'memes',
    'memes/gallery',
    `memes/meme/${ID}`,
    `memes/remix/${ID}`,
    `room/${ID}`
  ]
])('the app still recognises the URL route #/%s', path => {
  expect(parseRoute(currentAddress(`#/${path}`)).screen).not.toBe(parseRoute('#/no-such-screen').screen)
})

it.each([
  'levels',
  'level/20',
  'lessons',
  'lesson/12',
  'rules',
  'rule/leader-only',
  'rule/leader-only/19',
  'room',
  'workbench',
  'workbench/raft/figure-8',
  'exercise/leader'
])('the app still recognises the URL route #/lab/%s', path => {
  expect(parseLabPath(path)).not.toEqual(parseLabPath('no-such-page'))
})
