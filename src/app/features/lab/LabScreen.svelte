<script lang="ts">
  import { untrack } from 'svelte'
  import { parseLabLink } from '../../../bridge/labLink'
  import { t } from '../../i18n'
  import { useApp } from '../../shell/appContext'
  import type { Route } from '../../shell/routes'
  import Workspace from './Workspace.svelte'
  import AvatarProvider from './AvatarProvider.svelte'
  import { LEVELS } from './levels/levels'
  import LabTabs from './LabTabs.svelte'
  import { parseLabPath } from './labRoutes'
  import CourseMap from './lessons/CourseMap.svelte'
  import RoomReplay from './roomReplay/RoomReplay.svelte'

  /**
   * The Lab screen. It offers rewindable simulations of real nodes (free experiments, levels,
   * lessons and flawed rules), the protocol workbench, and a replay of the real room's last few minutes.
   */
  let { route }: { route: Extract<Route, { screen: 'lab' }> } = $props()

  const ATTACK_SCREENS = {
    'double-spend': () => import('./attacks/DoubleSpendScreen.svelte'),
    'selfish-mining': () => import('./attacks/SelfishMiningScreen.svelte')
  }

  const { session } = useApp()
  // When the user navigates away, `route` changes before this screen is destroyed. Keep showing the
  // last lab route until then.
  let lastLabRoute = untrack(() => route)
  const shownRoute = $derived.by(() => {
    if ((route as Route).screen === 'lab') lastLabRoute = route
    return lastLabRoute
  })
  const page = $derived(parseLabPath(shownRoute.path))
</script>

{#if page.show === 'room'}
  <RoomReplay />
{:else}
  <AvatarProvider joinIndices={parseLabLink(shownRoute.query)?.cast?.places}>
    {#if page.show === 'levels' || page.show === 'lessons'}<LabTabs here="#/lab/{page.show}" />{/if}
    {#if page.show === 'levels' || page.show === 'lessons'}
      <CourseMap />
    {:else if page.show === 'lesson'}
      {#await import('./lessons/LessonScreen.svelte')}
        <p class="muted">{t.loadingScreen}</p>
      {:then { default: LessonScreen }}
        {#key page.slug}<LessonScreen slug={page.slug} />{/key}
      {:catch}
        <h1 tabindex="-1">{t.screenFailed}</h1>
      {/await}
    {:else if page.show === 'chain'}
      {#await import('./longestChain/ChainWorkspace.svelte')}
        <p class="muted">{t.loadingScreen}</p>
      {:then { default: ChainWorkspace }}
        {#key shownRoute}<ChainWorkspace {session} query={shownRoute.query} withBft={page.withBft} />{/key}
      {:catch}
        <h1 tabindex="-1">{t.screenFailed}</h1>
      {/await}
    {:else if page.show === 'double-spend' || page.show === 'selfish-mining'}
      {#key shownRoute}
        {#await ATTACK_SCREENS[page.show]()}
          <p class="muted">{t.loadingScreen}</p>
        {:then { default: AttackScreen }}
          <AttackScreen {session} query={shownRoute.query} />
        {:catch}
          <h1 tabindex="-1">{t.screenFailed}</h1>
        {/await}
      {/key}
    {:else if page.show === 'workbench'}
      {#await import('./workbench/WorkbenchScreen.svelte')}
        <p class="muted">{t.loadingScreen}</p>
      {:then { default: WorkbenchScreen }}
        <WorkbenchScreen id={page.id} bugId={page.bugId} />
      {:catch}
        <h1 tabindex="-1">{t.screenFailed}</h1>
      {/await}
    {:else if page.show === 'exercise'}
      {#await import('./workbench/exercises/ExerciseScreen.svelte')}
        <p class="muted">{t.loadingScreen}</p>
      {:then { default: ExerciseScreen }}
        <ExerciseScreen id={page.id} />
      {:catch}
        <h1 tabindex="-1">{t.screenFailed}</h1>
      {/await}
    {:else if page.show === 'rules' || page.show === 'rule'}
      {#await import('./flawedRules/FlawedRulesScreen.svelte')}
        <p class="muted">{t.loadingScreen}</p>
      {:then { default: FlawedRulesScreen }}
        {#key shownRoute.path}<FlawedRulesScreen {session} rule={page.show === 'rule' ? page : null} />{/key}
      {:catch}
        <h1 tabindex="-1">{t.screenFailed}</h1>
      {/await}
    {:else}
      <!-- The workspace rewrites the address, so even a navigation to its first address must reopen it. -->
      {#key shownRoute}<Workspace
          {session}
          query={shownRoute.query}
          level={page.show === 'level' ? LEVELS[page.number - 1]! : null}
        />{/key}
    {/if}
  </AvatarProvider>
{/if}
