<script lang="ts">
  import type { ApiResult } from '#shared/apiResult'
  import { isExampleApp, type AppErrors, type AppFile, type AppSummary, type ClassApps } from '#shared/apps/apps'
  import type { AppCommand } from '#shared/apps/appSchemas'
  import type { ClassBoard } from '#shared/classroom/classroom'
  import { onMount, tick } from 'svelte'
  import { commonText } from '#app/i18n'
  import FailedPart from '#app/ui/FailedPart.svelte'
  import { classAppText as text } from '#app/i18n/class/classApps'
  import { fetchAppFile, readAppFile, sendAppCommand } from '../../apps/appRequests.ts'
  import FileButton from '../../apps/FileButton.svelte'
  import TeacherAppRow from './TeacherAppRow.svelte'

  interface Props {
    board: ClassBoard
    secret: string
    offerCount: number
    /** Those of the application on show. */
    errors: AppErrors | undefined
    onfailure: (message: string) => void
  }
  /**
   * Lets the teacher try, show, reset and withdraw applications. Nobody's code runs on this screen until the
   * teacher asks for it, so a reload always brings the controls back.
   */
  let { board, secret, offerCount = $bindable(), errors, onfailure }: Props = $props()
  /** How often the list is fetched, so that an offer appears while its student watches. */
  const POLL_MS = 2000

  let apps = $state.raw<ClassApps>({ hosted: [], offers: [] })
  /** The application below the list. It is tried if it has a file, and otherwise watched. */
  let opened = $state.raw<{ app: AppSummary; file: AppFile | null } | null>(null)
  /** The application with which the trial began. Its edits have other ids, but continue its game. */
  let trialId = $state('')
  const watched = $derived(opened?.file === null ? apps.hosted.find(({ id }) => id === opened?.app.id) : undefined)

  let offersHeading = $state<HTMLElement>()
  $effect(() => {
    offerCount = apps.offers.filter(({ author }) => author !== null).length
  })

  export function showOffers(): void {
    if (offersHeading) bringIntoView(offersHeading)
  }

  function valueOf<T>(result: ApiResult<T>): T | undefined {
    onfailure(result.ok ? '' : result.message)
    return result.ok ? result.value : undefined
  }

  async function send(command: AppCommand): Promise<void> {
    apps = valueOf(await sendAppCommand(secret, command)) ?? apps
    // A trial's two nodes would keep the teacher's device busy for the rest of the lesson.
    if (opened?.file && 'id' in command && command.id === opened.app.id) opened = null
  }

  async function tryApp(app: AppSummary): Promise<void> {
    const file = isExampleApp(app.id)
      ? valueOf(await fetchAppFile(app.id))
      : valueOf(await sendAppCommand(secret, { kind: 'read', id: app.id }))?.file
    if (file === undefined) return
    if (app.id !== opened?.app.id || opened.file === null) trialId = app.id
    opened = { app, file }
  }

  /** The list tells namesakes apart by a number or a file name in brackets, which can change during a trial. */
  const withoutSuffix = (title: string): string => title.replace(/ \(.*\)$/, '')

  function isEditOfTriedFile({ title }: AppSummary, { fileName }: AppFile): boolean {
    return opened?.file?.fileName === fileName && withoutSuffix(opened.app.title) === withoutSuffix(title)
  }

  async function add(picked: File): Promise<void> {
    const file = valueOf(await readAppFile(picked))
    if (file === undefined) return
    const staged = valueOf(await sendAppCommand(secret, { kind: 'stage', file }))
    if (staged === undefined) return
    apps = staged
    const app = staged.offers.findLast(({ author }) => author === null)
    if (app !== undefined && isEditOfTriedFile(app, file)) opened = { app, file }
    await tick()
    showOffers()
  }

  /** The lesson card reports a lost server. */
  async function poll(): Promise<void> {
    const before = apps
    const list = await sendAppCommand(secret, { kind: 'list' })
    if (list.ok && apps === before) apps = list.value
  }

  onMount(() => {
    void poll()
    const timer = setInterval(() => void poll(), POLL_MS)
    return () => clearInterval(timer)
  })

  function bringIntoView(heading: HTMLElement): void {
    heading.focus()
    heading.scrollIntoView()
  }
</script>

{#snippet panelHeading(title: string)}
  <div class="flow apart">
    <h3 tabindex="-1" {@attach bringIntoView}>{title}</h3>
    <button class="button" type="button" onclick={() => (opened = null)}>{commonText.close}</button>
  </div>
{/snippet}

<section class="card stack wide" aria-label={text.heading}>
  <h2>{text.heading}</h2>
  <p class={board.isOver ? 'caution' : 'muted'}>{board.isOver ? text.classOver : text.more}</p>
  <ul>
    {#each apps.hosted as app (app.id)}
      <TeacherAppRow
        {app}
        {send}
        status={app.id === board.app?.id ? 'shown' : 'hosted'}
        errors={app.id === board.app?.id ? errors : undefined}
        ontry={() => tryApp(app)}
        onwatch={() => (opened = { app, file: null })}
      />
    {/each}
  </ul>
  <p class="flow"><FileButton label={text.add} onfile={add} /> <span class="small muted">{text.noOffers}</span></p>
  {#if apps.offers.length > 0}
    <h3 tabindex="-1" bind:this={offersHeading}>{text.offers}</h3>
    <ul class="offers">
      {#each apps.offers as app (app.id)}
        <TeacherAppRow {app} {send} status="offered" ontry={() => tryApp(app)} />
      {/each}
    </ul>
  {/if}
  {#if opened?.file}
    {const app = $derived(opened.app)}
    {const file = $derived(opened.file)}
    {@render panelHeading(text.trying(text.credit(app.title, app.author)))}
    {#await import('../../apps/Trial.svelte') then { default: Trial }}
      {#key trialId}<Trial {file} owner={trialId} />{/key}
    {:catch}
      <FailedPart />
    {/await}
  {:else if watched}
    {@render panelHeading(text.watching(watched.title))}
    {#await import('./WatchedApp.svelte') then { default: WatchedApp }}
      {#key watched.launch}<WatchedApp app={watched} {board} place="teacher" />{/key}
    {:catch}
      <FailedPart />
    {/await}
  {/if}
</section>

<style>
  .offers {
    overflow-y: auto;
    max-height: 24rem;
  }
  h3 {
    overflow-wrap: anywhere;
    outline: none;
    scroll-margin-top: var(--gap-6);
  }
</style>
