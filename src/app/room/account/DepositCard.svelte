<script lang="ts">
  import { accountText } from '../../i18n/chain/account.ts'
  import { useApp } from '../../session/appContext.ts'
  import { formatAmount } from '../../i18n/formatAmount.ts'
  import AmountForm from '../transactions/AmountForm.svelte'
  import Disclosure from '../../ui/Disclosure.svelte'

  /**
   * Shows and changes the agent's deposit in a proof-of-stake room. The deposit sets the agent's
   * voting weight and is lost if the agent equivocates.
   */
  const { session } = useApp()
  const text = accountText.deposit
  const me = $derived(session.node.me)
</script>

<Disclosure
  id="deposit"
  title={text.title}
  summary={text.summary(accountText.units(formatAmount(me?.deposit ?? '0')))}
  needsAttention={session.full && me?.deposit === '0' && session.node.status?.validator === false}
>
  <p class="muted small">{text.note}</p>
  <AmountForm
    actions={[
      { kind: 'deposit', text: text.add },
      { kind: 'withdraw', text: text.withdraw, disabled: me?.status !== 'left' }
    ]}
    intent={(kind, amount) => ({ kind, amount })}
    isOwn={({ kind }) => kind === 'deposit' || kind === 'withdraw'}
  />
  <p class="muted small">{text.withdrawNote}</p>
</Disclosure>
