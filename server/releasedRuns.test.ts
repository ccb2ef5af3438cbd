/**
 * Checks that runs recorded by earlier releases still replay. The expected final blocks are those
 * that the recorded servers stored and that the logs contain.
 * @module-tag slow
 */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { brotliDecompressSync, gunzipSync, gzipSync } from 'node:zlib'
import { describe, expect, it } from 'vitest'
import { createNodeFastVerifier, nodeFastSign } from '#platform/crypto/nodeFast'
import { openSandbox } from '#platform/sandbox/quickjs'
import { describeLinkedRun } from '#sim/lab/linkRun'
import { LogComparison } from '#sim/engine/logComparison'
import { MODEL_VRF } from '#sim/engine/modelVrf'
import { RECOVERY_REVISION } from '#sim/engine/recoveryRevision'
import { Simulation } from '#sim/engine/simulation'
import { readOptions } from './cli/options/options.ts'
import { replayRecording } from './cli/replay.ts'
import { openStore } from './data/openStore.ts'
import {
  RELEASE_3DEAA5F0,
  RELEASE_6670D1E3,
  RELEASE_9675733,
  RELEASE_DE6050D3,
  RELEASE_E5E29C06,
  scratchFolder
} from './testing/released.ts'
import { consoleReporter } from '#platform/server/output'

const linesOf = name => RELEASE_9675733.text(name).trimEnd().split('\n')
const parseLines = text =>
  text
    .trimEnd()
    .split('\n')
    .map(line => JSON.parse(line))
const jsonLines = values => values.map(value => `${JSON.stringify(value)}\n`).join('')
const firstRelease = name => readFileSync(RELEASE_9675733.path(`../9e61ab7/${name}`))

function replay(dataFolder, contents) {
  const file = join(scratchFolder(), 'recording.jsonl')
  writeFileSync(file, contents)
  return replayRecording(readOptions(['--data', dataFolder], {}), file)
}

describe('a server recording from release 9e61ab7', () => {
  const keys = JSON.parse(firstRelease('recordings/keys.json'))
  const recording = name => brotliDecompressSync(firstRelease(`recordings/${name}.jsonl.br`)).toString()

  async function folderWithKey(name) {
    const folder = scratchFolder()
    const store = await openStore(readOptions(['--data', folder], {}), consoleReporter)
    await store.identity(() => ({ secretKey: new Uint8Array(Buffer.from(keys[name], 'hex')), name: 'Lighthouse' }))
    await store.close()
    return folder
  }

  it.each([
    ['chaos', 215, '#47, 678c7111d1357b6e1c84cb25b258b82c0be41dd0b959b41e600fe8381b7a6b15'],
    ['spacetime', 280, '#47, 2437c8b91ad4f20de91b7c229f22d7daacac8af03cf73f86c6490e9c82aefca5'],
    ['vision', 266, '#46, 2e235615b7d10577751774ba4dc5fabae52a3c6da045c6e200b3e9819f22a336']
  ])('of a %s room matches in every step', async (name, steps, final) => {
    expect(await replay(await folderWithKey(name), recording(name))).toContain(
      `${steps} steps replayed, and all of them match the recording. Final block ${final}.`
    )
  })

  // Which steps differ depends on today's timers. The final block's hash covers the whole chain below it.
  it.each([
    ['midnight', '#184, 0507e351a61908adae7114bf8996b13dddf2e248ddd0de89c8ce74cf03abe440'],
    // The last four blocks become final through a reply whose request now has another id.
    ['midnight-without-quorum', '#124, c70c47a9e5d1a37bac07cd5238be818403ce121bf54eb39424d02ac47b58a54a']
  ])('(%s) replays every step, reaches the recorded final block, and says why effects differ', async (name, final) => {
    const text = recording(name)
    const steps = parseLines(text).filter(step => step.input).length
    const summary = await replay(await folderWithKey(name), text)
    expect(summary).toContain(`${steps} steps replayed. Final block ${final}, as in the recording.`)
    expect(summary).toContain('An earlier release made the recording')
  })

  it('fails with both final blocks if it lacks the input that finalised the last one', async () => {
    const steps = parseLines(recording('chaos'))
    steps.at(-1).input = { type: 'tick' }
    await expect(replay(await folderWithKey('chaos'), jsonLines(steps))).rejects.toThrow(
      /ends at final block #46, 3a681e66\w+, but the recorded node went on to finalise block #47, 678c7111/
    )
  })

  it('fails if the replay finalises a block that the recorded node did not', async () => {
    const steps = parseLines(recording('chaos'))
    steps.at(-1).effects = []
    await expect(replay(await folderWithKey('chaos'), jsonLines(steps))).rejects.toThrow(
      /ends at final block #47, 678c7111\w+, but the recorded node did not finalise that block/
    )
  })

  it('fails if the replay builds other blocks than the recorded node', async () => {
    const steps = parseLines(recording('chaos'))
    await expect(replay(await folderWithKey('chaos'), jsonLines(steps.toSpliced(100, 20)))).rejects.toThrow(
      /but the recorded node voted to finalise block #47, 678c7111/
    )
  })

  it('asks for the right data folder if the key is missing or belongs to another server', async () => {
    await expect(replay(await folderWithKey('vision'), recording('chaos'))).rejects.toThrow(
      /is not a member of the recorded room\. Give --data/
    )
    await expect(replay(scratchFolder(), recording('chaos'))).rejects.toThrow(/holds no key\. Give --data/)
  })
})

