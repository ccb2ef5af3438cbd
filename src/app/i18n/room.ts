/** Text for a room's rules and the actions of its authority. */
import type { RoomRules } from '../../bridge/views'
import { duration, interval } from '../logic/format'
import { plural } from './en'

/** Formats a time as its UTC day, such as `Thursday 24 December`. */
const utcDay = (ms: number): string => new Date(ms).toLocaleDateString('en-GB', { weekday: 'long', day: 'numeric', month: 'long', timeZone: 'UTC' })

const BELOW_A_THIRD = 'Final blocks survive all crashes and partitions, and Byzantine weight below a third.'

export const roomText = {
  card: {
    heading: 'This room',
    name: 'Name',
    family: 'Family',
    pace: 'Pace',
    paceValue: (ms: number) => `a block every ${interval(ms)}`,
    membership: 'Membership',
    memberships: {
      open: ['open', 'Whoever registers counts one. An attacker would only have to register often, which one person can: for people who trust each other.'],
      invited: [
        'by invitation',
        'Whoever is on the authority’s list counts one. An attacker would have to own a third of the invited keys, or the authority’s own.'
      ],
      stake: [
        'by deposit',
        'A vote weighs as much as its deposit, once that is 16 blocks old. An attacker would have to own a third of the deposits, and loses them when caught.'
      ],
      space: [
        'by disk space',
        'A vote weighs what its owner’s plots have shown in the last hundred blocks or so. An attacker would have to keep more than a quarter of the room’s space. (In rooms up to version 5 it is what was registered, which nobody checks.)'
      ]
    } satisfies Record<RoomRules['membership'], [string, string]>,
    authority: 'Authority',
    nobody: 'nobody',
    may: 'May change the family and its pace (blocks every 5 seconds are easier to explain), and replace missing validators when there is no quorum.',
    mayInvite: 'May invite members, change the family, and replace missing validators when there is no quorum.',
    nobodyMay: 'The rules stay as they are, unless a quorum of the voters changes them.',
    recovery: 'Recovery',
    /**
     * For each mode: its name, what it does, and its tolerance in the words of README and PROTOCOL.
     */
    recoveries: {
      none: ['none', 'Without a quorum the room pauses until enough validators return.', BELOW_A_THIRD],
      proven: [
        'proven',
        'The authority replaces missing validators once so many have promised to stop voting that the rest cannot form a quorum, even with Byzantine help. Otherwise the room pauses.',
        BELOW_A_THIRD
      ],
      'crash-safe': [
        'crash-safe',
        'The authority replaces missing validators once a third of the weight has promised to stop voting. Otherwise the room pauses.',
        'Final blocks survive all crashes and partitions. During a recovery, one Byzantine validator can be enough to fork the chain.'
      ]
    } satisfies Record<RoomRules['recovery'], [string, string, string]>,
    leak: (heights: number, intervalMs: number) => [
      `leak after ${heights} heights, about ${duration(heights * intervalMs)}`,
      'The validators that are present then vote alone, if they are more than half of those that have not said goodbye (in rooms of version 3: at least a third).',
      'No guarantee once a partition outlasts the leak and any member, even an honest one, has been on both sides.'
    ],
    tolerance: 'Tolerance',
    byzantine: 'A Byzantine validator is one that breaks the rules.',
    forced: 'Forced restart',
    forcedTolerance: 'No guarantee: blocks finalised elsewhere are lost.',
    trusted: 'The authority is trusted, since it can force a restart.',
    scheduled: (name: string, height: number, blocks: number) =>
      `Decided: ${name} from #${height} on, ${blocks > 0 ? `in ${plural(blocks, 'block')}` : 'now'}.`,
    change: 'Change the family…',
    admit: 'Invite a member…'
  },
  family: {
    title: 'Change the family',
    intro:
      'Blocks, balances and members stay. The change begins with an epoch some blocks ahead, so that everybody agrees on it before anybody votes by it. Until then all goes on as it is.',
    pace: 'Seconds between blocks',
    parameters: 'Parameters of this family',
    parametersNote: 'What is left empty stays as shown. The family’s page on Learn and its README say what each one does.',
    badPace: 'The pace is a number of seconds from 0.1 to 86400, with at most three decimals.',
    slower: {
      prompt: {
        daily: (at: number, inMs: number) =>
          `After the change the next block comes at 00:00 UTC on ${utcDay(at)}, in about ${duration(inMs)}, and from then on one every day.`,
        any: (paceMs: number) => `After the change the next block comes within about ${interval(paceMs)}.`,
        back: (paceMs: number) => `Changing back will wait for one block, up to ${interval(paceMs)}.`
      },
      late: {
        daily: (at: number, inMs: number) =>
          `After the change the next block comes at 00:00 UTC on ${utcDay(at)}, in about ${duration(inMs)}: at the first midnight that is a whole day after the last block before the change.`,
        any: (paceMs: number) => `After the change the next block comes one to two times ${interval(paceMs)} after the last one before it.`,
        back: (paceMs: number, blocks: number) => `Changing back will take up to ${plural(blocks, 'block')}, ${interval(paceMs)} each.`
      }
    },
    same: 'These are the rules that are in force. Choose others.',
    busy: (name: string, height: number) => `A change to ${name} from #${height} on is decided already. The next one can be asked for after it.`,
    noQuorum: 'Too few voters are here: the change waits until enough voters are back.',
    do: 'Change it',
    steps: { sent: 'Sent to the network', block: 'In a block', force: 'In force' },
    waiting: (blocks: number) => (blocks === 0 ? 'It waits for the next block.' : `It has been waiting for ${plural(blocks, 'block')}.`),
    late: 'It is in no block, and by now it would come too late for its epoch. Ask for it again.',
    from: (height: number, blocks: number) => (blocks > 0 ? `From #${height} on, in ${plural(blocks, 'block')}.` : `Since #${height}.`),
    again: 'Ask again'
  },
  admit: {
    title: 'Invite a member',
    intro:
      'Whoever holds this key may become a member: once its node is here it may make blocks and, some epochs later, vote. Their Node screen shows the key.',
    guest: 'Guest',
    peer: (key: string, link: string) => `Key ${key}, connected (${link})`,
    key: 'Public key',
    name: 'Name',
    badKey: 'A public key has 64 hex digits. Copy it from the guest’s Node screen.',
    known: 'This key belongs to a member already.',
    badName: 'Give the guest a name of 1 to 32 characters.',
    do: 'Invite',
    sent: (name: string) => `The invitation of ${name} is on its way into a block.`,
    done: (name: string) => `${name} is on the list, and a member as soon as its node is here.`,
    another: 'Invite another'
  }
}
