<script lang="ts">
  import { untrack } from 'svelte'
  import type { MemeView } from '#shared/social/memes'
  import { agentText } from '../../i18n/agent/agent.ts'
  import { useApp } from '../../session/appContext.ts'
  import { memeHref } from '../../session/navigation/routes.ts'
  import { classModeration } from '../memes/classModeration.svelte.ts'
  import MemeImage from '../memes/MemeImage.svelte'

  /** Shows the newest memes that the agent has published, with the reactions to them. */
  let { hasScript }: { hasScript: boolean } = $props()
  const { session } = useApp()
  const text = agentText.memes
  /** The number of memes shown, which fits one row. */
  const MAX_SHOWN = 4

  let memes = $state.raw<readonly MemeView[]>([])
  const shown = $derived(memes.filter(({ id }) => !classModeration.hidden.includes(id)))
  const version = $derived(session.node.social?.memes.version)

  $effect(() => {
    void version
    void untrack(refresh)
  })

  /** In a busy room, memes soon leave the newest page, so those that were seen earlier stay. */
  async function refresh() {
    const page = await session.tab.ask(api => api.memes(null))
    if (!page.ok) return
    const oldest = page.value.memes.at(-1)?.number ?? 0
    const own = page.value.memes.filter(
      ({ mine, automatic, content }) => mine && (automatic || (hasScript && content?.format === 'text'))
    )
    memes = [...own, ...memes.filter(({ number }) => number < oldest)].slice(0, MAX_SHOWN)
  }
</script>

<section class="stack" aria-label={text.heading}>
  <h3>{text.heading}</h3>
  {#if shown.length === 0}
    <p class="muted small">{text.none}</p>
  {:else}
    <ul>
      {#each shown as { id, content, caption, reactions } (id)}
        <li>
          <a href={memeHref(id)}><MemeImage {id} content={content!} {caption} /></a>
          <p class="muted small">{text.reactions(reactions)}</p>
        </li>
      {/each}
    </ul>
  {/if}
</section>

<style>
  ul {
    display: grid;
    grid-template-columns: repeat(4, minmax(0, 1fr));
    gap: var(--gap-3);
  }
  a {
    display: block;
    margin-bottom: var(--gap-1);
    border-radius: var(--radius-small);
  }
  @media (max-width: 559px) {
    ul {
      grid-template-columns: repeat(2, minmax(0, 1fr));
    }
    li:nth-child(n + 3) {
      display: none;
    }
  }
</style>
