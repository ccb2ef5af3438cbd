<script lang="ts">
  import { isPracticeNodeName } from '../../../bridge/practiceNodes'
  import { audienceText as text } from '../../i18n/memeAudience'

  /** Labels the agent of this name as a bot, if it is one. */
  let { name }: { name: string } = $props()
</script>

{#if isPracticeNodeName(name)}<span class="bot muted">{text.bot}</span>{/if}

<style>
  .bot {
    padding: 0 0.5em;
    border: 1px solid var(--edge);
    border-radius: 99px;
    font-size: 0.75em;
  }
</style>
