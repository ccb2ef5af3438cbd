<script lang="ts">
  import type { Continuation } from '#shared/rooms/roomsApi'
  import { operatorText } from '#app/i18n/rooms/operator'
  import Confirmation from '#app/ui/Confirmation.svelte'

  /** Offers the two ways in which a restored or paused room can continue, and says what each loses. */
  let { halt, onchoose }: { halt: 'restored' | 'paused'; onchoose: (how: Continuation) => unknown } = $props()
  const text = operatorText.halt
  const CHOICES: Continuation[] = ['restart', 'new-chain']
  let confirming = $state<Continuation | null>(null)

  function choose(how: Continuation) {
    confirming = null
    onchoose(how)
  }
</script>

<section class="stack wide">
  <h3>{text.heading}</h3>
  <p class="caution">{text[halt]}</p>
  <div class="choices">
    {#each CHOICES as how (how)}
      <div class="choice">
        <p class="small">{text.choices[how].loss}</p>
        <button class="button" type="button" onclick={() => (confirming = how)}>{text.choices[how].open}</button>
      </div>
    {/each}
  </div>
  {#if confirming !== null}
    {const { name, sure, yes } = $derived(text.choices[confirming])}
    {#key confirming}
      <Confirmation
        {name}
        labels={{ yes, no: text.no }}
        isDestructive
        onyes={() => choose(confirming!)}
        onno={() => (confirming = null)}
      >
        <p>{sure}</p>
      </Confirmation>
    {/key}
  {/if}
</section>

<style>
  .choices {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(15rem, 100%), 1fr));
    gap: var(--gap-4);
  }
  .choice {
    display: grid;
    align-content: space-between;
    justify-items: start;
    gap: var(--gap-2);
  }
</style>
