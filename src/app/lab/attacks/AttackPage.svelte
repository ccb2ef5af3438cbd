<script lang="ts">
  import type { Snippet } from 'svelte'
  import { attackScreenText as text } from '#app/i18n/lab/attackScreens'
  import { useApp } from '#app/session/appContext'
  import ShareButtons from '../ShareButtons.svelte'
  import './attacks.css'

  /** The frame of an attack screen: its heading, its link and what went wrong, if anything did. */
  let {
    words,
    hash,
    other,
    isLinkDamaged,
    failure,
    sliders,
    children
  }: {
    words: { heading: string; lead: string }
    /** The address of the screen with its current settings. */
    hash: string
    /** The link to the other attack. */
    other: { name: string; href: string }
    isLinkDamaged: boolean
    failure: string | null
    sliders: Snippet
    children: Snippet
  } = $props()

  /** The address bar waits for the settings to rest, because Safari limits how often it may change. */
  const ADDRESS_DELAY_MS = 400

  const { router } = useApp()

  $effect(() => {
    const address = hash
    const timer = setTimeout(() => router.replace(address), ADDRESS_DELAY_MS)
    return () => clearTimeout(timer)
  })
</script>

<div class="attack stack far">
  <header class="stack wide">
    <div class="flow apart">
      <h1 tabindex="-1">{words.heading}</h1>
      <div class="actions"><ShareButtons {hash} what={text.theLink} /></div>
    </div>
    <p class="muted">{words.lead}</p>
  </header>
  {#if isLinkDamaged}<p class="caution" role="status">{text.damagedLink}</p>{/if}
  {#if failure === null}
    <section class="settings" aria-label={text.settings}>{@render sliders()}</section>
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
