<script lang="ts">
  import type { ClassBoard, ClassScore } from '#bridge/classroom/classroom'
  import type { MemeView } from '#bridge/social/memes'
  import { useApp } from '#app/shell/appContext'
  import { classText as c } from '#app/i18n/classroom/classroom'
  import { answerText as s } from '#app/i18n/classroom/answers'
  import MemeImage from '../../memes/MemeImage.svelte'

  /** A printable summary of what the student did in class. */
  let { board, score }: { board: ClassBoard; score: ClassScore } = $props()
  const { session } = useApp()
  /** This many memes fit into two rows on a printed page. */
  const MAX_MEMES_SHOWN = 8
  /**
   * The maximum number of pages of memes to fetch. It covers the few hundred memes that a class
   * creates.
   */
  const MAX_PAGES = 20
  /** Unanswered questions count, as they do in the teacher's results. */
  const scored = $derived(score.all + (score.missed ?? 0))
  const me = $derived(session.node.me)
  let memes = $state.raw<readonly MemeView[]>([])

  async function loadOwnMemes(): Promise<void> {
    let before: number | null = null
    for (let pages = 0; pages < MAX_PAGES; pages++) {
      const page = await session.tab.ask(api => api.memes(before))
      if (!page.ok) return
      memes = [...memes, ...page.value.memes.filter(({ automatic, mine }) => mine && !automatic)]
      before = page.value.next
      if (before === null) return
    }
  }
  void loadOwnMemes()
</script>

<div class="certificate">
  <h2>{s.certificate}</h2>
  <ul class="did">
    {#if session.full || me?.blocksFinal}<li>{s.made(me?.blocksFinal ?? 0)}</li>{/if}
    {#if scored > 0}<li>{s.guessed(score.right, scored)}</li>{/if}
    {#if memes.length > 0}<li>{s.memes(memes.length)}</li>{/if}
    {#if me}<li>{s.since(me.registeredAt)}</li>{/if}
  </ul>
  {#if memes.length > 0}
    <ul class="memes">
      {#each memes
        .filter(({ content, id }) => content && !board.hidden.includes(id))
        .slice(0, MAX_MEMES_SHOWN) as { id, content, caption } (id)}
        <li><MemeImage {id} content={content!} {caption} /></li>
      {/each}
    </ul>
  {/if}
  <p class="small muted">
    {c.code(board.joinCode)}, {new Date(board.at).toLocaleDateString('en-GB', { dateStyle: 'long' })}
  </p>
  <p class="actions">
    <button class="button" type="button" onclick={() => print()}>{s.print}</button><a
      class="button"
      href="#/class/past"
      target="_blank"
    >
      {s.watching}
    </a>
  </p>
</div>

<style>
  .certificate {
    display: grid;
    gap: var(--gap-3);
  }
  h2 {
    font-size: var(--step-2);
  }
  .did {
    display: grid;
    gap: var(--gap-1);
    font-size: var(--step-1);
  }
  .memes {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(7rem, 1fr));
    gap: var(--gap-2);
  }
  /* Print only the summary, without the rest of the page or the buttons. */
  @media print {
    :global(body:has(.certificate) > :not(main)),
    :global(main:has(.certificate) > :not(:has(.certificate))),
    .actions {
      display: none;
    }
  }
</style>
