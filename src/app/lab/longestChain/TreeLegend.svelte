<script lang="ts">
  import { chainText } from '#app/i18n/lab/longestChain'
  import Avatar from '#app/ui/avatars/Avatar.svelte'
  import './blockLegend.css'

  const { legend: text } = chainText
</script>

<ul class="block-legend" aria-label={text.label}>
  <li><i></i>{text.main}</li>
  <li><i class="rival"></i>{text.rival}</li>
  <li><i class="stale"></i>{text.stale}</li>
  <li><Avatar publicKey="0" size="16px" />{text.tip}</li>
  <li><i class="reorganisation"></i>{text.reorganisation}</li>
</ul>
