<script lang="ts">
  import { tick } from 'svelte'
  import { testnetText as text } from '../../i18n/testnet'
  import { useApp } from '../../shell/appContext'
  import ChaosRoomCard from './ChaosRoomCard.svelte'
  import RoomNodesCard from './RoomNodesCard.svelte'
  import RunningTestnet from './RunningTestnet.svelte'
  import StartCard from './StartCard.svelte'
  import RemoveDialog from './RemoveDialog.svelte'
  import { openChaosRoom, openTestnet, type Testnet } from './testnet.svelte'
  import '../../ui/cards.css'

  /** The Testnet screen, which starts and controls a network of real nodes in this browser. */
  const { session } = useApp()
  let testnet = $state.raw<Testnet | null>(null)
  let isConfirming = $state(false)
  let heading: HTMLElement
  queueMicrotask(() => (testnet = openTestnet(session)))

  /** Runs an operation that removes the focused button, and moves the focus to the heading. */
  async function run(operation: Promise<void>) {
    await tick()
    heading.focus()
    await operation
  }
</script>

<div class="stack">
  <h1 tabindex="-1" bind:this={heading}>{text.heading}</h1>
  <p class="muted">{text.intro}</p>
</div>
{#if testnet !== null}
  {@const net = testnet}
  {#if net.problem !== ''}<p class="card error" role="alert">{net.problem}</p>{/if}
  {#if net.isJoined}
    <RunningTestnet testnet={net} onleave={() => run(net.leave())} onremove={() => (isConfirming = true)} />
  {:else if net.task !== null}
    <p class="card" role="status">{text.busy[net.task]}</p>
  {:else}
    <div class="cards spaced" style:--first="1.2fr">
      {#if net.plan === null}
        <StartCard onstart={size => run(net.create(size))} />
      {:else if net.plan.isRemoved}
        <section class="card" aria-labelledby="testnet-state">
          <h2 id="testnet-state">{text.halfRemoved.heading}</h2>
          <p>{text.halfRemoved.note}</p>
          <p><button class="button" type="button" onclick={() => run(net.remove())}>{text.remove}</button></p>
        </section>
      {:else}
        <section class="card" aria-labelledby="testnet-state">
          <h2 id="testnet-state">{text.stored.heading}</h2>
          <p>{text.stored.note}</p>
          <div class="actions">
            <button class="button primary" type="button" onclick={() => run(net.join())}>{text.stored.join}</button>
            <button class="button danger" type="button" aria-haspopup="dialog" onclick={() => (isConfirming = true)}
              >{text.remove}</button
            >
          </div>
        </section>
      {/if}
      <RoomNodesCard />
      <ChaosRoomCard room={openChaosRoom(session)} />
    </div>
  {/if}
  {#if isConfirming}
    <RemoveDialog
      onclose={() => (isConfirming = false)}
      onconfirm={() => {
        isConfirming = false
        void run(net.remove())
      }}
    />
  {/if}
{/if}
