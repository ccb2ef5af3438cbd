/** Sends the commands of the teacher's screen, and keeps the notice about one that is slow or has failed. */
import type { TeacherCommand } from '#shared/classroom/classroom'
import { teacherText } from '#app/i18n/class/teacherScreen'
import { appText } from '#app/i18n/room/apps'
import type { ClassClient, SendCommand } from '../classClient.svelte.ts'

/** After this long without a reply, the teacher is told that a command is still on its way. */
const SLOW_COMMAND_MS = 3000

export class CommandSender {
  private readonly client: Pick<ClassClient, 'send'>
  notice = $state('')

  constructor(client: Pick<ClassClient, 'send'>) {
    this.client = client
  }

  readonly send: SendCommand = async (command: TeacherCommand) => {
    // A new room has its own sign of progress.
    const slow = setTimeout(() => command.kind === 'next' || (this.notice = teacherText.stillSending), SLOW_COMMAND_MS)
    const failure = await this.client.send(command)
    clearTimeout(slow)
    this.notice = failure === '' ? teacherText.notSent : (failure ?? '')
    return failure === null
  }

  /** The class may be back within a moment, so the notice changes but stays. A control would otherwise jump back unexplained. */
  noteReconnected(): void {
    if ([teacherText.notSent, appText.unconfirmed].includes(this.notice)) this.notice = teacherText.isBack
  }
}
