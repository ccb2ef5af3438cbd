<script lang="ts">
  import type { ClassBoard, TeacherWish } from '../../bridge/classroom'
  import type { MemeView } from '../../bridge/memes'
  import { classText as c } from '../i18n/classroom'

  /**
   * Lists the room's latest memes so that the teacher can hide them from the class. Hidden memes
   * remain on the chain.
   */
  let { board, wish }: { board: ClassBoard; wish: (command: TeacherWish) => Promise<boolean> } = $props()
  let memes = $state.raw<readonly MemeView[]>([])
  let isOpen = $state(false)
  const SHOWN = 12
  const ANSWER_MS = 5000
  /** Any block may contain memes, so each new block triggers a fetch. */
  const newest = $derived(board.blocks.at(-1)?.hash)

  $effect(() => {
    if (isOpen && newest !== undefined) void look()
  })

  async function look(): Promise<void> {
    const response = await fetch(new URL('api/memes', document.baseURI), { signal: AbortSignal.timeout(ANSWER_MS) }).catch(() => null)
    if (response?.ok === true) memes = ((await response.json()) as { items: MemeView[] }).items.filter(({ automatic }) => !automatic).slice(0, SHOWN)
  }
</script>

<details class="card" bind:open={isOpen}>
  <summary><strong>{c.memes}</strong></summary>
  {#if memes.length === 0}<p class="muted">{c.noMemes}</p>{/if}
  <ul class="stack">
    {#each memes as meme (meme.id)}
      {@const isHidden = board.hidden.includes(meme.id)}
      <li class="flow apart">
        <span>{c.by(meme.creatorName, meme.caption)}</span>
        <button class="button" type="button" onclick={() => wish({ kind: 'hide', meme: meme.id, back: isHidden })}>{isHidden ? c.show : c.hide}</button>
      </li>
    {/each}
  </ul>
</details>
