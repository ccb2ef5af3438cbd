<script lang="ts">
  import { CAST } from '../../../bridge/practiceNodes'
  import { chaosRoomText as text } from '../../i18n/company'
  import { useApp } from '../../shell/appContext'

  /** Tells a visitor in the chaos room how to win its bots over, and leads back to the previous room. */
  const { session } = useApp()
  /** In a single column the list starts closed, so that the room's story stays near. */
  const isWide = matchMedia('(min-width: 960px)').matches
  const leave = async () => (await import('../testnet/testnet.svelte')).openChaosRoom(session).leave()
</script>

<section aria-label={text.label}>
  <details open={isWide}>
    <summary><strong>{text.goal}</strong></summary>
    <ul>
      {#each CAST as { name, likes } (name)}<li>
          <b translate="no">{name}:</b> <span class="muted">{likes}</span>
        </li>{/each}
    </ul>
  </details>
  <p class="back">
    <button class="button" type="button" onclick={leave}
      >{session.settings.beforeTestnet?.wasNode ? text.back : text.leave}</button
    >
    <span class="muted">{text.kept}</span>
  </p>
</section>

<style>
  section {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: var(--gap-2) var(--gap-4);
    padding: var(--gap-3) var(--gap-4);
    border: 1px solid var(--accent);
    border-radius: var(--radius);
    background: var(--card);
    line-height: 1.35;
  }
  ul {
    margin: var(--gap-1) 0 0;
    padding: 0;
    list-style: none;
  }
  ul,
  .back span {
    font-size: var(--step-small);
  }
  .back {
    display: flex;
    align-items: center;
    gap: var(--gap-3);
  }
  .button {
    flex: none;
  }
  @media (max-width: 479px) {
    section {
      padding: var(--gap-2) var(--gap-3);
      font-size: 0.875rem;
    }
  }
</style>
