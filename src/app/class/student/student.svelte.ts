/** What the class means for this page's student. It lasts while the node runs, wherever the class panel is shown. */
import { onDestroy, tick, untrack } from 'svelte'
import { keepsSeat, VOLUNTEER_BLOCKS } from '#shared/classroom/hall'
import { needsVolunteer } from '#shared/classroom/readiness'
import { serverLinkText } from '#app/i18n/class/serverLink'
import { studentText } from '#app/i18n/class/student'
import { browserStorage } from '#app/session/browserStorage'
import type { Session } from '#app/session/session.svelte.js'
import type { App } from '#app/session/appContext'
import { allowAwakeVideoOnTap } from '#app/ui/awakeVideo'
import { hasWakeLock, keepScreenOn } from '#app/ui/wakeLock'
import { serverLink } from '../../room/connection/serverLink.svelte.ts'
import { classModeration } from '../../room/memes/classModeration.svelte.ts'
import { appView } from '../../session/appView.svelte.ts'
import { followShownApp } from '../apps/followShownApp.svelte.ts'
import { keepsPace } from '../boardText.ts'
import { keepClassNameWith } from '../joining/className.ts'
import { isNamedKey, rememberNamedKey } from '../joining/namedKeys.ts'
import { getNamedRoom, rememberNamedRoom } from '../../session/namedRoom.svelte.ts'
import { offeredCode } from '../../session/offeredCode.svelte.ts'
import { openClass } from '../../session/openClass.svelte.ts'
import { BlocksAtEnd } from './blocksAtEnd.ts'
import { ownVote } from './ownVote.ts'
import type { OwnVote } from './ownVote.ts'
import { StudentClient } from './studentClient.svelte.ts'
import { watchLostTurn } from './watchLostTurn.svelte.ts'

export class Student {
  readonly #session: Session
  readonly client: StudentClient
  readonly lostTurn: ReturnType<typeof watchLostTurn>
  /** Whether the page needs the screen, and has failed to keep it on. */
  mayLock = $state(false)
  isRenaming = $state(false)
  /** The final blocks that the node had proposed when the class ended, or null before that. */
  blocksAtEnd = $state<number | null>(null)
  #dismissed = $state<string | null>(null)

  readonly board = $derived.by(() => this.client.board)
  readonly me = $derived.by(
    () => this.board?.pupils.find(({ publicKey }) => publicKey === this.#session.node.status?.publicKey) ?? null
  )
  readonly isInClass = $derived.by(() => this.board !== null || this.client.refusal !== null)
  readonly isRemoved = $derived.by(() => this.board !== null && this.me === null && !this.client.isHost)
  /** Each student is asked for a name once per room, regardless of how they joined. */
  readonly needsName = $derived(this.me !== null && (this.isRenaming || getNamedRoom() !== this.board?.networkId))
  readonly experiment = $derived(this.board?.experiment ?? null)
  readonly question = $derived(this.board?.question ?? null)
  readonly isQuestionOpen = $derived(
    this.question?.counts === null && this.experiment === null && this.board?.outcome === null
  )
  /** The option that the class has recorded as this student's answer to the current question. */
  readonly answer = $derived.by(() => {
    const { answer } = this.client
    return answer && answer.question === this.question?.id ? answer.option : null
  })
  /** A board that no longer updates says nothing about the room. */
  readonly pause = $derived.by(() =>
    this.me !== null && this.client.lostSince === null ? (this.board?.paused ?? null) : null
  )
  /** Whether the room is paused and waits for the key that this student had before. */
  readonly awaitsRestart = $derived(this.me !== null && this.board?.paused?.returned?.includes(this.me.name) === true)
  /** Whether finality waits for the room's anchor. While the server answers, its board knows better why blocks stall. */
  readonly awaitsServer = $derived.by(
    () => this.me !== null && this.client.lostSince !== null && this.#session.node.status?.anchor === 'awaited'
  )
  /** Whether the class panel says why the room has stopped, so that the banner need not. */
  readonly explainsRoom = $derived(
    (this.experiment !== null && this.experiment.name !== 'campaign') ||
      this.awaitsRestart ||
      this.awaitsServer ||
      this.pause !== null ||
      this.isRemoved
  )
  readonly isPenalised = $derived.by(
    () => this.me?.isExcluded === true || this.#session.node.status?.reasonCode === 'penalised'
  )

  readonly vote = $derived.by((): OwnVote | null => {
    const { board } = this
    const { status, me, agents } = this.#session.node
    if (this.isPenalised) return { state: 'not', why: studentText.penalisedWhy }
    if (serverLink.isIsolated && serverLink.problem !== 'connecting')
      return { state: 'not', why: serverLinkText.notVoting }
    const known = { hasCommittee: board?.committee !== undefined, isPaused: board !== null && !keepsPace(board) }
    return status && ownVote({ status, me, agents }, known)
  })

  readonly canVolunteer = $derived.by(() => {
    const lastHeight = (this.#session.node.status?.finalHeight ?? 0) + VOLUNTEER_BLOCKS
    return this.me !== null && this.vote?.state === 'votes' && keepsSeat(this.me, lastHeight)
  })

  /** Identifies what the student must see even while an application runs. It changes for each new reason. */
  readonly interruption = $derived.by(() => {
    const reason = this.#reasonToInterrupt()
    return reason === this.#dismissed ? null : reason
  })

  /** Whether the class wants something that goes before the student's own work. A match is that work. */
  readonly isCalled = $derived.by(() => this.isQuestionOpen || this.needsName || this.#reasonToCall() !== null)

  /** Call this while a component initialises. The student leaves with that component. */
  constructor({ announcer, session, router }: App) {
    this.#session = session
    this.client = new StudentClient(session.tab, () => {
      session.settings.change({ name: null })
      void session.tab.restart()
    })
    this.lostTurn = watchLostTurn(session)
    onDestroy(() => this.client.stop())
    followShownApp(router, () => this.me && this.board)
    if (session.tab.hasWithheldName) announcer.announceNow(studentText.nameWithheld(session.node.status?.name ?? ''))
    this.#followLinks()
    this.#bringQuestionIntoSight()
    this.#keepNameWithKey()
    this.#shareWithScreens()
    this.#attend()
    this.#countBlocksAtEnd()
  }

  /** Call this when the student has seen the class panel on another screen, and leaves it for the application. */
  dismissInterruption(): void {
    this.#dismissed = this.#reasonToInterrupt()
  }

  #reasonToInterrupt(): string | null {
    const match = this.me !== null && this.board?.match?.isShown === true ? `match ${this.board.match.round}` : null
    // A student may ignore the name for the whole lesson, so it must hide no other reason.
    return this.#reasonToCall() ?? match ?? (this.needsName ? 'name' : null)
  }

  #reasonToCall(): string | null {
    const { board, experiment, question } = this
    if (this.isRemoved || this.client.refusal !== null) return 'not admitted'
    if (board === null || this.me === null) return null
    if (board.isOver) return 'summary'
    if (question !== null && this.isQuestionOpen && this.answer === null) return `question ${question.id}`
    if (question?.counts && experiment === null) return `result ${question.id}`
    if (experiment !== null && needsVolunteer(board) && this.canVolunteer) return `volunteer ${experiment.since}`
    if (this.isPenalised) return 'excluded'
    return this.client.ownReturn === 'offered' ? 'namesake' : null
  }

  /** A phone may open a scanned link in the tab that is already in the room. */
  #followLinks(): void {
    const hasNewLink = $derived(this.client.lessonOutside !== null && offeredCode() !== '')
    $effect(() => {
      if (hasNewLink) untrack(() => void this.client.sync())
    })
  }

