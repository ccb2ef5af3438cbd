<script lang="ts">
  import { PRESETS, type PresetName } from '#agent/config/presets'
  import { messageOf } from '#shared/text/errorMessage'
  import { commonText } from '../../i18n/index.ts'
  import { nodeText } from '../../i18n/node/node.ts'
  import { tabBotsText as text, testnetText } from '../../i18n/node/testnet.ts'
  import { useApp } from '../../session/appContext.ts'
  import { newAgentHref } from '../../session/navigation/newAgentLink.ts'
  import { MAX_EXTRA_NODES, ExtraNodes, type ExtraNode } from '../../session/node/extraNodes.svelte.ts'
  import Avatar from '../../ui/avatars/Avatar.svelte'
  import Disclosure from '../../ui/Disclosure.svelte'
  import { addBotsInTab, restartBot, stopBot } from '../live/bots.svelte.ts'
  import { fetchPresetProgram } from '../agent/presetProgram.ts'

  /** Lists the bots that this tab runs in its room, and starts and stops them. */
  const { session, announcer } = useApp()
  /**
   * A plain link is used instead of `window.open`, so that keyboard, middle click and long press
   * all work.
   */
  const href = newAgentHref('#/')
  const extras = (session.tab.extras ??= new ExtraNodes(session.backend))
  const nodes = $derived(extras.list)

  const add = () => void addBotsInTab(session, [null])

  async function runPreset(node: ExtraNode, name: PresetName) {
    try {
      const result = await extras.run(node, await fetchPresetProgram(name), name)
      if (!result.ok) announcer.announceNow(result.message)
    } catch (error) {
      announcer.announceNow(nodeText.failed(text.runs, messageOf(error)))
    }
  }
</script>

<Disclosure id="bots" title={text.heading} summary={text.summary(nodes.length)}>
  <p>{text.note}</p>
  {#if nodes.length > 0}
    <ul class="stack">
      {#each nodes as node (node.id)}
        {const status = $derived(node.view.status)}
        <li data-phase={node.phase}>
          {#if status}<Avatar publicKey={status.publicKey} />{/if}
          <span class="who">
            <strong>{status?.name ?? text.starting}</strong>
            <span class={{ small: true, muted: node.phase !== 'failed', bad: node.phase === 'failed' }}>
              {node.phase === 'failed'
                ? text.failed(node.failure)
                : status
                  ? `${commonText.statusBar.height(status.height)} · ${commonText.statusBar.final(status.finalHeight)}`
                  : ''}
            </span>
          </span>
          {#if node.phase === 'live'}
            <label class="small">
              <span class="visually-hidden">{text.runs}</span>
              <select value={node.label} onchange={event => runPreset(node, event.currentTarget.value as PresetName)}>
                <option value="" disabled={node.label !== ''}>{testnetText.botAgent}</option>
                {#each PRESETS as name (name)}<option value={name}>{testnetText.preset(name)}</option>{/each}
              </select>
            </label>
          {/if}
          {#if node.phase === 'failed'}
            <button class="button" type="button" onclick={() => restartBot(session, node)}>{text.again}</button>
          {/if}
          <button
            class="button"
            type="button"
            aria-label="{testnetText.stop} {status?.name ?? ''}"
            onclick={() => stopBot(session, node)}
          >
            {testnetText.stop}
          </button>
        </li>
      {/each}
    </ul>
  {/if}
  <div class="actions">
    <button class="button" type="button" disabled={nodes.length >= MAX_EXTRA_NODES} onclick={add}>{text.add}</button>
    <a class="button" {href} target="_blank" rel="noopener">{text.open} ↗</a>
  </div>
  {#if nodes.length >= MAX_EXTRA_NODES}<p class="muted small">{text.full}</p>{/if}
</Disclosure>

<style>
  li {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--gap-2) var(--gap-3);
    padding-bottom: var(--gap-2);
    border-bottom: 1px solid var(--line);
  }
  .who {
    display: grid;
    flex: 1 1 5rem;
    min-width: 0;
  }
  .bad {
    color: var(--bad);
  }
  select {
    width: auto;
  }
</style>
