<script lang="ts">
  import type { Snippet } from 'svelte'
  import { mainPageUrl, useFrame } from '../../../embed/frameContext'
  import { attackScreenText as text } from '../../../i18n/attackScreens'
  import { embedText } from '../../../i18n/embed'
  import type { Session } from '../../../session/session.svelte'
  import { useApp } from '../../../shell/appContext'
  import CopyButton from '../../../ui/CopyButton.svelte'
  import EmbedButton from '../embedding/EmbedButton.svelte'
  import LabTabs from '../LabTabs.svelte'
  import { pauseDemo } from '../pauseDemo'
  import './attacks.css'

  /** The frame of an attack screen: its heading, its link and what went wrong, if anything did. */
  let {
    session,
    heading,
    lead,
    hash,
    other,
    isLinkDamaged,
    failure,
    children
  }: {
    session: Session
    heading: string
    lead: string
    /** The address of the screen with its current settings. */
    hash: string
    /** The link to the other attack. */
    other: { name: string; href: string }
    isLinkDamaged: boolean
    failure: string | null
    children: Snippet
  } = $props()

  /** The address bar waits for the settings to rest, because Safari limits how often it may change. */
  const ADDRESS_DELAY_MS = 400

  const { router } = useApp()
  const frame = useFrame()
  const linkTo = () => (frame ? mainPageUrl(hash) : `${location.origin}${location.pathname}${hash}`)

  $effect(() => {
    const address = hash
    const timer = setTimeout(() => router.replace(address), ADDRESS_DELAY_MS)
    return () => clearTimeout(timer)
  })
  $effect(() => pauseDemo(session))
</script>

<div class="attack stack far">
  <header class="stack wide">
    <div class="flow">
      <LabTabs here={hash} />
      <CopyButton text={linkTo} what={text.theLink} label={text.copyLink} />
      <EmbedButton {hash} title={embedText.labTitle} />
    </div>
    <h1 tabindex="-1">{heading}</h1>
    <p class="muted">{lead}</p>
  </header>
  {#if isLinkDamaged}<p class="caution" role="status">{text.damagedLink}</p>{/if}
  {#if failure === null}
    {@render children()}
  {:else}
    <div class="caution flow apart">
      <p role="alert">{text.failed(failure)}</p>
      <button class="button" type="button" onclick={() => location.reload()}>{text.reload}</button>
    </div>
  {/if}
  <div class="actions">
    <a class="button" href={other.href}>{other.name}</a>
    <a class="button" href="#/lab/longest-chain">{text.longestChain}</a>
  </div>
</div>

<style>
  h1 {
    font-size: clamp(1.375rem, 0.9rem + 1.6vw, 2rem);
    letter-spacing: -0.02em;
  }
  header p {
    max-width: 52rem;
  }
</style>
