<script lang="ts">
  import type { Hex } from '../../../bridge/hex'
  import type { EventView } from '../../../bridge/views/events'
  import { t } from '../../i18n'
  import { storyText as text } from '../../i18n/roomStory'
  import { useApp } from '../../shell/appContext'
  import { ElementVisibility } from '../../ui/elementVisibility.svelte'
  import { blockMemes } from './blockMemes.svelte'
  import EventLine from './EventLine.svelte'
  import { unansweredOffers } from './ownAlliances'
  import StoryMeme from './StoryMeme.svelte'
  import { storyRows, type StoryRow } from './storyRows'

  /**
   * Tells what has happened in a live room. What concerns the user has a list of its own, so the
   * other agents' chatter cannot push it away. `onpick` opens a node's dialog.
   */
  let { onpick }: { onpick: (publicKey: Hex) => void } = $props()
  const { session } = useApp()
  const id = $props.id()

  /** The number of rows that are rendered while the lists are out of view. */
  const ROWS_UNSEEN = 4

  const visibility = new ElementVisibility()
  const story = $derived(storyRows(session.node.events, blockMemes.latest))
  const offers = $derived(unansweredOffers(session.node.social))
  const awaitsAnswer = ({ topic, agents, height }: EventView) =>
    topic === 'offer' && offers.some(({ proposer, offeredAt }) => proposer === agents[0] && offeredAt === height)
</script>

{#snippet list(name: 'yours' | 'room', rows: StoryRow[], empty: string)}
  <section class={['card', 'stack', name]} aria-labelledby="{id}-{name}">
    <h2 id="{id}-{name}">{text[name]}</h2>
    <!-- A scrollable region must be reachable by keyboard. -->
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    <div class="rows" role="group" aria-labelledby="{id}-{name}" tabindex="0">
      <ol>
        {#each visibility.isVisible ? rows : rows.slice(0, ROWS_UNSEEN) as row (row.key)}
          <li>
            {#if 'meme' in row}<StoryMeme meme={row.meme} />
            {:else}
              <EventLine event={row.event}>
                {#if row.event.topic === 'skipped'}<a href="#/agent?open=editor">{text.changeAgent}</a>
                {:else if awaitsAnswer(row.event)}
                  <button class="button" type="button" onclick={() => onpick(row.event.agents[0]!)}
                    >{text.answer}</button
                  >
                {/if}
              </EventLine>
            {/if}
          </li>
        {:else}<li class="muted">{empty}</li>{/each}
      </ol>
    </div>
  </section>
{/snippet}

<section class="story" aria-label={t.now.feed} {@attach visibility.watch}>
  {@render list('yours', story.yours, text.yoursEmpty)}
  {@render list('room', story.room, text.roomEmpty)}
</section>

<style>
  .story {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--gap-4);
  }
  /* Containment stops a new row from affecting the layout outside its list. */
  .rows {
    contain: strict;
    height: 24rem;
    overflow-y: auto;
  }
  li {
    padding: var(--gap-2) 0;
  }
  li + li {
    border-top: 1px solid var(--line);
  }
  @media (min-width: 800px) {
    .story {
      grid-template-columns: repeat(2, minmax(0, 1fr));
    }
  }
  /* Above the other list, an empty box would only be in the way. */
  @media (max-width: 799px) {
    .yours .rows {
      contain: content;
      height: auto;
      max-height: 20rem;
    }
  }
</style>
