<script lang="ts">
  import type { ClassBoard } from '#shared/classroom/classroom'
  import { classText } from '#app/i18n/class/classroom'
  import type { SendCommand } from '../classClient.svelte.ts'
  import SettingCheckbox from './SettingCheckbox.svelte'

  /** Lets the teacher stop new memes and hide the students' names. */
  let { board, sendCommand }: { board: ClassBoard; sendCommand: SendCommand } = $props()
</script>

<section class="card stack wide">
  <h2>{classText.orderTitle}</h2>
  <SettingCheckbox
    label={classText.lockStudio}
    isOn={board.studioLocked}
    onchange={studioLocked => sendCommand({ kind: 'order', studioLocked })}
  />
  <SettingCheckbox
    label={classText.hideNames}
    isOn={board.namesHidden}
    onchange={namesHidden => sendCommand({ kind: 'order', namesHidden })}
  />
  <p class="small muted">{classText.can}</p>
</section>
