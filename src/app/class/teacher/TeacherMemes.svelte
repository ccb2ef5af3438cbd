<script lang="ts">
  import type { ClassBoard } from '#shared/classroom/classroom'
  import type { MemeView } from '#shared/social/memes'
  import { classText } from '#app/i18n/class/classroom'
  import type { SendCommand } from '../classClient.svelte.ts'

  /**
   * Lists the room's latest memes so that the teacher can hide them from the class. Hidden memes
   * remain on the chain. Those made by people come first.
   */
  let { board, sendCommand }: { board: ClassBoard; sendCommand: SendCommand } = $props()
  let memes = $state.raw<readonly MemeView[]>([])
  let isOpen = $state(false)
  const MAX_MEMES_SHOWN = 12
  const REQUEST_TIMEOUT_MS = 5000
  /** Any block may contain memes, so each new block triggers a fetch. */
  const latestBlockHash = $derived(board.blocks.at(-1)?.hash)

  $effect(() => {
    if (isOpen && latestBlockHash !== undefined) void fetchMemes()
  })

  async function fetchMemes(): Promise<void> {
    const response = await fetch(new URL('api/memes', document.baseURI), {
      signal: AbortSignal.timeout(REQUEST_TIMEOUT_MS)
    }).catch(() => null)
    if (response?.ok === true)
      memes = ((await response.json()) as { items: MemeView[] }).items
        .sort((a, b) => Number(a.automatic) - Number(b.automatic))
        .slice(0, MAX_MEMES_SHOWN)
  }
</script>

<details class="card" bind:open={isOpen}>
  <summary><strong>{classText.memes}</strong></summary>
  {#if memes.length === 0}<p class="muted">{classText.noMemes}</p>{/if}
  <ul class="stack">
    {#each memes as meme (meme.id)}
      {const isHidden = $derived(board.hidden.includes(meme.id))}
      <li class="flow apart">
        <span>{classText.by(meme.creatorName, meme.caption)}</span>
        <button
          class="button"
          type="button"
          onclick={() => sendCommand({ kind: 'hide', meme: meme.id, back: isHidden })}
        >
          {isHidden ? classText.show : classText.hide}
        </button>
      </li>
    {/each}
  </ul>
</details>
