<script lang="ts" module>
  /**
   * The parts of a family's picture on the Live screen. They load together, after the first screen, and the size check
   * measures them as a screen because this is a component file.
   */
  import DialFace from './DialFace.svelte'
  import { LivePicture } from './livePicture.svelte.ts'
  import RingBadges from './RingBadges.svelte'
  import RuleLegend from './RuleLegend.svelte'

  export { DialFace, LivePicture, RingBadges, RuleLegend }
</script>
