<script lang="ts">
  import type { ClassBoard } from '#shared/classroom/classroom'
  import { classText } from '#app/i18n/class/classroom'
  import type { SendCommand } from '../classClient.svelte.ts'
  import { ClassHistory } from '../classHistory.svelte.ts'
  import RewindSlider from '../projector/RewindSlider.svelte'
  import { Mirror } from './mirror.svelte.ts'

  interface Props {
    board: ClassBoard
    now: number
    projectorKey: string
    sendCommand: SendCommand
  }
  /** Lets the teacher rewind the projector, and save the last minutes as a file. */
  let { board, now, projectorKey, sendCommand }: Props = $props()
  /** How often the slider learns of new frames. Nobody rewinds by less. */
  const HISTORY_POLL_MS = 5000
  const classHistory = new ClassHistory(() => projectorKey)
  const position = new Mirror(
    () => board.rewoundTo,
    to => sendCommand({ kind: 'wind', to })
  )

  $effect(() => {
    void classHistory.fetch()
    const timer = setInterval(() => void classHistory.fetch(), HISTORY_POLL_MS)
    return () => clearInterval(timer)
  })
</script>

<section class="card stack wide">
  <h2>{classText.rewind} <span class="small muted">{classText.rewindMore}</span></h2>
  <RewindSlider {classHistory} at={position.shown} {now} named={board} onseek={position.choose} />
</section>
