/**
 * Checks every sentence of a scene against its run. The run is simulated again from the scene's link,
 * so a claim reads the simulator's own record and nothing that the scene computed.
 */
import { describe, expect, it } from 'vitest'
import { parseLabLink } from '#shared/lab/labLink'
import { VerificationCache } from '#core/crypto/verificationCache'
import { systemClock } from '#platform/systemClock'
import { SimService } from '#sim/service/simService'
import { parseRoute } from '#app/session/navigation/routes'
import { parseLabPath } from '#app/lab/labRoutes'
import { messageRecords, simulate } from '../experiments.ts'
import { trialRun } from '../flawedRuleExperiment.ts'
import { loadLesson } from '../loadLesson.ts'
import { wordsOf } from '#app/ui/drawing/marks'
import { COMPARE } from '../scenes/comparison.ts'

export const api = new SimService(
  async () => ({ fastVerify: null, trustOwn: true, cache: new VerificationCache() }),
  systemClock
)

/** A sentence must fit below the picture on a phone. */
const MAX_SENTENCE = 140

const stepsOf = ({ steps, summary }) => (summary === undefined ? steps : [...steps, summary])

/** Opens the link of a voting run, and returns ways to ask about it up to the end of a step. */
export async function votingRun(story, option) {
  const { path, query } = parseRoute(story.href)
  const page = parseLabPath(path)
  const until = Math.max(...stepsOf(story).map(({ to }) => to))
  const run =
    page.show === 'rule'
      ? await trialRun(api, page.id, option)
      : await simulate(api, '', parseLabLink(query).script, until)
  const { trace } = run
  const messages = messageRecords(trace)
  return ({ to: at }) => {
    const sent = fields =>
      messages.filter(m => m.sentAt <= at && Object.entries(fields).every(([key, value]) => m[key] === value))
    const distinct = (list, field) => [...new Set(list.map(each => each[field]))].toSorted((a, b) => a - b)
    return {
      ...run,
      at,
      sent,
      /** The numbers of the nodes that a text names. */
      nodes: text => trace.room.names.flatMap((name, node) => (text.includes(name) ? node : [])),
      blockBy: (node, height) => trace.blocks.findIndex(block => block.proposer === node && block.height === height),
      senders: fields => distinct(sent(fields), 'from'),
      /** The senders whose message the node holds, itself included. */
      heldBy: (node, fields) =>
        distinct(
          sent(fields).filter(m => m.from === node || (m.to === node && m.fate === 'arrived' && m.arriveAt <= at)),
          'from'
        ),
      finalisers: (height, block) =>
        [...trace.heights.get(height).final]
          .flatMap(([node, final]) => (final.at <= at && (block === undefined || final.block === block) ? node : []))
          .toSorted((a, b) => a - b)
    }
  }
}

/**
 * @param claims pairs of a pattern and a check, which gets the facts at the step's end, with the `words` of its
 *   drawing, and the pattern's groups. Each sentence must match exactly one pattern, and each check must assert something.
 */
async function checkStory(story, factsAt, claims) {
  for (const step of stepsOf(story)) {
    const { sentence, from, to } = step
    expect(sentence).toMatch(/^\P{Ll}(?:(?![.?!] ).)*\.$/u)
    expect(sentence).not.toMatch(/undefined|NaN|Infinity|null/)
    expect(sentence.length, sentence).toBeLessThanOrEqual(MAX_SENTENCE)
    expect(Number.isFinite(from + to) && from <= to, sentence).toBe(true)
    expect(JSON.stringify([step.frameAt(from), step.frameAt((from + to) / 2), step.frameAt(to)]), sentence).not.toMatch(
      /undefined|NaN/
    )
    const matching = claims.filter(([pattern]) => pattern.test(sentence))
    expect(matching, sentence).toHaveLength(1)
    const [[pattern, check]] = matching
    const assertions = expect.getState().assertionCalls
    try {
      await check(
        { ...factsAt(step), step, words: wordsOf(step.frameAt(to).marks) },
        ...pattern.exec(sentence).slice(1)
      )
    } catch (error) {
      error.message = `“${sentence}” ${error.message}`
      throw error
    }
    expect(expect.getState().assertionCalls, sentence).toBeGreaterThan(assertions)
  }
}

/** Checks the story that a lesson's second question shows. For a trial, `option` names the side that it tells. */
export function checkEvidence(slug, claims, open = votingRun, option = 'written') {
  it(`says only what happens in the second question of ${slug}`, async () => {
    const story = await (await (await loadLesson(slug)).transfer(api)).tell()
    expect(story.steps.length).toSatisfy(steps => steps >= 2 && steps <= 5)
    await checkStory(story, await open(story, option), claims)
  })
}

/** Checks a lesson's scene with every option of its control. */
export function checkScene(slug, claims, open = votingRun) {
  describe(`the scene of ${slug}`, async () => {
    const { scene } = await loadLesson(slug)
    const told = new Set()
    // A comparison only joins the stories of other options.
    const options = Object.keys(scene.control.options).filter(option => option !== COMPARE)
    it.each(options)('says only what happens with the option %s', async option => {
      const story = await scene.tell(api, option)
      expect(stepsOf(story).length - 1).toSatisfy(steps => steps >= 2 && steps <= 6)
      await checkStory(story, await open(story, option), claims)
      const sentences = story.steps.map(({ sentence }) => sentence).join()
      expect(told).not.toContain(sentences)
      told.add(sentences)
    })
  })
}
