import { spawn } from 'node:child_process'
import { mkdir, mkdtemp, readFile, rename, rm, symlink, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { houseAgentsOf } from '#shared/match/houseAgents'
import { readShipped } from './shippedAgents.ts'
import { runTry } from './tryCommand.ts'
import { readTryOptions } from './tryOptions.ts'

async function folderWith(files: Record<string, string>): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), 'quorumble-try-'))
  onTestFinished(() => rm(folder, { recursive: true, force: true }))
  for (const [name, text] of Object.entries(files)) {
    await mkdir(dirname(join(folder, name)), { recursive: true })
    await writeFile(join(folder, name), text)
  }
  return folder
}

async function run(...args: string[]) {
  const [log, error] = (['log', 'error'] as const).map(name => vi.spyOn(console, name).mockImplementation(() => {}))
  try {
    const isOk = await runTry(readTryOptions(args)!)
    return { isOk, out: log.mock.calls.join('\n'), err: error.mock.calls.join('\n') }
  } finally {
    vi.restoreAllMocks()
  }
}

const SHORT = ['--seeds', '1', '--blocks', '24']
const at = (x: number, y: number) => `export const decide = () => ({ social: { meme: { square: [${x}, ${y}] } } })`

describe('the options of quorumble try', () => {
  it('are read', () => {
    expect(readTryOptions(['a.js', '--seeds', '3', '--seed-start', '9', '--blocks', '20', '--csv'])).toMatchObject({
      paths: ['a.js'],
      settings: { seeds: 3, firstSeed: 9, blocks: 20 },
      format: 'csv'
    })
    expect(readTryOptions(['--help'])).toBeNull()
  })

  it.each([
    ['--seeds 0', '--seeds is "0". Give a whole number from 1 to 1000.'],
    ['--blocks 1e3', '--blocks is "1e3"'],
    ['--seed-start 1.5', '--seed-start is "1.5"'],
    ['--turn 4 --blocks 24', '--turn is "4". Give a whole number from 1 to 3.'],
    ['--json --csv', 'either --json or --csv'],
    ['--family vision', 'Give chaos, or leave it out'],
    ['--family chaos --log', 'either --family or --log'],
    ['--watch', '--watch needs a file'],
    ['--log', 'Say whose log to show'],
    ['--save no-such-folder/match.json', 'no-such-folder/match.json'],
    ['one.json two.json', 'Name one saved match at most'],
    ['--level 3', '--level is "3". Give 1 or 2.'],
    ['--family chaos --level 2', 'either --family or --level'],
    ['--field 101', '--field is "101". Give a whole number from 1 to 100.'],
    ['--field 2', 'there are 4 agents already'],
    ['--field 9 --no-house', 'either --field or --no-house'],
    ['match.json --field 9', 'brings its own field'],
    ['--compare old.js', '--compare needs one agent'],
    ['--save my.js', 'ends in .json'],
    ['no-such-agent.js', 'no-such-agent.js cannot be read (ENOENT)']
  ])('reject %s', async (args, message) => {
    await expect(run(...args.split(' '))).rejects.toThrow(message)
  })
})

