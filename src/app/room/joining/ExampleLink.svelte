<script lang="ts">
  import { serverFolder } from '#shared/serverUrl'
  import { exampleText } from '../../i18n/room/examples.ts'
  import QrCode from '../../ui/QrCode.svelte'
  import type { Example } from './examples.ts'

  /** Shows the address of an example application on a server, as a link and as a QR code. */
  let { example, server }: { example: Example; server: string | URL } = $props()
  const { name, about } = $derived(exampleText[example])
  const href = $derived(`${serverFolder(server).href}examples/${example}.html`)
</script>

<p>{about} {exampleText.change}</p>
<a {href} target="_blank" translate="no">{href.replace('http://', '')}</a>
<div class="example-code"><QrCode text={href} label={exampleText.qr(name)} plain /></div>

<style>
  .example-code {
    overflow: hidden;
    width: min(100%, 40vh);
    margin-inline: auto;
    border-radius: var(--radius-small);
  }
  a {
    font-size: clamp(var(--step-small), 3vw, var(--step-2));
    text-align: center;
    overflow-wrap: anywhere;
  }
</style>