describe('a server recording from release 9675733', () => {
  const text = RELEASE_9675733.text('recording/vision-life.jsonl.gz')
  const replayVision = contents => replay(join(RELEASE_9675733.unpack('server/vision.tar.gz'), 'data'), contents)
  const FINAL = 'Final block #71, 36f875b86ec5d30a8b6a8d818ff49851e903290d1351069187de527b1cb7c5af'

  it('matches in every step', async () => {
    expect(await replayVision(text)).toBe(
      `380 steps replayed, and all of them match the recording. ${FINAL}. Wake-up times were not compared, because an earlier release set other timers.`
    )
  })

  it.each([
    ['PowerShell has redirected it', Buffer.from(`\uFEFF${text.replaceAll('\n', '\r\n')}`, 'utf16le'), /^380 steps/],
    ['it has no last line feed', text.trimEnd(), /^380 steps/],
    ['it ends within a line', text.slice(0, -10), /^379 steps .* The last line is cut short and was skipped\.$/]
  ])('replays if %s', async (_, contents, summary) => {
    expect(await replayVision(contents)).toMatch(summary)
  })

  it('names the step in which the recorded effects were altered, and their kinds', async () => {
    const steps = parseLines(text)
    const changed = steps.findIndex(step => step.effects?.length > 2)
    steps[changed].effects.fill('0'.repeat(16))
    expect(await replayVision(jsonLines(steps))).toContain(
      `${FINAL}, as in the recording. Effects differ in 1 of the steps, first in step ${changed} (log events, gossip).`
    )
  })

  it.each([
    ['empty', '', 'The file is empty.'],
    ['compressed', gzipSync(text), 'Unpack it with gunzip first.'],
    ['a simulator run', RELEASE_9675733.text('sim/run.jsonl.gz'), 'Replay it with "quorumble sim --replay".'],
    ['other JSON', '{"name":"Ada"}', 'Line 1 is not a step of a recording.']
  ])('is refused with the cause if the file is %s', async (_, contents, message) => {
    await expect(replayVision(contents)).rejects.toThrow(message)
  })
})

it('a server recording from release de6050d3 reaches the recorded final block', async () => {
  const data = join(RELEASE_DE6050D3.unpack('server/vision.tar.gz'), 'data')
  expect(await replay(data, RELEASE_DE6050D3.text('recording/vision-life.jsonl.gz'))).toContain(
    'Final block #13, 01371a220d288f0b30cfb61cd2b007d98634000f61292a2f3c78a1523186f2b0'
  )
})