describe('quorumble try', () => {
  it('writes a starter, which meets the house agents and shows its log and view', async () => {
    const path = join(await folderWith({}), 'my.js')
    await run('--new', path)
    await expect(run('--new', path)).rejects.toThrow('exists already')
    const { isOk, out } = await run(path, ...SHORT, '--turn', '2')
    expect(isOk).toBe(true)
    expect(out).toMatch(/^match\.listeners\[0\] = \{"love":\{"square":\[\d+,\d+\],"distance":\d+\}/m)
    expect(out).toMatch(
      /^turn 2: going to \[[\d.]+, [\d.]+\]\ndecision = \{"social".*\nIt used <?\d\.\d % of the turn’s fuel/m
    )
    expect(out).toMatch(/^\w+ won with \d\.\d\d\. \w+ beat \w+ on /m)
    expect(out).toMatch(/^Of 24 listeners, \d+ then loved its meme/m)
    expect(out).toMatch(/\d\.\d\d +forecaster \(house\)$/m)
    expect(out).toMatch(/^my scores \d\.\d\d\. /m)
  })

  it('names every hand-in of a folder, and keeps the row of a script that fails', async () => {
    const folder = await folderWith({
      'in/amara/agent.js': at(8, 8),
      'in/bruno/agent.js':
        'function decide({ match }) {\r\n  if (match.turn > 1) throw new Error("\\u001b[2J")\r\n  return {}\r\n}',
      'in/chloe/src/agent.js': at(20, 20),
      'in/dmitri/agent.ts': at(1, 1),
      'in/elif.cjs': at(9, 20),
      'in/farid.zip': 'not an archive',
      'elsewhere/agent.js': 'function decide() { return { produce: true } }'
    })
    await symlink(join(folder, 'elsewhere'), join(folder, 'in', 'greta'), 'junction')
    const { isOk, out } = await run(join(folder, 'in'), ...SHORT)
    expect(isOk).toBe(false)
    for (const name of ['amara', 'bruno', 'chloe', 'elif', 'greta'])
      expect(out).toMatch(new RegExp(`\\d\\.\\d\\d +${name}\\n`))
    expect(out).toMatch(
      /bruno failed\. It lost 2 turns, beginning with turn 2 of seed \d+\. .*agent\.js, line 2: Error: \\x1b\[2J/
    )
    expect(out).toMatch(/dmitri is not ranked\. .*TypeScript/)
    expect(out).toMatch(/farid is not ranked\./)
    expect(out).toMatch(/greta never placed a meme/)
    expect(out).not.toContain('(house)')
  })

  it('draws a folder’s seeds whatever its entries are, and records them', { tags: 'slow' }, async () => {
    const folder = await folderWith({ 'in/a.js': at(1, 1), 'in/b.js': at(9, 9) })
    const [handIns, saved] = [join(folder, 'in'), join(folder, 'match.json')]
    const first = await run(handIns, '--json', '--save', saved, ...SHORT)
    const { firstSeed, ranking } = JSON.parse(first.out)
    expect(first.err).toContain(`To repeat them, give --seed-start ${firstSeed}.`)
    expect(ranking[0]).toMatchObject({ firstSeed })
    expect(JSON.parse(await readFile(saved, 'utf8')).settings).toMatchObject({ firstSeed })
    expect(JSON.parse((await run(handIns, '--json', ...SHORT)).out).firstSeed).not.toBe(firstSeed)
    const repeated = await run(handIns, '--json', '--seed-start', String(firstSeed), ...SHORT)
    expect(JSON.parse(repeated.out).ranking).toEqual(ranking)

    const named = await run(join(handIns, '*.js'), '--json', '--no-house', ...SHORT)
    expect(JSON.parse(named.out).firstSeed).toBe(1)
    expect(named.err).toContain('These are the practice seeds')
  })

  it('plays the starter on level 2, which a saved match keeps', async () => {
    const folder = await folderWith({ 'my.js': readShipped('starter.js') })
    const [script, saved] = [join(folder, 'my.js'), join(folder, 'match.json')]
    const { level, ranking, replay } = JSON.parse(
      (await run(script, '--level', '2', '--json', '--save', saved, ...SHORT)).out
    )
    const house = ranking.filter(({ kind }) => kind === 'house').map(({ name }) => name)
    expect([level, house.sort()]).toEqual([
      2,
      houseAgentsOf(2)
        .map(({ name }) => name)
        .sort()
    ])
    expect(ranking.find(({ name }) => name === 'my')).toMatchObject({ memes: 3, failedTurns: 0, level: 2 })
    expect(replay).toContain('--level 2')
    expect((await run(saved)).out).toMatch(/on level 2\.[^]*The scores equal those in the file/)
    await expect(run(saved, '--level', '1')).rejects.toThrow('is a match of level 2')
  })

  it('fills a practice field', async () => {
    const script = join(await folderWith({ 'my.js': at(9, 9) }), 'my.js')
    const { ranking, replay } = JSON.parse(
      (await run(script, '--field', '30', '--json', '--seeds', '1', '--blocks', '8')).out
    )
    expect(new Set(ranking.map(({ name }) => name)).size).toBe(30)
    expect(replay).toContain('--field 30')
  })

  it('shows each turn’s fuel, and warns of a script that is near the limit', { tags: 'slow' }, async () => {
    const busy = (steps: number) =>
      `function decide({ match }) { for (let i = 0; match.turn === 2 && i < ${steps}; i++); return {} }`
    const script = join(await folderWith({ 'my.js': busy(200_000) }), 'my.js')
    const { out, err } = await run(script, '--json', '--log', '--no-house', ...SHORT)
    const { peakFuel } = JSON.parse(out).ranking[0]
    const percent = `${(peakFuel / 10).toFixed(1)} %`
    expect(err).toMatch(new RegExp(`^turns 1–3: +<?0\\.\\d % +${percent} +<?0\\.\\d %$`, 'm'))
    expect(err).toContain(`\nmy used ${percent} of the fuel`)
    await writeFile(script, busy(Math.round((200_000 * 850) / peakFuel)))
    expect((await run(script, '--no-house', ...SHORT)).out).toMatch(/^Warning: my used [789]\d\.\d % of the fuel/m)
  })

  it('compares two versions in the same seats', { tags: 'slow' }, async () => {
    const starter = readShipped('starter.js')
    const lazy = 'const decide = () => ({})'
    const folder = await folderWith({ 'my.js': starter, 'zz.js': `${starter}// Same`, 'lazy.js': lazy, 'bad.js': '(' })
    const compare = (now: string, before: string) =>
      run(join(folder, now), '--compare', join(folder, before), '--seeds', '10', '--blocks', '80')
    expect((await compare('my.js', 'zz.js')).out).toContain('my scores the same as its previous version in every seed.')
    expect((await compare('my.js', 'lazy.js')).out).toMatch(
      /my is better than .* from 0\.5\d to .* \(\+0\.\d\d ± 0\.\d\d\)/
    )
    await expect(compare('my.js', 'bad.js')).rejects.toThrow(/--compare names cannot play\..*bad\.js.*SyntaxError/)
  })

  it('plays against a saved match, as a guest or in a namesake’s place', async () => {
    const files = {
      'in/ada.js': at(0, 0),
      'in/bo.js': at(9, 9),
      'in/cy.js': '(',
      'ada.js': at(20, 20),
      'di.js': at(5, 5)
    }
    const folder = await folderWith(files)
    const saved = join(folder, 'match.json')
    await run(join(folder, 'in'), '--save', saved, ...SHORT)
    const recorded = JSON.parse(await readFile(saved, 'utf8'))
    const against = async (name: string) => {
      const { isOk, out, err } = await run(join(folder, name), saved, '--json', '--log')
      const { ranking, firstSeed, comparisons } = JSON.parse(out)
      expect([isOk, firstSeed]).toEqual([true, recorded.settings.firstSeed])
      return { err, comparisons, names: ranking.map(({ name }) => name).sort() }
    }
    expect(await against('di.js')).toMatchObject({ names: ['ada', 'bo', 'cy', 'di'], comparisons: [] })
    expect(await against('ada.js')).toMatchObject({
      names: ['ada', 'bo', 'cy'],
      comparisons: [{ name: 'ada', before: recorded.seeds[0].entries[0].score }],
      err: expect.stringContaining('ada took the place of the entry with that name')
    })
    await writeFile(saved, JSON.stringify({ ...recorded, isRedacted: true }))
    await expect(against('di.js')).rejects.toThrow('was saved without its entries’ code')
  })

  it('saves a match, plays it again from the file alone, and replaces no other file', async () => {
    const folder = await folderWith({ 'my.js': at(9, 9), 'package.json': '{}' })
    const [script, saved] = [join(folder, 'my.js'), join(folder, 'match.json')]
    await expect(run(script, '--save', join(folder, 'package.json'))).rejects.toThrow('is not a saved match')
    const first = await run(script, ...SHORT, '--json', '--save', saved)
    await rm(script)
    const again = await run(saved, '--json', '--save', saved)
    expect(again).toMatchObject({ isOk: true, err: expect.stringContaining('The scores equal those in the file.') })
    expect(JSON.parse(again.out).ranking).toEqual(JSON.parse(first.out).ranking)

    expect((await run(saved, '--seeds', '2')).out).toContain('These are not the file’s seeds')
    await writeFile(saved, (await readFile(saved, 'utf8')).replace('[9, 9]', '[22, 22]'))
    expect(await run(saved)).toMatchObject({ isOk: false, err: expect.stringContaining('gives other scores') })
  })

  it('stops a script whose endless work is inside a built-in', { tags: 'slow' }, async () => {
    const hangs = 'function decide() { let n = 3n ** 300000n; for (;;) n = BigInt(n.toString()) }'
    const folder = await folderWith({ 'hangs.js': hangs, 'a.js': at(5, 5), 'b.js': at(25, 25) })
    const { out } = await run(folder, '--seeds', '2', '--blocks', '24')
    expect(out).toMatch(/hangs failed\. It lost 6 turns, beginning with turn 1 .*ran out of fuel/)
    expect(out).toMatch(/3 +0\.\d\d +hangs\n/)
  })

  it(
    'ranks a script that says yes to everything below every house agent that places a meme',
    { tags: 'slow' },
    async () => {
      const yes = `function decide({ height, me, social }) {
      const answers = social.alliances.filter(a => a.state === 'offered-to-me').slice(0, 4).map(a => ({ alliance: a.id, accept: true }))
      const reactions = social.memes.filter(m => !m.mine).slice(0, 2).map(m => ({ meme: m.id, reaction: 'love' }))
      const offer = social.people[(height >> 3) % social.people.length].key
      return { produce: true, social: { answers, reactions, offer, meme: { text: 'Yes! ' + height } } }
    }`
      const { ranking } = JSON.parse((await run(join(await folderWith({ 'all.js': yes }), 'all.js'), '--json')).out)
      expect(ranking.map(({ name, clearLead }) => [name, clearLead])).toEqual([
        ...['forecaster', 'tracker', 'copier', 'wanderer'].map(name => [name, true]),
        ['all', false],
        ['yes', true],
        ['idle', null]
      ])
    }
  )

  it('plays again on each save, also one that replaces the file', { tags: 'slow' }, async () => {
    const folder = await folderWith({ 'my.js': at(0, 0) })
    const path = join(folder, 'my.js')
    const child = spawn(process.execPath, ['server/cli/command.ts', 'try', path, '--watch', ...SHORT])
    onTestFinished(() => void child.kill())
    let output = ''
    child.stdout.on('data', data => (output += data))
    const shows = (text: RegExp) => vi.waitFor(() => expect(output).toMatch(text), { timeout: 25_000 })
    await shows(/Watching for changes/)
    await writeFile(path, 'function decide( {')
    await shows(/my failed\. .*line 1: SyntaxError/)
    await writeFile(`${path}~`, at(16, 16))
    await rename(`${path}~`, path)
    await shows(/my went from \d\.\d\d to \d\.\d\d \(\+0\.(?!00)\d\d\), which chance could explain/)
  })

  it(
    'keeps the chaos family’s contest, which continues without a script that loops forever',
    { tags: 'slow' },
    async () => {
      const folder = await folderWith({
        'endless.js': 'function decide() {\r\n  for (;;) Math.abs(1)\r\n}',
        'plain.js': 'const decide = () => ({ produce: true })'
      })
      const { isOk, out } = await run(folder, '--family', 'chaos', '--seeds', '1', '--blocks', '5')
      expect(isOk).toBe(false)
      expect(out).toMatch(/\d +plain\n/)
      expect(out).toMatch(/endless is not ranked\. .*endless\.js, line 2: The script ran out of fuel/)
      expect(out).toMatch(/Replay: quorumble try .* --family chaos --seeds 1 --seed-start 1 --blocks 5$/)
    }
  )
})
