<script module lang="ts">
  /**
   * Module state, so that the typed name survives a start that failed because the name was
   * rejected.
   */
  let name = $state('')
</script>

<script lang="ts">
  import type { ClassBoard, ClassNews } from '../../bridge/classroom'
  import { useApp } from '../context'
  import { classText as c } from '../i18n/classroom'
  import { askClass } from './askClass'
  import { rememberNamedIn } from './namedIn'
  import { meet, sayName } from './pupilLine.svelte'

  /**
   * The form for joining while a class is running. It asks for the name that the class will see.
   */
  const { session } = useApp()
  let board = $state.raw<ClassBoard | null>(null)
  const ANSWER_MS = 5000
  /**
   * The chain allows 32 bytes for a name. Four are reserved for the number added to a duplicate.
   */
  const MAX_BYTES = 28

  async function look(): Promise<void> {
    const { body, status } = await askClass({ ask: 'board', since: 0, wall: false }, ANSWER_MS)
    if (status !== 200) return
    meet(body as ClassNews)
    board = (body as ClassNews).board
    if (board) session.tab.prepare()
  }
  $effect(() => {
    // If the request fails, there is no class and the form stays hidden.
    void look().catch(() => undefined)
  })

  /** Appends a number if the name is taken, so that a second Anna becomes "Anna 2". */
  function unlike(wanted: string): string {
    const taken = new Set(board?.pupils.map(pupil => pupil.name))
    let found = wanted
    for (let number = 2; taken.has(found); number++) found = `${wanted} ${number}`
    return found
  }
  async function join(event: SubmitEvent) {
    event.preventDefault()
    // Another student may have taken the name while it was being typed.
    await look().catch(() => undefined)
    if (board) rememberNamedIn(board.networkId)
    // Load the code that connects to the class while the node is starting.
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
