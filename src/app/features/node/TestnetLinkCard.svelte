<script lang="ts">
  import { nodeText } from '../../i18n/node'
  import { testnetText } from '../../i18n/testnet'

  /** Points to the Testnet screen, where the user can run more nodes. */
</script>

<section class="card" aria-label={nodeText.sections.testnet}>
  <h2>{nodeText.sections.testnet}</h2>
  <p>{testnetText.link.note}</p>
  <p><a class="button" href="#/testnet">{testnetText.link.open}</a></p>
</section>
