/** The sentences of the scenes of part 1. */
import { seconds } from '../../../ui/format'
import { plural } from '../../en'

export const agreementScenes = {
  'double-spending': {
    control: { label: 'Otter’s connection', options: { usual: 'Usual', slow: 'Slow' } },
    bob: 'Bob',
    carol: 'Carol',
    owns: 'owns it',
    ownedByAlice: 'Alice owns it',
    opening:
      'Alice pays one coin twice, to Bob through Otter and to Carol through Wren, and both payments race to Moth and the rest.',
    race: (arrivals: readonly (readonly [payee: string, nodes: string])[]) =>
      `The payment ${arrivals
        .flatMap(([payee, nodes]) => (nodes === '' ? [] : `to ${payee} reaches ${nodes} first`))
        .join(', but the one ')}.`,
    spentTwice: (bob: number, carol: number) =>
      `If the first to arrive counted, Bob would own the coin on ${plural(bob, 'node')} and Carol on ${carol}: Alice would have spent it twice.`,
    vote: (votes: number, payee: string) =>
      `So instead a shared lottery ranks the blocks, and ${votes} nodes vote for the best one that arrives in time, which pays ${payee}.`,
    agreed: (nodes: number, payee: string) =>
      `That block becomes final, which means permanent, and all ${nodes} ledgers say that ${payee} owns the coin.`,
    missed: 'Fern is switched off, so neither payment reaches it.',
    agreedWithout: (nodes: number, payee: string) => `The other ${nodes} nodes agree on the block that pays ${payee}.`,
    caughtUp: (at: number, payee: string) =>
      `Fern restarts and downloads the agreed blocks, so at ${seconds(at, 1)} its ledger also says ${payee}.`
  }
}
