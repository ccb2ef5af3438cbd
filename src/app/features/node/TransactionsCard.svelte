<script lang="ts">
  import { transactionText } from '../../i18n/transactions'
  import { useApp } from '../../shell/appContext'
  import Disclosure from '../../ui/Disclosure.svelte'
  import TransactionList from '../transactions/TransactionList.svelte'

  /** The Node screen's section for the user's transactions. */
  const { session } = useApp()
  const text = transactionText.list
  const byUser = $derived(session.node.transactions.filter(({ byAgent }) => !byAgent))
  const count = (wanted: string) => byUser.filter(({ status }) => status === wanted).length
</script>

<Disclosure
  id="transactions"
  title={text.title}
  summary={text.summary(byUser.length, count('pending'), count('dropped'))}
>
  <TransactionList />
</Disclosure>
