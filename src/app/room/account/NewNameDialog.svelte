<script lang="ts">
  import type { Status } from '#shared/views/status'
  import { commonText } from '../../i18n/index.ts'
  import { accountText } from '../../i18n/chain/account.ts'
  import { nodeText } from '../../i18n/node/node.ts'
  import { eraseAgent } from '../../session/node/replaceNode.ts'
  import { useApp } from '../../session/appContext.ts'
  import Dialog from '../../ui/Dialog.svelte'
  import NameInput from '../../ui/NameInput.svelte'
  import { nameProblem, onChainNote } from '../../ui/nameFeedback.ts'
  import { saveKey } from '../node/saveKey.ts'
  import { chosenName, classPresenceIn, joinUnderChosenName } from '../joining/chosenName.svelte.ts'

  /** Explains why a registered name is fixed, and replaces the key in order to join under another. */
  let { status, onclose }: { status: Status; onclose: () => void } = $props()
  const app = useApp()
  const { session } = app
  const text = accountText.name

  let name = $state('')
  let rejection = $state('')
  let isWorking = $state(false)

  async function joinAgain(event: SubmitEvent) {
    event.preventDefault()
    rejection = nameProblem(name)
    if (rejection !== '') return
    // Erasing forgets the room.
    const { room } = session.settings
    isWorking = true
    const presence = await classPresenceIn(session, room)
    if (presence !== 'none') {
      rejection = presence === 'class' ? text.isInClass : commonText.now.nameNotSent
      isWorking = false
      return
    }
    chosenName.typed = name
    await session.tab.leave()
    const erased = await eraseAgent(session, async () => {
      onclose()
      await joinUnderChosenName(session, room)
    })
    isWorking = false
    if (!erased.ok) rejection = erased.message
  }
</script>

<Dialog title={text.title} {onclose}>
  <p>{text.why}</p>
  {#if status.room.authority?.mine || session.settings.isInTestnet}
    <p class="caution">{text.isFounder}</p>
  {:else}
    <form class="stack" onsubmit={joinAgain}>
      <p class="caution">{text.cost(status.name)} {status.room.membership === 'invited' ? text.needsInvitation : ''}</p>
      <label for="new-name">{text.label}</label>
      <NameInput id="new-name" bind:value={name} bind:rejection note={onChainNote(name)} />
      <div class="actions">
        <button class="button danger" type="submit" disabled={isWorking}>{text.confirm}</button>
        <button class="button" type="button" onclick={() => saveKey(app)}>{nodeText.eraseKeep}</button>
      </div>
    </form>
  {/if}
</Dialog>
