<script lang="ts">
  import { untrack } from 'svelte'
  import { linkOf } from '../../bridge/labLink'
  import { useApp } from '../context'
  import type { Route } from '../routes'
  import Bench from '../lab/Bench.svelte'
  import Faces from '../lab/Faces.svelte'
  import { LEVELS } from '../lab/levels/levels'
  import Lessons from '../lab/lessons/Lessons.svelte'
  import { pageOf } from '../lab/pages'
  import LevelMap from '../lab/levels/LevelMap.svelte'
  import RoomPast from '../lab/room/RoomPast.svelte'
  import RuleBench from '../lab/written/RuleBench.svelte'

  /**
   * The Lab screen. It offers rewindable simulations of real nodes (free experiments, levels,
   * lessons and flawed rules) and a replay of the real room's last few minutes.
   */
  let { route }: { route: Extract<Route, { screen: 'lab' }> } = $props()

  const { session } = useApp()
  // When the user navigates away, `route` changes before this screen is destroyed. Keep showing the
  // last lab route until then.
  let last = untrack(() => route)
  const shown = $derived.by(() => {
    if ((route as Route).screen === 'lab') last = route
    return last
  })
  const page = $derived(pageOf(shown.path))
</script>

{#if page.show === 'room'}
  <RoomPast />
{:else}
  <Faces places={linkOf(shown.query)?.cast?.places}>
    {#if page.show === 'levels'}
      <LevelMap />
    {:else if page.show === 'lessons' || page.show === 'lesson'}
      {#key shown.path}<Lessons {session} number={page.show === 'lesson' ? page.number : null} />{/key}
    {:else if page.show === 'rules' || page.show === 'rule'}
      {#key shown.path}<RuleBench {session} id={page.show === 'rule' ? page.id : null} seed={page.show === 'rule' ? page.seed : null} />{/key}
    {:else}
      {#key `${shown.path}?${shown.query}`}<Bench {session} query={shown.query} level={page.show === 'level' ? LEVELS[page.number - 1]! : null} />{/key}
    {/if}
  </Faces>
{/if}
