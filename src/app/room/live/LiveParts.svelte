<script lang="ts" module>
  /**
   * The parts of the Live screen that only a node needs. They load together, after the first screen,
   * and the size check measures them as a screen because this is a component file.
   */
  import ActivityList from './ActivityList.svelte'
  import AllianceLines from './AllianceLines.svelte'
  import { backedHeadline } from '../backing/lentBlocks.ts'
  import LoanArrows from '../backing/LoanArrows.svelte'
  import OwnChance from '../backing/OwnChance.svelte'
  import NextStep from '../goals/NextStep.svelte'
  import NodeTable from './NodeTable.svelte'
  import { RingPlacement } from './ringPlacement.svelte.ts'
  import SignerLines from './SignerLines.svelte'
  import StanceMark from './StanceMark.svelte'
  import WaitingCrowd from './WaitingCrowd.svelte'

  export { ActivityList, AllianceLines, NextStep, NodeTable, SignerLines, StanceMark, WaitingCrowd }
  export { backedHeadline, LoanArrows, OwnChance, RingPlacement }
</script>
