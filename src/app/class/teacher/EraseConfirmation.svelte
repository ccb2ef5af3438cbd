<script lang="ts">
  import { rosterText } from '#app/i18n/class/roster'
  import Confirmation from '#app/ui/Confirmation.svelte'

  /** Asks before all that the host keeps of a student is deleted. */
  let { name, onyes, onno }: { name: string; onyes: () => unknown; onno: () => void } = $props()
  const text = rosterText.erase
</script>

<Confirmation name={text.name(name)} labels={text} isDestructive {onyes} {onno}>
  <p>{text.sure(name)}</p>
</Confirmation>
