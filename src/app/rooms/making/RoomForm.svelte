<script lang="ts">
  import { onMount } from 'svelte'
  import { BLOCK_INTERVALS_MS, MAX_TITLE_LENGTH, ROOM_FAMILIES } from '#shared/rooms/roomSettings'
  import type { RoomSettings } from '#shared/rooms/roomSettings'
  import type { MadeRoom } from '#shared/rooms/roomsApi'
  import { interval } from '#app/i18n/format'
  import { makeRoomText as text } from '#app/i18n/rooms/makeRoom'
  import { describeRules } from '#app/ui/familyText'
  import { PendingRequest } from '../pendingRequest.svelte.ts'
  import RequestStatus from '../RequestStatus.svelte'
  import { interruptedSettings, submitOnce } from './formMemory.ts'
  import type { RoomMaker } from './roomMaker.ts'

  /** Asks for a new room's title and options, and states its terms. */
  let { maker, onmade }: { maker: RoomMaker; onmade: (room: MadeRoom) => void } = $props()
  const id = $props.id()
  /** A larger allowance is not worth a sentence. */
  const FEW_ROOMS = 5

  const earlier = interruptedSettings()
  let title = $state(earlier?.title ?? '')
  let family = $state(earlier?.family)
  let blockIntervalMs = $state(earlier?.blockIntervalMs)
  let isAnchored = $state(earlier?.isAnchored ?? true)
  let titleField: HTMLInputElement
  const request = new PendingRequest()
  const { terms } = $derived(maker)

  const send = (settings: RoomSettings) => request.send(() => submitOnce(settings, maker), onmade)
  onMount(() => void (earlier && send(earlier)))

  function submit(event: SubmitEvent) {
    event.preventDefault()
    const settings: RoomSettings = { title: title.trim(), family, blockIntervalMs, isAnchored }
    if (settings.title !== '') return send(settings)
    request.failure = text.noTitle
    return titleField.focus()
  }
</script>

<form class="card stack wide" onsubmit={submit}>
  <div class="field">
    <label for="{id}-title">{text.title}</label>
    <input
      id="{id}-title"
      dir="auto"
      autocomplete="off"
      maxlength={MAX_TITLE_LENGTH}
      placeholder={text.titleExample}
      aria-describedby="{id}-title-hint"
      bind:this={titleField}
      bind:value={title}
    />
    <p class="small muted" id="{id}-title-hint">{text.titleHint}</p>
  </div>
  <details>
    <summary>{text.options}</summary>
    <div class="stack wide">
      <div class="field">
        <label for="{id}-family">{text.family}</label>
        <select id="{id}-family" aria-describedby="{id}-family-hint" bind:value={family}>
          <option value={undefined}>{text.standard}</option>
          {#each ROOM_FAMILIES as name (name)}
            <option value={name}>{describeRules({ family: name, mode: '' })}</option>
          {/each}
        </select>
        <p class="small muted" id="{id}-family-hint">{text.familyHint}</p>
      </div>
      <div class="field">
        <label for="{id}-pace">{text.pace}</label>
        <select id="{id}-pace" aria-describedby="{id}-pace-hint" bind:value={blockIntervalMs}>
          <option value={undefined}>{text.standard}</option>
          {#each BLOCK_INTERVALS_MS as ms (ms)}<option value={ms}>{interval(ms)}</option>{/each}
        </select>
        <p class="small muted" id="{id}-pace-hint">{text.paceHint}</p>
      </div>
      <div>
        <label class="check">
          <input type="checkbox" aria-describedby="{id}-anchor-hint" bind:checked={isAnchored} />
          {text.anchor}
        </label>
        <p class="small muted" id="{id}-anchor-hint">{text.anchorHint}</p>
      </div>
    </div>
  </details>
  {#if terms.lifetimeDays !== null}<p class="caution">{text.lifetime(terms.lifetimeDays)}</p>{/if}
  <p class="small muted">
    {#if terms.lifetimeDays === null}{text.stays}{/if}
    {text.limits(terms)}
    {#if !terms.keepsHistory}{text.recentBlocksOnly}{/if}
    {#if terms.roomsLeft <= FEW_ROOMS}{text.roomsLeft(terms.roomsLeft)}{/if}
  </p>
  <div class="flow">
    <button class="button primary" type="submit">{text.make}</button>
    <RequestStatus {request} busy={text.making} />
  </div>
</form>

<style>
  .field {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--gap-1);
  }
  label,
  summary {
    font-weight: 600;
  }
</style>
