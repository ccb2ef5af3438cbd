<script lang="ts">
  import { serverFolder } from '../../../bridge/serverUrl'
  import { exampleText } from '../../i18n/examples'
  import QrCode from '../../ui/QrCode.svelte'
  import type { Example } from './examples'

  /** Shows the address of an example application on a server, as a link and as a QR code. */
  let { example, server }: { example: Example; server: string | URL } = $props()
  const { name, about } = $derived(exampleText[example])
  const href = $derived(`${serverFolder(server).href}examples/${example}.html`)
</script>

<p>{about} {exampleText.change}</p>
<div class="qr"><QrCode text={href} label={exampleText.qr(name)} plain /></div>
<a {href} target="_blank" translate="no">{href.replace('http://', '')}</a>

<style>
  .qr {
    overflow: hidden;
    width: min(100%, 48vh);
    margin-inline: auto;
    border-radius: var(--radius-small);
  }
  a {
    font-size: var(--step-1);
    text-align: center;
    overflow-wrap: anywhere;
  }
</style>
