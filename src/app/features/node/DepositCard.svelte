<script lang="ts">
  import { nodeText } from '../../i18n/node'
  import { useApp } from '../../shell/appContext'
  import { formatAmount } from '../../ui/formatAmount'
  import AmountForm from './AmountForm.svelte'
  import Disclosure from '../../ui/Disclosure.svelte'

  /**
   * Shows and changes the agent's deposit in a proof-of-stake room. The deposit sets the agent's
   * voting weight and is lost if the agent equivocates.
   */
  const { session } = useApp()
  const me = $derived(session.node.me)
</script>

<Disclosure
  id="deposit"
  title={nodeText.sections.deposit}
  summary={nodeText.deposit(formatAmount(me?.deposit ?? '0'))}
  needsAttention={session.full && me?.deposit === '0' && session.node.status?.validator === false}
>
  <p class="muted small">{nodeText.depositNote}</p>
  <AmountForm
    id="deposit"
    actions={[
      { kind: 'deposit', text: nodeText.depositDo },
      { kind: 'withdraw', text: nodeText.withdrawDo, disabled: me?.status !== 'left' }
    ]}
    intent={(kind, amount) => ({ kind, amount })}
    isOwn={({ kind }) => kind === 'deposit' || kind === 'withdraw'}
  />
  <p class="muted small">{nodeText.withdrawNote}</p>
</Disclosure>
