<script lang="ts">
  import { onMount } from 'svelte'
  import type { SimApi } from '../../../../../bridge/api'
  import { courseText, sceneText as text } from '../../../../i18n/course/screen'
  import SegmentedControl from '../../../../ui/SegmentedControl.svelte'
  import type { SceneState } from '../lessonState.svelte'
  import StoryPlayer from './StoryPlayer.svelte'

  /** A lesson's scene. It shows the situation until the prediction is made, and its control once it has been watched. */
  let {
    scene,
    api,
    workerFailure,
    isLocked,
    onend
  }: { scene: SceneState; api: SimApi; workerFailure: string | null; isLocked: boolean; onend: () => void } = $props()

  let element: HTMLElement
  let player = $state<StoryPlayer>()
  const { label, options } = $derived(scene.control)
  const failure = $derived(workerFailure ?? scene.failure)
  onMount(() => void (scene.isCurrent || scene.load(api, scene.option)))

  export function play() {
    player?.focus()
    element.scrollIntoView({ block: 'nearest' })
  }
</script>

<div class="scene stack" bind:this={element} aria-busy={!scene.isCurrent}>
  {#if scene.story !== null}
    <StoryPlayer
      bind:this={player}
      story={scene.story}
      bind:index={scene.index}
      {isLocked}
      onend={scene.option === scene.firstOption ? onend : undefined}
    />
  {:else if failure === null}
    <p class="waiting muted" role="status">{text.loading}<progress aria-label={text.loading}></progress></p>
  {/if}
  {#if failure !== null}<p class="caution" role="alert">{courseText.failed(failure)}</p>{/if}
  {#if scene.isWatched && scene.story !== null}
    <div class="change stack">
      <p class="small"><b>{text.change}</b> {label}</p>
      <div class="flow">
        <SegmentedControl
          {label}
          options={Object.entries(options)}
          bind:value={() => scene.option, option => void scene.load(api, option)}
        />
        {#if !scene.isCurrent && failure === null}<progress aria-label={courseText.running}></progress>{/if}
      </div>
      <p class="small"><a class="moment" href={scene.story.href}>{scene.story.hrefLabel ?? text.lab}</a></p>
    </div>
  {/if}
</div>

<style>
  .scene {
    scroll-margin-block: var(--gap-2) calc(var(--bottom-bar, 3.6rem) + var(--gap-2));
  }
  .waiting {
    display: grid;
    place-content: center;
    gap: var(--gap-2);
    aspect-ratio: 340 / 360;
    border-radius: var(--radius-small);
    background: var(--ground);
  }
  progress {
    accent-color: var(--accent);
  }
  .change {
    margin-top: var(--gap-1);
    padding-top: var(--gap-2);
    border-top: 1px solid var(--line);
  }
  @media print {
    .change :global(:is(label:not(.chosen), b, a)) {
      display: none;
    }
  }
</style>
