<script lang="ts">
  import { votesText } from '../../i18n/chain/blockVotes.ts'
  import TermLinks from '../../ui/TermLinks.svelte'
</script>

<div class="flow">
  <span class="small muted">{votesText.terms}</span>
  <TermLinks terms={['validator', 'proposer', 'quorum', 'notarisation', 'finality', 'certificate', 'stale-block']} />
</div>