  /** The class panel is at the top of every screen. Over a running application, it opens by itself. */
  #bringQuestionIntoSight(): void {
    const unanswered = $derived(this.me !== null && this.isQuestionOpen && this.answer === null && this.question?.id)
    $effect(() => {
      if (unanswered === false || untrack(() => appView.title) !== null) return
      // This is a click beside the dialog, which closes it unless that would lose the student's work.
      for (const dialog of document.querySelectorAll('dialog')) dialog.click()
      // A dialog that closes gives the focus back, which may scroll the page.
      void tick().then(() => scrollTo(0, 0))
    })
  }

  /** Spares a student who closes the tab and opens it again a second question for the name. */
  #keepNameWithKey(): void {
    const publicKey = $derived(this.me?.publicKey)
    const room = $derived(this.board?.networkId)
    $effect.pre(() => {
      if (publicKey === undefined || room === undefined) return
      if (getNamedRoom() === room) {
        rememberNamedKey(browserStorage(), publicKey)
        keepClassNameWith(publicKey)
      } else if (isNamedKey(browserStorage(), publicKey)) rememberNamedRoom(room)
    })
  }

  #shareWithScreens(): void {
    $effect(() => {
      const { board } = this
      const known = board ?? this.client.lessonOutside
      if (known !== null) openClass.board = known
      openClass.isRemoved = this.isRemoved
      classModeration.hidden = board?.hidden ?? []
      classModeration.studioLocked = board?.studioLocked ?? false
    })
    onDestroy(() => (openClass.isRemoved = false))
  }

  #countBlocksAtEnd(): void {
    const memory = new BlocksAtEnd(browserStorage('sessionStorage'))
    $effect(() => {
      const { board } = this
      const { me } = this.#session.node
      if (board?.isOver === false) memory.forget()
      this.blocksAtEnd =
        board?.isOver === true && me !== null
          ? memory.settle({ networkId: board.networkId, publicKey: me.publicKey, blocks: me.blocksFinal })
          : null
    })
  }

  /** Keeps the node voting and the screen on, from joining until the end of the class. */
  #attend(): void {
    const room = $derived(this.me !== null && this.board?.isOver === false ? this.board.networkId : null)
    $effect(() => {
      if (room === null) return undefined
      untrack(() => void this.#session.tab.enterClass(room))
      return allowAwakeVideoOnTap()
    })
    // The video that replaces a wake lock costs battery and can interrupt music, so it plays only for a vote.
    const needsScreen = $derived.by(() => {
      const { vote } = this
      const hasVote = vote?.state === 'votes' || vote?.state === 'soon' || vote?.isTurnNear === true
      return room !== null && (hasWakeLock() || hasVote)
    })
    $effect(() => (needsScreen ? keepScreenOn(isKeptOn => (this.mayLock = !isKeptOn)) : undefined))
  }
}
