/** Tells the class what this student has sent in the application on show, while the room is split. */
import type { ClassBoard, StudentMessage } from '#shared/classroom/classroom'
import { leadingItems, MAX_REPORTED_ACTIONS, MAX_REPORTED_ACTIONS_LENGTH } from '#shared/classroom/halfActions'
import type { ReportedAction } from '#shared/classroom/halfActions'
import { MAX_POST_BYTES } from '#core/limits'
import type { ActionOutbox } from '#library/app/actionSender'
import { LaunchChannels } from '#library/host/launchChannels'
import type { OutboxEntry } from '#library/outbox/outboxStore'

/** The most characters of a message with actions and blocks. The class refuses one above 16,384, and the sender adds a few. */
const MAX_COMBINED_LENGTH = 16_000
/** The host's node is cut off before the phones apply the split, so it can miss up to this many blocks that both halves share. */
const UNSEEN_SHARED_BLOCKS = 4

function reportOf({ action, signed, outcome }: OutboxEntry): ReportedAction[] {
  // The node refuses a longer action, but the outbox holds it for a moment.
  if (action === null || action.text.length > MAX_POST_BYTES) return []
  const final = outcome?.status === 'final' ? { height: outcome.height, position: outcome.index } : undefined
  return [{ ...action, nonce: signed?.nonce, final }]
}

export class ActionReporter {
  private readonly outbox: Pick<ActionOutbox, 'open' | 'subscribe'>
  /** The latest final actions. In a half with a quorum they leave the outbox, although the host has not seen them. */
  #finals: OutboxEntry[] = []
  #isActionsTurn = false

  constructor(outbox: Pick<ActionOutbox, 'open' | 'subscribe'>) {
    this.outbox = outbox
    outbox.subscribe(changed => {
      const finals = changed.filter(({ action, outcome }) => action !== null && outcome?.status === 'final')
      this.#finals = [...this.#finals, ...finals].slice(-MAX_REPORTED_ACTIONS)
    })
  }

  /** Adds the actions to a message of the student with this key, if the student is in one half of a split room. */
  addTo(message: StudentMessage, { app, experiment, pupils }: ClassBoard, publicKey: string): StudentMessage {
    const part = pupils.find(student => student.publicKey === publicKey)?.part
    const sharedHeight = experiment?.halves?.[0].sharedHeight
    if (app === undefined || sharedHeight === undefined || (part !== 'left' && part !== 'right')) return message

    const sinceSplit = new LaunchChannels(app.launch)
      .ownEntries([...this.#finals, ...this.outbox.open])
      .flatMap(reportOf)
      .filter(({ final }) => final === undefined || final.height > sharedHeight - UNSEEN_SHARED_BLOCKS)
    const actions = leadingItems(sinceSplit, MAX_REPORTED_ACTIONS, MAX_REPORTED_ACTIONS_LENGTH)
    const combined = { ...message, appActions: { launch: app.launch, actions } }
    if (JSON.stringify(combined).length <= MAX_COMBINED_LENGTH) return combined
    // A large certificate leaves no space for the actions, so the two take turns.
    this.#isActionsTurn = !this.#isActionsTurn
    return this.#isActionsTurn ? { ...combined, report: undefined } : message
  }
}
