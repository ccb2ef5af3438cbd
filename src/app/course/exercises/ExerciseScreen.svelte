<script lang="ts">
  import { findExercise } from '#shared/workbench/exercises'
  import { courseText } from '#app/i18n/course/screen'
  import ExerciseBody from './ExerciseBody.svelte'

  /** Shows the exercise that an address names, or says that there is none. */
  let { id }: { id: string } = $props()

  const exercise = $derived(findExercise(id))
</script>

{#if exercise === undefined}
  <h1 tabindex="-1">{courseText.exercise.unknown}</h1>
  <p><a class="button primary" href="#/learn">{courseText.all}</a></p>
{:else}
  {#key exercise}<ExerciseBody {exercise} />{/key}
{/if}
