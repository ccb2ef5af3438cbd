<script module lang="ts">
  /** Outlives a start that this name was refused for. */
  let name = $state('')
</script>

<script lang="ts">
  import type { ClassBoard, ClassNews } from '../../bridge/classroom'
  import { useApp } from '../context'
  import { classText as c } from '../i18n/classroom'
  import { askClass } from './askClass'
  import { rememberNamedIn } from './namedIn'
  import { meet, sayName } from './pupilLine.svelte'

  /** Whoever arrives while there is a class is asked for a name first, and is called so by everybody. */
  const { session } = useApp()
  let board = $state.raw<ClassBoard | null>(null)
  const ANSWER_MS = 5000
  /** A name on the chain has 32, and the second Anna needs some more. */
  const MAX_BYTES = 28

  async function look(): Promise<void> {
    const { body, status } = await askClass({ ask: 'board', since: 0, wall: false }, ANSWER_MS)
    if (status !== 200) return
    meet(body as ClassNews)
    board = (body as ClassNews).board
    if (board) session.tab.prepare()
  }
  $effect(() => {
    // No server, no class.
    void look().catch(() => undefined)
  })

  /** Two Annas are Anna and Anna 2. */
  function unlike(wanted: string): string {
    const taken = new Set(board?.pupils.map(pupil => pupil.name))
    let found = wanted
    for (let number = 2; taken.has(found); number++) found = `${wanted} ${number}`
    return found
  }
  async function join(event: SubmitEvent) {
    event.preventDefault()
    // Somebody may have taken the name while it was typed.
    await look().catch(() => undefined)
    if (board) rememberNamedIn(board.networkId)
    // What says hello to the class comes while the node starts.
    void import('../components/Notices.svelte').catch(() => undefined)
    const called = unlike(name.trim())
    void session.tab.join(null, called)
    void sayName(session.tab, called).catch(() => undefined)
  }
</script>

{#if board}
  <form class="card door" onsubmit={join}>
    <label for="class-name"
      ><span class="small muted below">{c.student.in(board.letters, board.pupils.length + 1)}</span> <strong>{c.student.name}</strong></label
    >
    <div class="actions">
      <input
        id="class-name"
        maxlength={MAX_BYTES}
        required
        autocomplete="given-name"
        bind:value={name}
        {@attach input => input.setCustomValidity(new TextEncoder().encode(name.trim()).length > MAX_BYTES ? c.student.tooLong(MAX_BYTES) : '')}
      />
      <button class="button primary" type="submit">{c.student.join(name.trim())}</button>
    </div>
  </form>
{/if}

<style>
  form {
    display: grid;
    flex: 1 1 100%;
    gap: var(--gap-2);
    border-color: var(--accent);
  }
  input {
    flex: 1 1 10rem;
    width: auto;
  }
</style>
