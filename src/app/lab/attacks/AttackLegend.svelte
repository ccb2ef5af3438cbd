<script lang="ts">
  import { ATTACKER } from '#shared/lab/longestChainAttacks'
  import { attackScreenText } from '#app/i18n/lab/attackScreens'
  import Avatar from '#app/ui/avatars/Avatar.svelte'
  import '../longestChain/blockLegend.css'

  /** Explains the block tree of an attack with this many nodes. */
  let { nodes }: { nodes: number } = $props()

  const { legend: text } = attackScreenText
</script>

<ul class="block-legend" aria-label={text.label}>
  <li><Avatar publicKey={String(ATTACKER)} size="16px" />{text.attacker}</li>
  <li>
    {#each { length: nodes - 1 }, index (index)}<Avatar publicKey={String(index + 1)} size="16px" />{/each}{text.honest}
  </li>
  {#each ['main', 'private', 'rival', 'stale'] as const as status (status)}
    <li><i class={status}></i>{text[status]}</li>
  {/each}
</ul>