describe('a server recording with a decision that this release would not take', () => {
  it.each([
    {
      decision: 'a crash-safe recovery',
      samples: RELEASE_6670D1E3,
      recording: 'crash-safe',
      folder: 'crash-safe',
      final: '#35, 2afad459724c8e5f1dc2648c7a1b8724af72acd14ef98740c2e95537efb20640',
      checkpoints: 1
    },
    {
      decision: 'a handover at Ctrl-C',
      samples: RELEASE_E5E29C06,
      recording: 'handed-over',
      folder: 'handed-over',
      final: '#10, a9c442b0657a8673c265697c071336456e3c59263aa475bcba6464f1985a62ed',
      checkpoints: 1
    },
    {
      decision: 'a split with a handover and a return',
      samples: RELEASE_E5E29C06,
      recording: 'split-and-return',
      folder: 'handed-over',
      final: '#39, b8573632d915274e151a465316b2c1677e746b7db54f10c5ddf6dc43630790e9',
      checkpoints: 5
    }
  ])(
    'follows $decision to the final block, and says so',
    async ({ samples, recording, folder, final, checkpoints }) => {
      const data = join(samples.unpack(`server/${folder}.tar.gz`), 'data')
      const summary = await replay(data, samples.text(`recording/${recording}.jsonl.gz`))
      expect(summary).toContain(`Final block ${final}`)
      expect(summary).toContain('followed from the recording, not reproduced')
      expect(summary).toContain(`checkpoints: ${checkpoints})`)
    }
  )

  it('fails if the recording claims to be of this release', async () => {
    const data = join(RELEASE_E5E29C06.unpack('server/handed-over.tar.gz'), 'data')
    const steps = parseLines(RELEASE_E5E29C06.text('recording/handed-over.jsonl.gz'))
    steps[0].recoveryRevision = RECOVERY_REVISION
    await expect(replay(data, jsonLines(steps))).rejects.toThrow(/Step \d+ of 182 differs from the recording/)
  })

  it('fails if the recording does not show the checkpoint', async () => {
    const data = join(RELEASE_6670D1E3.unpack('server/crash-safe.tar.gz'), 'data')
    const steps = parseLines(RELEASE_6670D1E3.text('recording/crash-safe.jsonl.gz'))
    for (const step of steps) if (step.input?.row?.kind === 'rest') step.effects = []
    await expect(replay(data, jsonLines(steps))).rejects.toThrow('The replay ends at final block #18')
  })
})

// A log holds faults, not messages, so the chain is the same only until changed timers alter a block.
it.each([
  ['9e61ab7', gunzipSync(firstRelease('run.jsonl.gz')).toString(), 3, '#17 b5a8d2f246718eba'],
  ['9675733', RELEASE_9675733.text('sim/run.jsonl.gz'), 7, '#30 368482518973f902'],
  ['de6050d3', RELEASE_DE6050D3.text('sim/run.jsonl.gz'), 7, '#74 977dbdf5e8fc5b53'],
  ['3deaa5f0', RELEASE_3DEAA5F0.text('sim/wifi.jsonl.gz'), 9, '#83 89dad1c270401780'],
  ['6670d1e3', RELEASE_6670D1E3.text('sim/backed-lender.jsonl.gz'), 10, '#59 205d7a904383a537']
])(
  'a simulator log from release %s replays under its own rules, and the report says how far it agrees',
  (_, text, rules, lastBlock) => {
    const log = new LogComparison(text.split('\n').values())
    const { scenario, plan } = log.run
    const platform = { fastVerify: createNodeFastVerifier(), fastSign: nodeFastSign, trustOwn: true, vrf: MODEL_VRF }
    new Simulation(scenario, platform, { log: event => log.compare(event) }, plan).run()
    expect(scenario.rules).toBe(rules)
    const { isAccepted, lines } = log.finish()
    const report = lines.join('\n')
    expect(isAccepted, report).toBe(true)
    // Where the logs part depends on the current timers, so it is not pinned.
    const differs = `agree up to block #\\d+\\n  last final block in the file: ${lastBlock}|the same; last final block: ${lastBlock}`
    expect(report).toMatch(new RegExp(`^the log is the same|(${differs})[^]*an earlier release wrote this log`))
  }
)

const links = linesOf('links/lab-links.tsv')
  .slice(1)
  .map(line => line.split('\t'))

it.each(links)(
  'the simulation link %s from an earlier release still produces a run with the same fingerprint (event log hash)',
  async (link, digest) => {
    const lines = await describeLinkedRun(link, { fastVerify: createNodeFastVerifier() }, openSandbox)
    expect(lines.at(-1)).toBe(`four words: ${digest}`)
  }
)
