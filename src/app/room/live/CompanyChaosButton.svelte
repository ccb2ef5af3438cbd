<script lang="ts">
  import { messageOf } from '#shared/text/errorMessage'
  import { chaosRoomText as text } from '../../i18n/room/company.ts'
  import { useApp } from '../../session/appContext.ts'
  import { hasBacking } from '../backing/hasBacking.ts'
  import { openClass } from '../../session/openClass.svelte.ts'
  import { useOtherParts } from '../otherParts.ts'

  /**
   * Moves this tab to a chaos testnet with bots. It is not offered there, in a room with backing, or during a class.
   * It opens Live unless it `stays`.
   */
  let {
    primary = false,
    stays = false,
    isExplained = false
  }: { primary?: boolean; stays?: boolean; isExplained?: boolean } = $props()
  const { session } = useApp()
  const { testnet: loadTestnets } = useOtherParts()
  let isOpening = $state(false)
  let problem = $state('')

  async function open() {
    isOpening = true
    problem = ''
    try {
      const testnet = (await loadTestnets()).openTestnet(session)
      await testnet.joinChaos()
      problem = testnet.problem
      if (problem === '' && !stays) location.hash = '#/'
    } catch (error) {
      problem = text.failed(messageOf(error))
    }
    isOpening = false
  }
</script>

{#if !session.settings.isInChaosRoom && !hasBacking(session.node.status) && openClass.board?.isOver !== false}
  <button class={['button', { primary }]} type="button" title={text.about} disabled={isOpening} onclick={open}>
    {isOpening ? text.opening : text.open}
  </button>
  {#if isExplained}<span class="small muted">{text.separate}</span>{/if}
  {#if problem !== ''}<span class="small error" role="alert">{problem}</span>{/if}
{/if}
