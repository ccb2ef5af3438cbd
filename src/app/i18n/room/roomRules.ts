/** Text for a room's rules and the actions of its authority. */
import type { RoomRules } from '#shared/views/room'
import { duration, interval } from '../format.ts'
import { plural } from '../en.ts'
import { isolate } from '#core/text/direction'

/** Formats a time as its UTC day, such as `Thursday 24 December`. */
const utcDay = (ms: number): string =>
  new Date(ms).toLocaleDateString('en-GB', { weekday: 'long', day: 'numeric', month: 'long', timeZone: 'UTC' })

const BELOW_A_THIRD =
  'Final blocks survive all crashes and partitions. They also survive Byzantine validators that hold less than a third of the voting weight.'

export const roomText = {
  card: {
    heading: (isTestnet: boolean) => (isTestnet ? 'Testnet rules' : 'Room rules'),
    family: 'Choice of proposers',
    pace: 'Block interval',
    paceValue: (ms: number) => `a block every ${interval(ms)}`,
    membership: 'Membership',
    memberships: {
      open: [
        'open',
        'Each registered agent has one vote. One person can register many agents (a Sybil attack), so use this only among people you trust.'
      ],
      invited: [
        'by invitation',
        'Each agent invited by the room’s authority has one vote. An attacker would need a third of the invited keys, or the authority’s key.'
      ],
      stake: [
        'by deposit',
        'Votes are weighted by deposit, once the deposit is 16 blocks old. An attacker would need a third of all deposits, and would lose them if caught.'
      ],
      space: [
        'by disk space',
        'Votes are weighted by the disk space that each agent has proved in roughly the last hundred blocks. An attacker would need more than a quarter of the room’s space. (Up to version 5 of the rules, agents can claim space without proving it.)'
      ]
    } satisfies Record<RoomRules['membership'], [string, string]>,
    anchoredAttacker: 'In this anchored room, such an attacker can only delay or censor.',
    committee: 'Committee',
    seats: (seats: number, members: number) => `${seats} seats for ${members} members`,
    rotation: (ms: number) =>
      `Only the committee proposes and votes, and one seat changes hands every ${interval(ms)}. The limits on attackers apply to each committee.`,
    authority: 'Authority',
    noAuthority: 'none',
    may: 'The authority can change the block interval (5 seconds is easier to follow in class) and how proposers are chosen. It can also replace missing validators when there is no quorum.',
    mayInvite:
      'The authority can invite members, change how proposers are chosen, and replace missing validators when there is no quorum.',
    fixed: (authority: string | null) =>
      authority === null
        ? 'These rules cannot be changed from this page, because the network has no authority (administrator).'
        : `You cannot change these rules. ${isolate(authority)} can, as the room’s authority (administrator).`,
    toTestnet: 'Try other rules in a new testnet',
    recovery: 'Recovery',
    /**
     * For each recovery mode: its name, what it does, and the faults that it tolerates. The
     * tolerances must agree with the table of guarantees in docs/internals/protocol.md.
     */
    recoveries: {
      none: ['none', 'Without a quorum the room pauses until enough validators return.', BELOW_A_THIRD],
      proven: [
        'proven',
        'The authority replaces missing validators only if about two thirds of all validators are present or have said goodbye. Otherwise the room pauses until enough return.',
        BELOW_A_THIRD
      ],
      anchored: [
        'anchored',
        'The server is this room’s anchor: a final block needs a quorum and the server’s vote. It can replace any number of missing validators. While it is away, finality waits for it.',
        'Nobody but the server’s operator can undo a final block, however many keys they hold.'
      ]
    } satisfies Record<RoomRules['recovery'], [string, string, string]>,
    handedOver: [
      'anchored, but handed over',
      'The server has given up its seat. Until it takes it back, a quorum of the others is enough, and the room pauses unless about two thirds are present or have said goodbye.',
      BELOW_A_THIRD
    ] satisfies [string, string, string],
    leak: (heights: number, intervalMs: number): [string, string, string] => [
      `inactivity leak after ${heights} non-final blocks, about ${duration(heights * intervalMs)}`,
      'If no block becomes final for that long, the online validators continue without the others. More than half of all validators must be online. Validators that announced that they were leaving are not counted. (In protocol version 3, a third is enough.)',
      'No guarantee once a partition outlasts the leak’s waiting time. If any member, even an honest one, has been on both sides, each side can finalise its own chain.'
    ],
    tolerance: 'Tolerance',
    byzantine: 'A Byzantine validator is one that breaks the rules.',
    forced: 'Forced restart',
    forcedTolerance: 'No guarantee: a forced restart discards any final blocks that the authority does not have.',
    trusted: 'You have to trust the room’s authority, because it can force a restart.',
    /** @param name the new family, or null if it stays the same */
    scheduled: (name: string | null, height: number, blocks: number) =>
      `${name === null ? 'The pace or settings change' : `The room switches to ${name}`} at block #${height}, ${blocks > 0 ? `in ${plural(blocks, 'block')}` : 'now'}.`,
    change: 'Change the family…',
    admit: 'Invite a member…'
  },
  family: {
    title: 'Change the family',
    intro:
      'A family is a set of rules for choosing who proposes each block. Changing it does not affect blocks, balances or members. The change takes effect a few blocks later, so that all nodes agree on it first.',
    pace: 'Seconds between blocks',
    parameters: 'Parameters of this family',
    parametersNote: 'Leave a field empty to keep the value shown. Each parameter is explained in the family’s README.',
    badPace: 'Enter a block interval from 0.1 to 86400 seconds, with at most three decimal places.',
    slower: {
      prompt: {
        daily: (at: number, inMs: number) =>
          `After the change, the next block is due at 00:00 UTC on ${utcDay(at)}, in about ${duration(inMs)}. From then on there is one block a day.`,
        any: (paceMs: number) => `After the change, the next block is due within about ${interval(paceMs)}.`,
        back: (paceMs: number) => `Changing back will take one block, which can be up to ${interval(paceMs)} away.`
      },
      late: {
        daily: (at: number, inMs: number) =>
          `After the change, the next block is due at 00:00 UTC on ${utcDay(at)}, in about ${duration(inMs)}. That is the first midnight at least a full day after the previous block.`,
        any: (paceMs: number) =>
          `After the change, the wait for the next block is between ${interval(paceMs)} and twice that long.`,
        back: (paceMs: number, blocks: number) =>
          `Changing back will take up to ${plural(blocks, 'block')} of ${interval(paceMs)} each.`
      }
    },
    same: 'The room already uses these rules. Choose different ones.',
    busy: (height: number) =>
      `A change is already scheduled for block #${height}. You can request another change after that.`,
    noQuorum: 'No blocks are becoming final, so the change will wait until the room resumes.',
    do: 'Change it',
    from: (height: number, blocks: number) =>
      blocks > 0
        ? `Takes effect at block #${height}, in ${plural(blocks, 'block')}.`
        : `In effect since block #${height}.`
  },
  admit: {
    title: 'Invite a member',
    intro:
      'Enter the public key from the guest’s Node screen. Once the guest’s node is online, it can propose blocks, and it starts voting a few blocks later.',
    guest: 'Guest',
    choose: 'Choose an agent',
    other: 'Another public key',
    peer: (key: string, link: string) => `Key ${key}, connected (${link})`,
    key: 'Public key',
    name: 'Name',
    badKey: 'A public key has 64 hex digits. Copy it from the guest’s Node screen.',
    known: 'This key already belongs to a member.',
    do: 'Invite',
    done: (name: string) => `${isolate(name)} is invited and becomes a member as soon as their node is online.`,
    another: 'Invite another'
  }
}
