<script lang="ts">
  import { nameInClass } from '../session/openClass.svelte.ts'
  import { commonText } from '../i18n/index.ts'
  import { useApp } from '../session/appContext.ts'
  import Avatar from './avatars/Avatar.svelte'
  import { namesakeTag } from './namesakeTag.ts'

  let { publicKey, name, mine = false }: { publicKey: string; name: string; mine?: boolean } = $props()
  const { session } = useApp()
  /** Classmates know each other by their typed names, and the room's sentences use those on the chain, so both are shown. */
  const shown = $derived(nameInClass(publicKey, name))
  const tag = $derived(shown === name ? namesakeTag(session.view, publicKey) : name)
</script>

<span class="agent">
  <Avatar {publicKey} />
  <span class="name truncate" translate="no" dir="auto">{shown}</span>
  {#if tag}<span class="muted" translate="no">({tag})</span>{/if}
  {#if mine}
    <span class="tag you">{commonText.you}</span>
  {:else if session.view.isBot(publicKey)}
    <span class="tag">{commonText.now.kind.bot}</span>
  {/if}
</span>

<style>
  .agent {
    display: inline-flex;
    align-items: center;
    gap: 0.4em;
    max-width: 100%;
    font-weight: 550;
  }
  .name {
    /* Gives the label the name's baseline, rather than the avatar's lower edge. */
    align-self: baseline;
  }
  .tag {
    padding: 0 0.5em;
    border: 1px solid var(--edge);
    border-radius: 99px;
    color: var(--muted);
    font-size: 0.75em;
  }
  .you {
    border-color: var(--accent);
    color: var(--accent);
  }
</style>
