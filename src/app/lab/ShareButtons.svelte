<script lang="ts">
  import { mainPageUrl, useFrame } from '../session/navigation/frameContext.ts'
  import { embedText } from '../i18n/lab/embed.ts'
  import { labText } from '../i18n/lab/lab.ts'
  import CopyButton from '../ui/CopyButton.svelte'
  import EmbedButton from './embedding/EmbedButton.svelte'

  /** Copies or embeds the address `hash`. `what` names the link, and `title` the embedded view. */
  let {
    hash,
    what = labText.theLink,
    title = embedText.labTitle
  }: { hash: string; what?: string; title?: string } = $props()

  const frame = useFrame()
  const link = () => (frame ? mainPageUrl(hash) : `${location.origin}${location.pathname}${hash}`)
</script>

<CopyButton text={link} {what} label={labText.copyLink} />
<EmbedButton {hash} {title} />
