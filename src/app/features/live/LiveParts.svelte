<script lang="ts" module>
  /**
   * The parts of the Live screen that only a node needs. They load together, after the first screen,
   * and the size check measures them as a screen because this is a component file.
   */
  import AllianceLines from './AllianceLines.svelte'
  import LiveActions from './LiveActions.svelte'
  import NextGoal from '../alliances/NextGoal.svelte'
  import PersuasionCard from './PersuasionCard.svelte'
  import RecentEventList from './RecentEventList.svelte'
  import RoomStory from './RoomStory.svelte'
  import StanceMark from './StanceMark.svelte'

  // eslint-disable-next-line no-import-assign -- The rule takes an export in a component for an assignment.
  export { AllianceLines, LiveActions, NextGoal, PersuasionCard, RecentEventList, RoomStory, StanceMark }
</script>
