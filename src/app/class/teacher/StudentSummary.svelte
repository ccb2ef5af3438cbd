<script lang="ts">
  import { untrack } from 'svelte'
  import type { ClassBoard, ClassScore } from '#shared/classroom/classroom'
  import type { MemeView } from '#shared/social/memes'
  import { useApp } from '#app/session/appContext'
  import { answerText } from '#app/i18n/class/answers'
  import MemeImage from '../../room/memes/MemeImage.svelte'
  import { totalsOfStudent, type AgentTotals } from './studentTotals.ts'

  interface Props {
    board: ClassBoard
    score: ClassScore
    /** The final blocks that the current key had proposed by the end of the class, or null if that is not known yet. */
    blocks: number | null
  }
  /** A printable summary of what the student did in class. */
  let { board, score, blocks }: Props = $props()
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
  const publicKey = $derived(session.node.status?.publicKey)
  /** A student who has changed device or address has done some of the class under other keys. */
  const otherKeys = $derived(board.pupils.find(student => student.publicKey === publicKey)?.otherKeys ?? [])
  let classMemes = $state.raw<readonly MemeView[]>([])
  const memes = $derived(classMemes.filter(({ mine, creator }) => mine || otherKeys.includes(creator)))

  let totals = $state.raw<AgentTotals | null>(null)
  /** The views are replaced with every block, but the totals need a new lookup only if this text changes. */
  const totalsInput = $derived([me?.registeredAt, blocks, ...otherKeys].join())
  $effect(() => {
    void totalsInput
    let isCurrent = true
    void untrack(lookUpTotals).then(found => {
      if (isCurrent) totals = found
    })
    return () => (isCurrent = false)
  })

  async function lookUpTotals(): Promise<AgentTotals | null> {
    if (me === null || blocks === null) return null
    const current = { registeredAt: me.registeredAt, blocksFinal: blocks }
    return totalsOfStudent(current, otherKeys, key => session.tab.ask(api => api.account(key)))
  }

  async function loadMemes(): Promise<void> {
    let before: number | null = null
    for (let pages = 0; pages < MAX_PAGES; pages++) {
      const page = await session.tab.ask(api => api.memes(before))
      if (!page.ok) return
      classMemes = [...classMemes, ...page.value.memes.filter(({ automatic }) => !automatic)]
      before = page.value.next
      if (before === null) return
    }
  }
  void loadMemes()
</script>

<div class="certificate">
  <h2>{answerText.certificate}</h2>
  <ul class="did">
    {#if totals && (session.full || totals.blocksFinal > 0)}<li>{answerText.made(totals.blocksFinal)}</li>{/if}
    {#if scored > 0}<li>{answerText.guessed(score.right, scored)}</li>{/if}
    {#if memes.length > 0}<li>{answerText.memes(memes.length)}</li>{/if}
    {#if totals}<li>{answerText.since(totals.registeredAt)}</li>{/if}
  </ul>
  {#if memes.length > 0}
    <ul class="memes">
      {#each
        memes.filter(({ content, id }) => content && !board.hidden.includes(id)).slice(0, MAX_MEMES_SHOWN) as {
          id,
          content,
          caption
        } (id)
      }
        <li><MemeImage {id} content={content!} {caption} /></li>
      {/each}
    </ul>
  {/if}
  <p class="small muted">
    {new Date(board.at).toLocaleDateString('en-GB', { dateStyle: 'long' })}
  </p>
  <p class="actions">
    <button class="button" type="button" onclick={() => print()}>{answerText.print}</button><a
      class="button"
      href="#/class/past"
      target="_blank"
    >
      {answerText.watching}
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
