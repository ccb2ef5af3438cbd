<script lang="ts">
  import { untrack, type Component } from 'svelte'
  import { parseLabLink } from '#shared/lab/labLink'
  import { commonText } from '../i18n/index.ts'
  import FailedPart from '../ui/FailedPart.svelte'
  import { useApp } from '../session/appContext.ts'
  import type { Route } from '../session/navigation/routes.ts'
  import Workspace from '../lab/Workspace.svelte'
  import AvatarProvider from '../lab/AvatarProvider.svelte'
  import WayBack from '../ui/WayBack.svelte'
  import { parseLabPath } from '../lab/labRoutes.ts'
  import RoomReplay from '../lab/roomReplay/RoomReplay.svelte'

  /**
   * The Lab screen. It offers rewindable simulations of real nodes (free experiments, levels,
   * lessons and flawed rules), the protocol workbench, and a replay of the real room's last few minutes.
   */
  let { route }: { route: Extract<Route, { screen: 'lab' }> } = $props()

  const { session } = useApp()
  // When the user navigates away, `route` changes before this screen is destroyed. Keep showing the
  // last lab route until then.
  let lastLabRoute = untrack(() => route)
  const shownRoute = $derived.by(() => {
    if ((route as Route).screen === 'lab') lastLabRoute = route
    return lastLabRoute
  })
  const page = $derived(parseLabPath(shownRoute.path))
  const query = $derived(shownRoute.query)

  // The front page's simulation is out of sight, and would slow down the lab's.
  $effect(() => {
    const showDemo = (isVisible: boolean) => untrack(() => session.live || session.simulation.setVisible(isVisible))
    void showDemo(false)
    return () => void showDemo(true)
  })
</script>

{#snippet lazy<Props extends Record<string, unknown>>(module: Promise<{ default: Component<Props> }>, props: Props)}
  {#await module}
    <p class="muted">{commonText.loadingScreen}</p>
  {:then { default: Screen }}
    <Screen {...props} />
  {:catch}
    <FailedPart isScreen />
  {/await}
{/snippet}

{#if !['lesson', 'lessons', 'levels'].includes(page.show)}<WayBack />{/if}
<AvatarProvider faces={parseLabLink(query)?.cast?.places}>
  {#if page.show === 'workbench'}
    {@render lazy(import('../workbench/WorkbenchScreen.svelte'), { id: page.id, bugId: page.bugId })}
  {:else if page.show === 'exercise'}
    {@render lazy(import('../course/exercises/ExerciseScreen.svelte'), { id: page.id })}
  {:else if page.show === 'assignment'}
    {@render lazy(import('../workbench/AssignmentScreen.svelte'), { packed: page.packed })}
  {:else}
    <!-- These screens read their address once and may rewrite it, so every navigation reopens them. -->
    {#key shownRoute}
      {#if page.show === 'room'}
        <RoomReplay />
      {:else if page.show === 'levels' || page.show === 'lessons'}
        {@render lazy(import('../course/lessons/CourseMap.svelte'), { listsLevels: page.show === 'levels' })}
      {:else if page.show === 'lesson'}
        {@render lazy(import('../course/lessons/LessonScreen.svelte'), { slug: page.slug, query })}
      {:else if page.show === 'chain'}
        {@render lazy(import('../lab/longestChain/ChainWorkspace.svelte'), { query, withBft: page.withBft })}
      {:else if page.show === 'double-spend'}
        {@render lazy(import('../lab/attacks/DoubleSpendScreen.svelte'), { query })}
      {:else if page.show === 'selfish-mining'}
        {@render lazy(import('../lab/attacks/SelfishMiningScreen.svelte'), { query })}
      {:else if page.show === 'rules'}
        {@render lazy(import('../lab/flawedRules/FlawedRuleList.svelte'), {})}
      {:else if page.show === 'rule'}
        {@render lazy(import('../lab/flawedRules/FlawedRuleWorkspace.svelte'), { id: page.id, seed: page.seed })}
      {:else}
        {const level = $derived(page.show === 'level' ? page.level : null)}
        <Workspace {query} {level} opensEditor={page.show === 'proposer-rule'} />
      {/if}
    {/key}
  {/if}
</AvatarProvider>
