<script lang="ts">
  import { allianceText } from '../../i18n/alliances'
  import { liveText as text } from '../../i18n/live'
  import { nodeText } from '../../i18n/node'
  import { useApp } from '../../shell/appContext'
  import { DEFAULT_ALLIANCE_TERMS } from '../alliances/defaultTerms'
  import { formatAmount } from '../../ui/formatAmount'
  import type { RingNode } from './ringLayout'
  import AmountForm from '../node/AmountForm.svelte'

  /**
   * The actions available for another node in the room: proposing an alliance and sending a
   * transfer.
   */
  let { node, onclose }: { node: RingNode; onclose: () => void } = $props()
  const { session, announcer } = useApp()

  const social = $derived(session.node.social)
  const alliance = $derived(
    social?.alliances.find(
      ({ status, members, mine }) =>
        mine &&
        (status === 'offered' || status === 'active') &&
        members.some(({ publicKey }) => publicKey === node.publicKey)
    ) ?? null
  )
  let failure = $state('')
  $effect(() => session.tab.social.subscribe())

  async function proposeAlliance() {
    const terms =
      social?.suggestions.find(({ publicKey }) => publicKey === node.publicKey)?.terms ?? DEFAULT_ALLIANCE_TERMS
    const result = await session.tab.submit({
      kind: 'propose-alliance',
      members: [node.publicKey],
      purpose: 'blockProduction',
      label: '',
      terms
    })
    failure = result.ok ? '' : result.message
    if (result.ok) announcer.announceNow(allianceText.propose.sent(node.name))
  }
</script>

{#if alliance === null}
  <p><button class="button primary" type="button" onclick={proposeAlliance}>{text.ask}</button></p>
{:else if alliance.status === 'active'}
  <p>{text.allied}</p>
{:else if alliance.signedByMe}
  <p>{text.asked(node.name)}</p>
{:else}
  <p><a class="button primary" href="#/alliances" onclick={onclose}>{text.answer(node.name)[0]}</a></p>
{/if}
{#if failure !== ''}<p class="error" role="alert">{failure}</p>{/if}
<section class="stack" aria-label={text.give(node.name)}>
  <h3>{text.give(node.name)}</h3>
  <AmountForm
    id="give"
    actions={[{ kind: 'transfer', text: nodeText.transferDo }]}
    intent={(kind, amount) => ({ kind, to: node.publicKey, amount })}
    describeSent={(_, amount) => nodeText.sentTransfer(amount, node.name)}
  />
  {#if session.node.me}<p class="muted small">{text.owned(formatAmount(session.node.me.balance))}</p>{/if}
</section>
