/** @module-tag slow */
import { describe, expect, it } from 'vitest'
import { PIECE_MS, digestHorizonMs } from '#shared/lab/lab'
import { parseLabLink } from '#shared/lab/labLink'
import { createNodeFastVerifier, nodeFastSign } from '#platform/crypto/nodeFast'
import { openSandbox } from '#platform/sandbox/quickjs'
import { randomLabLink } from '../testing/labLinks.ts'
import type { SimPlatform } from '../engine/simulation.ts'
import { LabRunManager } from './labRunManager.ts'
import { describeLinkedRun } from './linkRun.ts'

const SEEDS = Array.from({ length: 100 }, (_, i) => i + 1)

/** The simulator platform that a page's worker uses, without a fast signature verifier. */
const workerPlatform = async (): Promise<SimPlatform> => ({ fastVerify: null })

/** Plays the run piece by piece, as a page does, and returns its digest. */
async function digestInWorker(link: string): Promise<string> {
  const { script } = parseLabLink(link)!
  const runs = new LabRunManager(workerPlatform, openSandbox)
  const opened = await runs.open(script)
  if (!opened.ok) throw new Error(opened.message)
  for (let until = PIECE_MS; ; until += PIECE_MS) {
    const piece = await runs.play(opened.value.id, until)
    if (!piece.ok) throw new Error(piece.message)
    if (until === digestHorizonMs(script)) return piece.value.digest
  }
}

describe('lab links', () => {
  it.each(SEEDS)(
    'a shared link to a simulated run gives the same run fingerprint in the terminal and in a page’s worker (seed %i)',
    async seed => {
      const link = randomLabLink(seed)
      const lines = await describeLinkedRun(
        link,
        { fastVerify: createNodeFastVerifier(), fastSign: nodeFastSign },
        openSandbox
      )
      expect(lines.at(-1), link).toBe(`four words: ${await digestInWorker(link)}`)
    }
  )
})
