<script lang="ts">
  import { commonText } from '../../i18n/index.ts'
  import { accountText as text } from '../../i18n/chain/account.ts'
  import { committeeText } from '../../i18n/node/committee.ts'
  import { proofLinkText } from '../../i18n/chain/proofLink.ts'
  import { transactionText } from '../../i18n/chain/transactions.ts'
  import { displayNameOf } from '../../session/displayName.ts'
  import { useApp } from '../../session/appContext.ts'
  import Avatar from '../../ui/avatars/Avatar.svelte'
  import DisclosureList from '../../ui/DisclosureList.svelte'
  import { formatBalance } from '../../i18n/formatAmount.ts'
  import { namesakeTag } from '../../ui/namesakeTag.ts'
  import { describeFinalisedBy } from '../chain/describeFinalisedBy.ts'
  import ProofLink from '../proofs/ProofLink.svelte'
  import { describeTurn } from '../joining/committeeTurn.ts'
  import NodeNeeded from '../joining/NodeNeeded.svelte'
  import SendForm from '../transactions/SendForm.svelte'
  import TransactionList from '../transactions/TransactionList.svelte'
  import DepositCard from './DepositCard.svelte'
  import NewNameDialog from './NewNameDialog.svelte'
  import ReceivedCard from './ReceivedCard.svelte'
  import '../../ui/cards.css'

  /** The Account screen: the user's name and balance, a form to send units, their transactions and receipts. */
  const { session } = useApp()
  const { status, me } = $derived(session.node)
  const turn = $derived(status && describeTurn(status))
  const finalisedBy = $derived(status && describeFinalisedBy(status, session.node.servers))
  const tag = $derived(me && namesakeTag(session.node, me.publicKey))
  let isRenaming = $state(false)
</script>

<h1 class="visually-hidden" tabindex="-1">{commonText.nav.tabs.account}</h1>
{#if session.live && status && !session.tab.isWatcher}
  <div class="cards spaced">
    <div class="column">
      <section class="card" aria-label={commonText.nav.tabs.account}>
        <div class="who">
          <Avatar publicKey={status.publicKey} size="4.5rem" eyes="open" />
          <div>
            <div class="flow apart">
              <h2 translate="no" dir="auto">{displayNameOf(status.name)}</h2>
              <button class="link small" type="button" onclick={() => (isRenaming = true)} aria-haspopup="dialog">
                {text.name.change}
              </button>
            </div>
            <p class="balance">
              {#if me}
                <strong>{text.units(formatBalance(me.balance))}</strong><ProofLink
                  subject={`agent/${me.publicKey}`}
                  what={proofLinkText.balance}
                />
              {/if}
            </p>
          </div>
        </div>
      </section>
      <section class="card" aria-label={text.send.heading}>
        <h2>{text.send.heading}</h2>
        <SendForm />
      </section>
      <!-- These sentences arrive late and change by themselves, so they follow the form that they would move. -->
      <div class="card stack">
        {#if me && tag}<p>{text.namesake(me.name, tag)}</p>{/if}
        <p class="muted small">{!me ? text.noBalance : session.full ? text.rewards : text.noRewards}</p>
        {#if me && status.stalledSince !== null && status.height > status.finalHeight}<p>{text.tentative}</p>{/if}
        {#if me && finalisedBy}<p class="muted small">{finalisedBy}</p>{/if}
        {#if turn}<p class="muted small">{committeeText.onlySeatsPropose} {turn.sentence} {turn.advice}</p>{/if}
        <p class="muted small">{text.keyNote} <a href="#/node">{text.saveKey}</a></p>
      </div>
      {#if status.room.membership === 'stake'}
        <DisclosureList><DepositCard /></DisclosureList>
      {/if}
    </div>
    <div class="column">
      <section class="card" aria-label={transactionText.list.title}>
        <h2>{transactionText.list.title}</h2>
        <TransactionList />
      </section>
      <ReceivedCard />
    </div>
  </div>
  {#if isRenaming}<NewNameDialog {status} onclose={() => (isRenaming = false)} />{/if}
{:else}
  <NodeNeeded needsNode={text.notYet} />
{/if}

<style>
  .who {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    align-items: center;
    gap: var(--gap-4);
  }
  .who h2,
  strong {
    font-size: var(--step-2);
    font-variant-numeric: tabular-nums;
    overflow-wrap: anywhere;
  }
  .balance {
    align-content: center;
    min-height: var(--target);
  }
  .who .link {
    min-height: var(--target);
  }
</style>
