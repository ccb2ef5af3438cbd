<script lang="ts">
  import { useApp } from '../../shell/appContext'
  import { liveText as text } from '../../i18n/live'
  import { memeHref } from '../../shell/routes'
  import { blockMemes } from './blockMemes.svelte'
  import { recentEvents } from './recentEvents'

  /** Shows the recent events below the headline. */
  const { session, clock } = useApp()

  const view = $derived(session.node)
  /**
   * The resolution of the displayed event ages. The ages normally advance with the node's updates,
   * which cause a repaint anyway. They follow the page's clock only when no update arrives for this
   * long.
   */
  const AGE_STEP_MS = 10_000
  const now = $derived(clock.seconds - view.updatedAt < AGE_STEP_MS ? view.updatedAt : clock.seconds)
  const isShown = (meme: string) => blockMemes.latest.some(({ id }) => id === meme)
  const events = $derived(recentEvents(view.events, view.agents, isShown, now))
</script>

<ul aria-label={text.lately}>
  {#each events as { seq, at, text: description, mine, meme } (seq)}<li class={{ mine }}>
      <span class="muted small">{text.ago(now - at)}</span>
      {#if meme === null}<span class="what">{description}</span>{:else}<a class="what" href={memeHref(meme)}
          >{description}</a
        >{/if}
    </li>{/each}
</ul>

<style>
  /* The list is shown only in layouts where it does not push the chain away from the clock. */
  ul {
    display: none;
  }
  @media (min-width: 960px) and (min-height: 760px) {
    ul {
      display: block;
      min-height: 4.8em;
      margin-top: var(--gap-2);
    }
  }
  /* The offer of practice nodes takes the list's place. */
  ul:has(~ :global(section)) {
    display: none;
  }
  li {
    display: grid;
    grid-template-columns: 5rem minmax(0, 1fr);
    align-items: baseline;
    line-height: 1.6;
  }
  .mine .what {
    font-weight: 600;
  }
  a.what {
    color: var(--accent);
  }
  a.what:hover {
    text-decoration: underline;
  }
  .what {
    justify-self: start;
    max-width: 100%;
    text-decoration: none;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
</style>
