<script lang="ts">
  import { t } from '../i18n'
  import Avatar from './avatars/Avatar.svelte'

  let { publicKey, name, mine = false }: { publicKey: string; name: string; mine?: boolean } = $props()
</script>

<span class="agent">
  <Avatar {publicKey} />
  <span class="name" translate="no" dir="auto">{name}</span>
  {#if mine}<span class="you">{t.you}</span>{/if}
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
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .you {
    padding: 0 0.5em;
    border: 1px solid var(--accent);
    border-radius: 99px;
    color: var(--accent);
    font-size: 0.75em;
  }
</style>
