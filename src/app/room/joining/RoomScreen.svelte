<script lang="ts">
  import { checkpointText } from '../../i18n/node/checkpoint.ts'
  import { joinText } from '../../i18n/room/joinRoom.ts'
  import { dropNameIfInUse } from '../../session/inheritedName.ts'
  import { useApp } from '../../session/appContext.ts'
  import { roomHref, type Route } from '../../session/navigation/routes.ts'
  import { chosenName, joinUnderChosenName, nameToJoinUnder, selectSuggestion } from './chosenName.svelte.ts'
  import { shortHash } from '../../i18n/format.ts'
  import JoinPanel from './JoinPanel.svelte'
  import WithheldName from './WithheldName.svelte'
  import { onChainNote } from '../../ui/nameFeedback.ts'
  import NameInput from '../../ui/NameInput.svelte'

  /**
   * The screen that a room link or QR code opens. It describes the room and lets the user join with
   * one tap.
   */
  let { route }: { route: Extract<Route, { screen: 'room' }> } = $props()
  const { session, router } = useApp()

  const damaged = $derived(route.checkpoint === 'damaged')
  const checkpoint = $derived(route.checkpoint === 'damaged' ? null : route.checkpoint)
  const room = $derived({ networkId: route.networkId, relays: route.relays, checkpoint })
  const hrefWithoutCheckpoint = $derived(roomHref(route.networkId, route.relays))
  const isInRoom = $derived(session.live && session.node.status?.networkId === route.networkId)
  let hasSubmitted = $state(false)
  const registeredName = $derived(nameToJoinUnder(session))

  const checkName = () => void dropNameIfInUse(session, route.networkId)
  $effect(checkName)

  async function join(event: SubmitEvent) {
    event.preventDefault()
    const outcome = await joinUnderChosenName(session, room, () => (hasSubmitted = true))
    // The class's form is on the first screen of a tab that has no node.
    if (outcome === 'class') await session.tab.stop()
    if (outcome === 'class' || (outcome === 'started' && session.live)) router.go('#/')
  }
</script>

<!-- Another tab may have joined while this one was in the background. -->
<svelte:window onfocus={checkName} />

<div class="room stack far">
  <h1 tabindex="-1">{joinText.heading}</h1>
  <section class="card stack far">
    <p>{joinText.intro}</p>
    {#if checkpoint}
      <dl class="stack">
        <div>
          <dt>{checkpointText.heading}</dt>
          <dd>
            <span>{checkpointText.block(checkpoint.height)}</span><code title={checkpoint.hash}>
              {shortHash(checkpoint.hash, 16)}
            </code>
          </dd>
        </div>
      </dl>
    {/if}
    {#if damaged}
      <p class="error" role="alert">{checkpointText.damaged}</p>
      <a class="button" href={hrefWithoutCheckpoint}>{checkpointText.without}</a>
    {:else if isInRoom}
      <p>{checkpoint ? checkpointText.running : joinText.already}</p>
      <a class="button primary" href="#/">{joinText.goNow}</a>
    {:else if !hasSubmitted || session.tab.phase === 'simulation'}
      {#if checkpoint}<p>{checkpointText.trusts}</p>{/if}
      <form class="stack" onsubmit={join} novalidate>
        {#if session.settings.name === null}
          <label for="room-name">{joinText.name}</label>
          <NameInput
            id="room-name"
            autocomplete="nickname"
            enterkeyhint="go"
            note={`${joinText.nameNote} ${onChainNote(chosenName.typed)}`.trim()}
            onclick={selectSuggestion}
            bind:value={chosenName.typed}
            bind:rejection={chosenName.rejection}
          />
        {/if}
        <button class="button primary" type="submit">
          {session.live ? joinText.switch(registeredName) : joinText.join(registeredName)}
        </button>
        <WithheldName />
      </form>
      <p class="muted small">{joinText.note}</p>
      {#if checkpoint}
        <p class="small"><a href={hrefWithoutCheckpoint}>{checkpointText.without}</a></p>
      {/if}
    {/if}
    <details>
      <summary>{joinText.details}</summary>
      <dl class="stack">
        <div>
          <dt>{joinText.network}</dt>
          <dd><code title={route.networkId}>{shortHash(route.networkId, 16)}</code></dd>
        </div>
        <div>
          <dt>{joinText.through}</dt>
          <dd>
            {#each route.relays as relay (relay)}<code>{relay}</code>{:else}{joinText.noRelay}{/each}
          </dd>
        </div>
      </dl>
    </details>
  </section>
  {#if hasSubmitted && session.tab.phase !== 'simulation'}<JoinPanel />{/if}
</div>

<style>
  .room {
    max-width: 40rem;
    margin-inline: auto;
  }
  label {
    font-weight: 600;
  }
  summary {
    color: var(--muted);
  }
  dl div {
    display: grid;
    grid-template-columns: 6rem 1fr;
    gap: var(--gap-3);
  }
  dt {
    color: var(--muted);
  }
  dd {
    display: grid;
    min-width: 0;
  }
  .button {
    min-height: 56px;
    font-size: var(--step-1);
  }
</style>
