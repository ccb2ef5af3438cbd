<script lang="ts">
  import { commonText } from '../../i18n/index.ts'
  import { goalText } from '../../i18n/room/goals.ts'
  import { largeRoomText, roleText } from '../../i18n/node/nodeRole.ts'
  import { useApp } from '../../session/appContext.ts'
  import CopyButton from '../../ui/CopyButton.svelte'
  import CompanyChaosButton from '../live/CompanyChaosButton.svelte'
  import { addBots } from '../live/bots.svelte.ts'
  import { leaderCut } from './leaderCut.svelte.ts'
  import { reachedGoals } from './reachedGoals.svelte.ts'
  import type { StepAction } from './step.ts'

  /** The control that carries out a step. `onact` is called when it is pressed, and `onpick` opens a node's dialog. */
  let {
    action,
    primary = false,
    onact,
    onpick
  }: { action: StepAction; primary?: boolean; onact?: () => void; onpick?: (publicKey: string) => void } = $props()
  const { session } = useApp()

  function act() {
    if (action.kind === 'addBots') void addBots(session, action.host)
    else if (action.kind === 'node') onpick?.(action.publicKey)
    else if (action.kind === 'dismiss') reachedGoals.dismissedWins.push(action.win)
    else if (action.kind === 'cutLeader') leaderCut.start()
    else if (action.kind === 'endCut') leaderCut.end(session)
    else void session.tab.changeRole('full')
    onact?.()
  }
</script>

{#if action.kind === 'link'}
  <a class={['button', { primary }]} href={action.href}>{action.label}</a>
{:else if action.kind === 'openChaos'}
  <CompanyChaosButton {primary} />
{:else if action.kind === 'copyKey'}
  <CopyButton text={session.node.status?.publicKey ?? ''} what={commonText.publicKey} label={goalText.copyKey} />
{:else}
  {const label = $derived('label' in action ? action.label : roleText.takePartNow)}
  {const makesFull = $derived(action.kind === 'addBots' || action.kind === 'becomeFull')}
  <button class={['button', { primary }]} type="button" onclick={act}>
    {largeRoomText.withDownload(label, makesFull ? session.tab.role.votingDownload : null)}
  </button>
{/if}
