<script lang="ts">
  import { onMount } from 'svelte'
  import type { SimApi } from '#shared/api'
  import { courseText, sceneText as text } from '#app/i18n/course/screen'
  import SegmentedControl from '#app/ui/SegmentedControl.svelte'
  import type { SceneState } from '../lessonState.svelte.ts'
  import ScenePicture from './ScenePicture.svelte'
  import StoryPlayer from './StoryPlayer.svelte'

  /** A lesson's scene. It shows the situation until the prediction is made, and its control once it has been watched. */
  let {
    scene,
    api,
    workerFailure,
    isLocked,
    onend
  }: { scene: SceneState; api: SimApi; workerFailure: string | null; isLocked: boolean; onend: () => void } = $props()

  let player = $state<StoryPlayer>()
  const { label, options } = $derived(scene.control)
  const failure = $derived(workerFailure ?? scene.failure)
  onMount(() => void (scene.isCurrent || scene.load(api, scene.option)))

  export const focus = () => player?.focus()
</script>

<div class="scene stack" aria-busy={!isLocked && !scene.isCurrent}>
  {#if isLocked || scene.story === null}
    <div class="opening"><ScenePicture picture={scene.opening} /></div>
  {:else}
    <StoryPlayer
      bind:this={player}
      story={scene.story}
      bind:index={scene.index}
      activity={scene.activity}
      onend={scene.option === scene.firstOption ? onend : undefined}
    />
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
  .opening {
    --picture-height: clamp(13rem, 100dvh - 16.5rem, 24rem);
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
