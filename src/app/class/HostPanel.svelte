<script lang="ts">
  import type { ClassBoard } from '#shared/classroom/classroom'
  import { LOCAL_TEACHER_SECRET } from '#shared/classroom/classroom'
  import { classText } from '../i18n/class/classroom.ts'
  import { headline } from './boardText.ts'

  /**
   * Links to the teacher's screen and the projector view. Shown during a class in the tab that
   * founded the room.
   */
  let { board }: { board: ClassBoard } = $props()
</script>

<section class="card flow apart" aria-label={classText.title}>
  <div>
    <h2>{classText.host.title}</h2>
    <p class="small muted" role="status">
      {board.experiment === null ? classText.host.more : `${headline(board).heading} ${classText.host.notInExperiment}`}
    </p>
  </div>
  <p class="actions">
    <a class="button" href="#/class/teacher={LOCAL_TEACHER_SECRET}" target="_blank">{classText.host.teach}</a>
    <a class="button" href="#/class" target="_blank">{classText.projector}</a>
  </p>
</section>

<style>
  section {
    padding-block: var(--gap-2);
    border-color: var(--accent);
  }
  div {
    flex: 1 1 20rem;
  }
</style>
