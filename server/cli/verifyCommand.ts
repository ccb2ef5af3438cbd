/** `quorumble verify`, which checks a proof file without a node or a network. */
import type { CheckedProof } from '#shared/api'
import { printableJson } from '#shared/text/printableJson'
import { cleanPastedHex } from '#core/encoding/pastedText'
import { printable } from '#core/text/printable'
import { expandHome } from '#platform/server/homePath'
import { ProofChecker } from '#tab/proofChecker'
import { formatFlags, HELP_FLAG, readFlags } from './options/flags.ts'
import type { FlagTable } from './options/flags.ts'
import { StartError } from '../startError.ts'
import { readTextFile } from './options/textFile.ts'

const VERIFY_FLAGS = {
  network: { value: '<id>', help: 'fail unless the proof leads back to the genesis of this network' },
  json: { help: 'print the verdict as one line of JSON' },
  help: HELP_FLAG
} as const satisfies FlagTable

const VERIFY_HELP = `Checks a proof file, and says what it proves and who could have forged it.
It contacts no server, and exits with 1 if the proof is invalid.

  quorumble verify <file> [options]

${formatFlags(VERIFY_FLAGS)}
`

/** The checker accepts eight million characters, and Windows may have saved each as two bytes. */
const PROOF_SIZE_LIMIT = { mebibytes: 16, of: 'a proof file' }

/** @returns why the proof is not accepted, or null if it is */
function objectionTo({ failed, steps, network, checkpoint }: CheckedProof, expected: string | null): string | null {
  if (failed !== null) return `Step ${failed + 1} of ${steps.length} fails: ${steps[failed]!.detail}.`
  if (expected === null) return null
  if (network !== expected) return `It belongs to another network, ${network}.`
  return checkpoint && 'It starts from a checkpoint, so it does not prove its network. Ask a full node for the proof.'
}

function statementLines({ statement, proved, network, checkpoint, steps }: CheckedProof, isExpected: boolean) {
  const { sentence, parties, needsFields, trust } = statement!
  return [
    `Valid. ${sentence}`,
    ...(proved?.message ? [`  ${proved.message.text}`] : []),
    ...(needsFields ? [`  ${JSON.stringify(proved?.value)}`] : []),
    ...parties.map(({ publicKey, name }) => `  ${publicKey}  ${name ?? '(the file proves no name)'}`),
    ...(parties.some(({ name }) => name !== null) ? ['Anyone can choose any name, so compare the keys.'] : []),
    trust.finality,
    ...(steps.some(({ kind }) => kind === 'anchor') ? ['It relies on validators that the authority appointed.'] : []),
    trust.forgers,
    trust.limits,
    checkpoint
      ? `It assumes, and does not prove, that block #${checkpoint.height} with the hash ${checkpoint.hash} is final.`
      : `Network: ${network}`,
    ...(isExpected || checkpoint ? [] : ['Anyone can found a network, so compare this ID with one that you trust.'])
  ]
}

/** The verdict for `--json`. A proof that is not accepted proves nothing, so its claims are left out. */
function verdictOf({ network, checkpoint, proved, statement, backing }: CheckedProof, objection: string | null) {
  if (objection !== null) return { ok: false, message: objection }
  return { ok: true, network, checkpoint, proved, statement, backing }
}

/** @throws StartError if the arguments are invalid or the file is not a proof file */
export async function verifyProofFile(args: readonly string[]): Promise<{ output: string; exitCode: number }> {
  const syntax = { helpCommand: 'quorumble verify --help', allowPositionals: true }
  const { flags, positionals } = readFlags(VERIFY_FLAGS, args, process.env, syntax)
  if (flags.help) return { output: VERIFY_HELP, exitCode: 0 }
  const [file, ...more] = positionals
  if (!file || more.length > 0) throw new StartError('Give exactly one proof file: quorumble verify <file>.')
  const expected = flags.network === undefined ? null : cleanPastedHex(flags.network)
  if (expected !== null && !/^[0-9a-f]{64}$/.test(expected))
    throw new StartError('--network needs the whole network ID, which has 64 hexadecimal digits.')
  const text = await readTextFile(expandHome(file), PROOF_SIZE_LIMIT)
  const checked = await new ProofChecker(Promise.resolve(null)).check(text)
  if (!checked.ok) throw new StartError(printable(`${file}: ${checked.message}`))
  const objection = objectionTo(checked.value, expected)
  const exitCode = objection === null ? 0 : 1
  if (flags.json) return { output: printableJson(verdictOf(checked.value, objection)), exitCode }
  const lines = objection === null ? statementLines(checked.value, expected !== null) : [`Invalid. ${objection}`]
  // Terminals do not honour the marks that isolate a right-to-left name, and would show their escapes.
  const output = lines.map(line => printable(line.replaceAll(/[\u2068\u2069]/g, ''))).join('\n')
  return { output, exitCode }
}
