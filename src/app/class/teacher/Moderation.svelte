<script lang="ts">
  import type { ClassBoard } from '#shared/classroom/classroom'
  import { classText as c } from '#app/i18n/class/classroom'
  import type { SendCommand } from '../classClient.svelte.ts'
  import SettingCheckbox from './SettingCheckbox.svelte'

  /** Lets the teacher stop new memes and hide the students' names. */
  let { board, sendCommand }: { board: ClassBoard; sendCommand: SendCommand } = $props()
</script>

<section class="card stack wide">
  <h2>{c.orderTitle}</h2>
  <SettingCheckbox
    label={c.lockStudio}
    isOn={board.studioLocked}
    onchange={studioLocked => sendCommand({ kind: 'order', studioLocked })}
  />
  <SettingCheckbox
    label={c.hideNames}
    isOn={board.namesHidden}
    onchange={namesHidden => sendCommand({ kind: 'order', namesHidden })}
  />
  <p class="small muted">{c.can}</p>
</section>
