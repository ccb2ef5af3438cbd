<script lang="ts">
  import { classText } from '#app/i18n/class/classroom'
  import { teacherText as text } from '#app/i18n/class/teacherScreen'
  import { thisRoomText } from '#app/i18n/rooms/thisRoom'
  import { thisRoom } from '#app/session/thisRoom.svelte.js'
  import Confirmation from '#app/ui/Confirmation.svelte'
  import FailedPart from '#app/ui/FailedPart.svelte'
  import AddressPicker from '../address/AddressPicker.svelte'
  import { urlOfAddress } from '../address/classAddress.ts'
  import { rulesText } from '../boardText.ts'
  import type { ClassClient, SendCommand } from '../classClient.svelte.ts'
  import { attendanceText, voterCountText } from '../classStatus.ts'
  import ClassCode from './ClassCode.svelte'
  import TeacherPhoneCode from './TeacherPhoneCode.svelte'

  /** The top of the teacher's screen: who is here, how to join, and the steps from one lesson or group to the next. */
  let { client, sendCommand }: { client: ClassClient; sendCommand: SendCommand } = $props()
  const board = $derived(client.board!)
  let confirming = $state<'end' | 'group' | null>(null)
  let isOpening = $state(false)
  let offersPhone = $state(false)
  let isManaging = $state(false)
  let manageButton = $state<HTMLElement>()
  const hasServer = $derived(client.advertised !== null)
  const room = $derived(thisRoom.info)

  /** The summaries tell each student whether their answer is right, which *Continue the class* cannot take back. */
  const isAnswering = $derived(
    board.question?.about === null && board.question.counts === null && board.question.answers > 0
  )
  $effect(() => {
    if (!isAnswering && confirming === 'end') confirming = null
  })

  function closePanel() {
    isManaging = false
    manageButton?.focus()
  }
  function toggleEnd() {
    confirming = null
    void sendCommand({ kind: 'end', back: board.isOver })
  }
  async function openNewGroup() {
    confirming = null
    isOpening = true
    await sendCommand({ kind: 'next' })
    isOpening = false
  }
</script>

<header class="stack">
  <div class="top flow apart">
    <div class="names">
      <a class="back" href="#/">‹ {classText.mainPage}</a>
      <div class="heading">
        <h1 tabindex="-1">{classText.title}</h1>
        {#if room?.title}<p class="muted truncate" dir="auto" title={room.title} translate="no">{room.title}</p>{/if}
      </div>
    </div>
    <div class="actions">
      <a class="button" href="#/class{client.projectorKey && `/projector=${client.projectorKey}`}" target="_blank">
        {classText.projector}
      </a>
      {#if client.advertised}
        <button
          class="button"
          type="button"
          onclick={() => sendCommand({ kind: 'invite', back: board.showsJoinCode === true })}
        >
          {board.showsJoinCode ? text.shrink : text.enlarge}
        </button>
        <button
          class="button phone"
          type="button"
          aria-expanded={offersPhone}
          onclick={() => (offersPhone = !offersPhone)}
        >
          {text.phone.open}
        </button>
      {/if}
      {#if board.isOver}
        <button class="button primary next-lesson" type="button" onclick={() => sendCommand({ kind: 'lesson' })}>
          {text.nextLesson}
        </button>
      {/if}
      <button class="button" type="button" onclick={() => (isAnswering ? (confirming = 'end') : toggleEnd())}>
        {board.isOver ? classText.goOn : classText.endClass}
      </button>
      {#if hasServer}
        <button
          class="button last"
          type="button"
          disabled={room === null}
          aria-expanded={isManaging}
          bind:this={manageButton}
          onclick={() => (isManaging = !isManaging)}
        >
          {text.thisRoom}
        </button>
      {:else}
        <button class="button last" type="button" disabled={isOpening} onclick={() => (confirming = 'group')}>
          {isOpening ? text.newGroup.opening : text.newGroup.open}
        </button>
      {/if}
    </div>
  </div>
  {#if room?.expiresAt}<p class="small caution">{thisRoomText.expiry(room.expiresAt)}</p>{/if}
  {#if isManaging && room && client.advertised}
    {#await import('#app/rooms/owner/OwnerPanel.svelte') then { default: OwnerPanel }}
      <OwnerPanel
        info={room}
        publicUrl={urlOfAddress(client.advertised.address)}
        secret={client.secret!}
        onrename={renamed => (thisRoom.info = renamed)}
        onclose={closePanel}
      />
    {:catch}
      <FailedPart />
    {/await}
  {/if}
  {#if offersPhone && client.advertised}
    <TeacherPhoneCode advertised={client.advertised} secret={client.secret!} onclose={() => (offersPhone = false)} />
  {/if}
  {#if confirming === 'end'}
    <Confirmation name={classText.endClass} labels={text.end} onyes={toggleEnd} onno={() => (confirming = null)}>
      <p>{text.end.sure}</p>
    </Confirmation>
  {:else if confirming === 'group'}
    <Confirmation
      name={text.newGroup.name}
      labels={text.newGroup}
      onyes={openNewGroup}
      onno={() => (confirming = null)}
    >
      <p>{text.newGroup.sure}</p>
      <p><strong>{text.newGroup.instead(board.isOver)}</strong></p>
    </Confirmation>
  {/if}
  <div>
    {#if board.address === ''}
      <p class="small muted">{classText.tabsOnly} <a href="#/" target="_blank">{classText.openTab}</a></p>
    {/if}
    {#if client.advertised}
      <AddressPicker {client} advertised={client.advertised} />
      {#if client.invitation}
        <ClassCode invitation={client.invitation} address={client.advertised.address} {sendCommand} />
      {/if}
    {/if}
    <p class="muted attendance">
      {attendanceText(board)}
      {#if board.pupils.length > 0}<strong>{voterCountText(board)}</strong>{/if}
      {rulesText(board)}
    </p>
  </div>
</header>

<style>
  header {
    grid-column: 1 / -1;
  }
  /* The sentence grows with the first student, which must not move the controls below it. */
  .attendance {
    max-width: none;
    min-height: 2lh;
  }
  @media (max-width: 599px) {
    .attendance {
      min-height: 3lh;
    }
  }
  .top {
    align-items: end;
  }
  /* The title arrives later and can be long, and must not move the buttons. */
  .names {
    flex: 1 1 12rem;
    min-width: 0;
  }
  .heading {
    display: flex;
    align-items: baseline;
    gap: var(--gap-3);
  }
  .heading p {
    font-size: var(--step-1);
    line-height: 1.2;
  }
  .back {
    display: inline-grid;
    align-items: center;
    min-height: var(--target);
  }
  h1 {
    font-size: var(--step-2);
  }
  /* Here the buttons start at the left. The place of *End the class* must go to the button that undoes it. */
  @media (max-width: 899px) {
    .next-lesson,
    .last {
      order: 1;
    }
  }
  /* This device is a phone already. */
  @media (pointer: coarse) and (max-width: 599px) {
    .phone {
      display: none;
    }
  }
</style>
