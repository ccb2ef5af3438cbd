<script lang="ts">
  import { allianceText } from '../../i18n/alliances'
  import { liveText as text } from '../../i18n/live'
  import { nodeText } from '../../i18n/node'
  import { useApp } from '../../shell/appContext'
  import AllianceList from '../alliances/AllianceList.svelte'
  import { DEFAULT_ALLIANCE_TERMS } from '../alliances/defaultTerms'
  import { formatAmount } from '../../ui/formatAmount'
  import { openAlliancesWith } from './ownAlliances'
  import type { RingNode } from './ringLayout'
  import AmountForm from '../node/AmountForm.svelte'

  /**
   * The actions available for another node in the room: proposing, answering or breaking an
   * alliance, and sending units as a transfer or as a payment for trust.
   */
  let { node }: { node: RingNode } = $props()
  const { session, announcer } = useApp()

  const social = $derived(session.node.social)
  const alliances = $derived(openAlliancesWith(social, node.publicKey))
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

{#if alliances.length === 0}
  <p><button class="button primary" type="button" onclick={proposeAlliance}>{text.ask}</button></p>
{:else}
  {#if alliances.some(({ status }) => status === 'active')}<p>{text.allied}</p>{/if}
  <AllianceList {alliances} disputable={social?.disputable ?? []} />
{/if}
{#if failure !== ''}<p class="error" role="alert">{failure}</p>{/if}
<section class="stack" aria-label={text.give(node.name)}>
  <h3>{text.give(node.name)}</h3>
  <AmountForm
    id="give"
    actions={[
      { kind: 'transfer', text: nodeText.transferDo },
      { kind: 'interact', text: text.pay }
    ]}
    intent={(kind, amount) =>
      kind === 'transfer' ? { kind, to: node.publicKey, amount } : { kind, to: node.publicKey, what: 'offer', amount }}
    describeSent={(_, amount) => nodeText.sentTransfer(amount, node.name)}
  />
  {#if session.node.me}<p class="muted small">
      {text.owned(formatAmount(session.node.me.balance))}
      {text.payNote}
    </p>{/if}
</section>
