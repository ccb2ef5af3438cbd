<script lang="ts">
  import { deletionText as text } from '../i18n/rooms/owner.ts'
  import Confirmation from '../ui/Confirmation.svelte'

  /** Names what is lost with a room, for its owner and for the operator. */
  let { title, onyes, onno }: { title: string; onyes: () => unknown; onno: () => void } = $props()
</script>

<Confirmation name={text.name} labels={text} isDestructive {onyes} {onno}>
  <p>{text.sure(title)}</p>
  <p>{text.advice}</p>
</Confirmation>
