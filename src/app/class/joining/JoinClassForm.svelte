<script module lang="ts">
  import { forgetReturn, returning } from '../address/returnUrl'

  /** The name that the student has typed. It is module state, so it survives a failed start. */
  let name = $state(returning('returning-as') ?? '')
</script>

<script lang="ts">
  import { useApp } from '#app/session/appContext'
  import { t } from '#app/i18n'
  import { studentText as s } from '#app/i18n/class/student'
  import { headcountOf } from '#core/classroom/hall'
  import { findClass } from './findClass'
  import NameForm from './NameForm.svelte'
  import { rememberClassName } from './className'
  import { setPlaceClaim } from './placeClaim'
  import { rememberNamedRoom } from '../../session/namedRoom'
  import { openClass } from '../../session/openClass.svelte'
  import { rememberDiscoveredClass, announceName } from '../student/studentClient.svelte'
  import { checkDisplayName } from '#core/text/displayName'
  import { allowAwakeVideoOnTap } from '#app/ui/awakeVideo'
  import { useOtherParts } from '../../room/otherParts'

  /**
   * The form for joining while a class is running. It asks for the name that the class will see,
   * and offers to watch instead of voting.
   */
  const { session } = useApp()
  const { notices } = useOtherParts()
  /** How often the list of students is refreshed while the form is shown. */
  const REFRESH_INTERVAL_MS = 2000
  const board = $derived(openClass.board)
  const hasClass = $derived(board !== null)
  const checked = $derived(checkDisplayName(name))
  let onlyWatches = $state(session.settings.role === 'light')

  async function refresh(): Promise<void> {
    const update = await findClass()
    if (update === null || session.tab.phase === 'starting' || session.live) return
    rememberDiscoveredClass(update)
    openClass.board = update.board
    if (update.board) session.tab.prepare()
  }
  void refresh()
  $effect(() => (hasClass ? allowAwakeVideoOnTap() : undefined))
  $effect(() => {
    if (!hasClass) return
    const timer = setInterval(() => document.hidden || void refresh(), REFRESH_INTERVAL_MS)
    return () => clearInterval(timer)
  })

  async function join(wanted: string): Promise<string> {
    if (onlyWatches !== (session.settings.role === 'light'))
      session.settings.change({ role: onlyWatches ? 'light' : null })
    if (board) rememberNamedRoom(board.networkId)
    if (board && !board.isOver) void session.tab.enterClass(board.networkId)
    // Load the code that connects to the class while the node is starting.
    void notices().catch(() => undefined)
    const formerToken = returning('proof')
    if (formerToken !== null) setPlaceClaim({ isReturning: true, formerToken })
    forgetReturn()
    rememberClassName(wanted)
    // The node gets a generated name, because anyone can read the chain.
    void session.tab.join()
    void announceName(session.tab, wanted).catch(() => undefined)
    return ''
  }
</script>

{#if board}
  <div class="card">
    <p class="small muted">{s.in(board.joinCode, headcountOf(board).here)}</p>
    {#if board.isClosed}<p class="caution">{s.closed}</p>{/if}
    <NameForm bind:name action={s.join(checked.ok ? checked.value : '')} onsubmit={join}>
      <label class="watch">
        <input type="checkbox" bind:checked={onlyWatches} />
        <span>{s.watchChoice} <span class="small muted below">{s.watchChoiceMore}</span></span>
      </label>
    </NameForm>
    <a class="small" href="#/check">{t.checkConnection}</a>
  </div>
{/if}

<style>
  .card {
    display: grid;
    flex: 1 1 100%;
    gap: var(--gap-1);
    border-color: var(--accent);
  }
  a {
    justify-self: start;
    align-content: center;
    min-height: var(--target);
  }
  .watch {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: var(--gap-3);
    margin-top: var(--gap-2);
  }
</style>
