<script lang="ts">
  import StudentPanel from '../features/classroom/StudentPanel.svelte'
  import ConditionBanner from './ConditionBanner.svelte'

  /**
   * The notices shown on every screen while a node is running: the condition banner and the class
   * panel.
   */
  let hidesBanner = $state(false)
</script>

<!-- During an experiment, the class panel explains the effects instead of the banner. -->
{#if !hidesBanner}<ConditionBanner />{/if}
<StudentPanel bind:hidesBanner />
