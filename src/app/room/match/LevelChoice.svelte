<script lang="ts">
  import { MATCH_LEVELS, type MatchLevel } from '#agent/script/tasteMap'
  import { matchText } from '../../i18n/agent/match.ts'
  import SegmentedControl from '../../ui/SegmentedControl.svelte'

  let { level, onchoose }: { level: MatchLevel; onchoose: (level: MatchLevel) => unknown } = $props()
</script>

<SegmentedControl
  label={matchText.level}
  options={MATCH_LEVELS.map(each => [String(each), matchText.levels[each]])}
  bind:value={() => String(level), chosen => onchoose(Number(chosen) as MatchLevel)}
/>
