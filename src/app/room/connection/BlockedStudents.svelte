<script lang="ts">
  import type { ClassStudent, WebSocketBlock } from '#shared/classroom/classroom'
  import { blockedStudentsText as text, linkProblemText } from '../../i18n/class/serverLink.ts'

  /** Tells the teacher why some students cannot connect, and what to do about each cause. */
  let { students }: { students: readonly ClassStudent[] } = $props()
  const BLOCKS: WebSocketBlock[] = ['refused', 'dropped', 'cut']
</script>

{#each BLOCKS as block (block)}
  {const count = $derived(students.filter(({ blocked }) => blocked === block).length)}
  {#if count > 0}
    <p class="caution small" role="status">
      <strong>{text.count(count)}</strong>
      {linkProblemText[block].cause}
      {linkProblemText[block].forTeacher}
      {text.meanwhile}
    </p>
  {/if}
{/each}
