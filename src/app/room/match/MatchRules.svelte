<script lang="ts">
  import type { MatchLevel } from '#agent/script/tasteMap'
  import { matchText } from '../../i18n/agent/match.ts'

  let { level }: { level: MatchLevel } = $props()
</script>

<ol class="stack" aria-label={matchText.rulesOf(level)}>
  {#each matchText.rules[level] as rule (rule)}<li>{rule}</li>{/each}
</ol>

<style>
  ol {
    padding-inline-start: 1.4em;
    line-height: 1.3;
    list-style: decimal;
  }
</style>
