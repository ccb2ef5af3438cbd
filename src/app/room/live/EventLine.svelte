<script lang="ts">
  import { activityText } from '../../i18n/room/live.ts'
  import type { EventView } from '#shared/views/events'
  import { blockHref } from '../../session/navigation/routes.ts'
  import { iconOf, linkParts, sentenceOf } from './feedEvents.ts'

  /** One event as a sentence, with its symbol and a link to its block. */
  let { event }: { event: EventView } = $props()
  const linked = $derived(linkParts({ ...event, text: sentenceOf(event) }))
</script>

<p class={[event.kind, event.topic]}>
  <span class="sign" aria-hidden="true">{iconOf(event)}</span>
  <span class="text">
    {#if linked}
      {linked.before}<a href={blockHref(event.hash!)}>
        {linked.label}
      </a>{linked.after}
    {:else}
      {event.text}
    {/if}
    {#if event.topic === 'skipped'}<a href="#/agent">{activityText.changeAgent}</a>{/if}
  </span>
</p>

<style>
  p {
    display: grid;
    grid-template-columns: 1.5rem minmax(0, 1fr);
    align-items: baseline;
    gap: var(--gap-2);
    overflow-wrap: anywhere;
  }
  a {
    display: inline-block;
    min-width: 24px;
    min-height: 24px;
    font-variant-numeric: tabular-nums;
  }
  .sign {
    text-align: center;
    color: var(--muted);
  }
  :is(.final, .quorum-back, .alliance, .swayed) .sign {
    color: var(--good);
  }
  :is(.no-quorum, .warning, .reorg, .offer, .heldBack, .skipped) .sign {
    color: var(--warn);
  }
  :is(.evidence, .error, .broken) .sign {
    color: var(--bad);
  }
</style>
