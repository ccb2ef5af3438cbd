<script lang="ts" module>
  /**
   * The parts of the Live screen that only a node needs. They load together, after the first screen,
   * and the size check measures them as a screen because this is a component file.
   */
  export { default as AllianceLines } from './AllianceLines.svelte'
  export { default as LiveActions } from './LiveActions.svelte'
  export { default as NextGoal } from '../alliances/NextGoal.svelte'
  export { default as PersuasionCard } from './PersuasionCard.svelte'
  export { default as RecentEventList } from './RecentEventList.svelte'
  export { default as RoomStory } from './RoomStory.svelte'
  export { default as StanceMark } from './StanceMark.svelte'
</script>
