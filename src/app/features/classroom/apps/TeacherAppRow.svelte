<script lang="ts">
  import { isExampleApp, type AppSummary } from '#bridge/apps/apps'
  import type { AppCommand } from '#bridge/apps/appSchemas'
  import { t } from '#app/i18n'
  import { appText } from '#app/i18n/room/apps'
  import { classAppText as text } from '#app/i18n/classroom/classApps'
  import { appNote } from '../../apps/appNote'

  interface Props {
    app: AppSummary
    status: 'offered' | 'hosted' | 'shown'
    send: (command: AppCommand) => Promise<void>
    ontry: () => void
    onwatch?: () => void
  }
  /** One application on the teacher's screen, with its commands. */
  let { app, status, send, ontry, onwatch }: Props = $props()
  const { id } = $derived(app)
  let confirming = $state<'reset' | 'withdraw' | null>(null)

  function confirm(): void {
    if (confirming !== null) void send({ kind: confirming, id })
    confirming = null
  }
</script>

{#snippet button(label: string, onclick: () => void, isPlain = true)}
  <button class={['button', { plain: isPlain }]} type="button" aria-label={appText.about(label, app.title)} {onclick}>
    {label}
  </button>
{/snippet}

<li class={['flow', 'apart', status]}>
  <p>
    <strong><bdi>{app.title}</bdi></strong>
    <span class="small muted below">{status === 'shown' ? text.onShow : appNote(app)}</span>
  </p>
  <div class="commands">
    {@render button(appText.tryIt, ontry)}
    {#if onwatch}{@render button(text.watch, onwatch)}{/if}
    {#if status === 'offered'}
      {@render button(text.decline, () => send({ kind: 'withdraw', id }))}
    {:else}
      {@render button(text.reset, () => (confirming = 'reset'))}
      {#if !isExampleApp(id)}{@render button(text.withdraw, () => (confirming = 'withdraw'))}{/if}
    {/if}
    {@render button(
      status === 'shown' ? text.hide : text.show,
      () => send(status === 'shown' ? { kind: 'hide' } : { kind: 'show', id }),
      false
    )}
  </div>
  {#if confirming}
    <div class="caution flow" role="alert">
      <p>{text.sure[confirming]}</p>
      <button class="button danger" type="button" onclick={confirm}>{text.yes[confirming]}</button>
      <button class="button" type="button" onclick={() => (confirming = null)}>{t.cancel}</button>
    </div>
  {/if}
</li>

<style>
  li {
    padding: var(--gap-2);
    border-top: 1px solid var(--line);
  }
  .shown {
    background: var(--accent-soft);
  }
  p {
    flex: 1 1 14rem;
    overflow-wrap: anywhere;
  }
  .commands {
    display: flex;
    flex-wrap: wrap;
  }
  .plain {
    color: var(--accent);
  }
  .caution {
    width: 100%;
  }
</style>
