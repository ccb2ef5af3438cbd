<script module lang="ts">
  /**
   * The name that the student has typed. It is module state, so it survives when the node rejects
   * the name and fails to start.
   */
  let name = $state('')
</script>

<script lang="ts">
  import type { ClassBoard, ClassUpdate } from '../../../bridge/classroom'
  import { useApp } from '../../shell/appContext'
  import { studentText } from '../../i18n/student'
  import { askClass } from './classTransport'
  import { rememberNamedRoom } from './namedRoom'
  import { rememberDiscoveredClass, announceName } from './studentClient.svelte'

  /**
   * The form for joining while a class is running. It asks for the name that the class will see.
   */
  const { session } = useApp()
  let board = $state.raw<ClassBoard | null>(null)
  const REQUEST_TIMEOUT_MS = 5000
  /**
   * The chain allows 32 bytes for a name. Four are reserved for the number added to a duplicate.
   */
  const MAX_NAME_BYTES = 28

  async function fetchBoard(): Promise<void> {
    const { body, status } = await askClass({ ask: 'board', since: 0, wall: false }, REQUEST_TIMEOUT_MS)
    if (status !== 200) return
    rememberDiscoveredClass(body as ClassUpdate)
    board = (body as ClassUpdate).board
    if (board) session.tab.prepare()
  }
  $effect(() => {
    // If the request fails, there is no class and the form stays hidden.
    void fetchBoard().catch(() => undefined)
  })

  /** Appends a number if the name is taken, so that a second Anna becomes "Anna 2". */
  function uniqueName(wanted: string): string {
    const taken = new Set(board?.pupils.map(student => student.name))
    let candidate = wanted
    for (let number = 2; taken.has(candidate); number++) candidate = `${wanted} ${number}`
    return candidate
  }
  async function join(event: SubmitEvent) {
    event.preventDefault()
    // Another student may have taken the name while it was being typed.
    await fetchBoard().catch(() => undefined)
    if (board) rememberNamedRoom(board.networkId)
    // Load the code that connects to the class while the node is starting.
    void import('../../shell/Notices.svelte').catch(() => undefined)
    const displayName = uniqueName(name.trim())
    void session.tab.join(null, displayName)
    void announceName(session.tab, displayName).catch(() => undefined)
  }
</script>

{#if board}
  <form class="card" onsubmit={join}>
    <label for="class-name"
      ><span class="small muted below">{studentText.in(board.letters, board.pupils.length + 1)}</span>
      <strong>{studentText.name}</strong></label
    >
    <div class="actions">
      <input
        id="class-name"
        maxlength={MAX_NAME_BYTES}
        required
        autocomplete="given-name"
        bind:value={name}
        {@attach input =>
          input.setCustomValidity(
            new TextEncoder().encode(name.trim()).length > MAX_NAME_BYTES ? studentText.tooLong(MAX_NAME_BYTES) : ''
          )}
      />
      <button class="button primary" type="submit">{studentText.join(name.trim())}</button>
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
