<script lang="ts">
  import { outlineText } from '../../i18n/chain/proofOutline.ts'

  /** Introduces the standard terms for what the Proof screen does, and links to their lesson. */
  const text = outlineText.terms
</script>

<section class="card stack wide" aria-label={text.heading}>
  <h2>{text.heading}</h2>
  <dl class="stack wide">
    {#each text.entries as [term, meaning] (term)}
      <div>
        <dt><strong>{term}</strong></dt>
        <dd class="muted">{meaning}</dd>
      </div>
    {/each}
  </dl>
  <p><a href="#/lab/lesson/light-clients">{text.lesson}</a></p>
</section>
