<script lang="ts">
  import { PRESETS, type PresetName } from '#agent/config/presets'
  import { testnetText as text } from '../i18n/node/testnet.ts'
  import { useApp } from '../session/appContext.ts'
  import Avatar from '../ui/avatars/Avatar.svelte'
  import { formatAmount } from '../i18n/formatAmount.ts'
  import NewTabLink from './NewTabLink.svelte'
  import type { Testnet } from './testnet.svelte.ts'
  import type { NodeRow } from './testnetRows.ts'

  /** The testnet's nodes with their controls. On a narrow screen, each row becomes a card. */
  let { testnet }: { testnet: Testnet } = $props()
  const { session } = useApp()

  const isPartitioned = $derived(testnet.rows.some(({ side }) => side === 'b'))

  function votingOf({ phase, status }: NodeRow): string {
    if (phase !== 'running' || status === null) return text.voting[phase === 'running' ? 'starting' : phase]
    if (status.role === 'light') return text.voting.light
    if (status.validator) return text.voting.yes
    const { votesFrom } = status.registration
    return votesFrom !== null && votesFrom > status.height ? text.voting.from(votesFrom) : text.voting.joining
  }
</script>

{#snippet action(label: string, name: string, onclick: () => unknown, disabled = false)}
  <button class="button" type="button" aria-label={text.actionOn(label, name)} {onclick} {disabled}>{label}</button>
{/snippet}

<table aria-label={text.table}>
  <thead>
    <tr>
      {#each Object.entries(text.columns) as [column, label] (column)}<th scope="col" class={column}>{label}</th>{/each}
    </tr>
  </thead>
  <tbody>
    {#each testnet.rows as row (row.key)}
      {const { member, status, worker, phase } = $derived(row)}
      {const name = $derived(member?.name ?? text.newNode)}
      {const isDown = $derived(phase === 'stopped' || phase === 'failed')}
      {const isBot = $derived(worker !== null && testnet.plan?.hasBots === true)}
      {const balance = $derived(session.node.agentOf(member?.publicKey ?? '')?.balance)}
      <tr class={{ down: isDown, b: row.side === 'b' }} data-phase={phase}>
        <th scope="row">
          <div class="who">
            <Avatar
              publicKey={member?.publicKey}
              size="32px"
              eyes={isDown ? 'crossed' : phase === 'starting' ? 'closed' : 'open'}
            />
            <span>
              <strong><bdi>{name}</bdi></strong>
              <span class="below">{text.places[isBot ? 'bot' : row.place]}</span>
            </span>
            {#if isPartitioned}<span class="side">{text.side(row.side)}</span>{/if}
          </div>
          {#if row.problem !== null}<p class="error">{row.problem}</p>{/if}
        </th>
        <td class="height" data-label={text.columns.height}>{status?.height ?? text.unknown}</td>
        <td class="final" data-label={text.columns.final}>{status?.finalHeight ?? text.unknown}</td>
        <td class={['voting', phase === 'running' && status?.validator && 'yes']} data-label={text.columns.voting}>
          {votingOf(row)}
        </td>
        <td class="peers" data-label={text.columns.peers}>{phase === 'running' ? row.peers : text.unknown}</td>
        <td class="balance" data-label={text.columns.balance}>
          {balance === undefined ? text.unknown : formatAmount(balance)}
        </td>
        <td class="agent">
          {#if worker !== null}
            <select
              aria-label={text.agentOf(name)}
              value={testnet.plan?.workers[worker]?.preset ?? ''}
              onchange={event => testnet.setPreset(worker, (event.currentTarget.value || null) as PresetName | null)}
            >
              <option value="">{isBot ? text.botAgent : text.defaultAgent}</option>
              {#each PRESETS as preset (preset)}<option value={preset}>{text.preset(preset)}</option>{/each}
            </select>
          {:else if row.place === 'thisTab'}
            <a href="#/agent">{text.ownAgent}</a>
          {/if}
        </td>
        <td class="controls">
          <div>
            {#if worker !== null}
              {@render action(isDown ? text.start : text.stop, name, () =>
                isDown ? testnet.startNode(worker) : testnet.stopNode(worker)
              )}
              {@render action(text.restart, name, () => testnet.startNode(worker), isDown)}
            {:else if row.place === 'thisTab'}
              {@render action(text.restart, name, () => session.tab.phase === 'starting' || session.tab.restart())}
            {:else if row.place === 'closedTab'}
              <NewTabLink text={text.reopen} label={text.actionOn(text.reopen, name)} identity={row.identity} />
            {/if}
            {@render action(
              isPartitioned ? text.moveTo(row.side === 'a' ? 'b' : 'a') : text.cutOff,
              name,
              () => member && testnet.switchSide(member.peerId),
              member === null || testnet.rows.length < 2
            )}
          </div>
        </td>
      </tr>
    {/each}
  </tbody>
</table>

<style>
  tbody th {
    font-weight: 400;
    white-space: normal;
  }
  .who {
    display: flex;
    align-items: center;
    gap: var(--gap-3);
  }
  strong {
    color: var(--text);
    font-size: var(--step-0);
    overflow-wrap: anywhere;
  }
  .side {
    margin-inline-start: auto;
    padding: 2px var(--gap-2);
    border: 1px solid var(--accent);
    border-radius: 99px;
    color: var(--accent);
    font-weight: 650;
    white-space: nowrap;
  }
  .b .side {
    background: var(--accent);
    color: var(--on-accent);
  }
  td.final {
    font-weight: 700;
  }
  td.height,
  .down td {
    color: var(--muted);
  }
  .yes {
    color: var(--good);
    font-weight: 600;
  }
  .controls div {
    display: flex;
    justify-content: end;
    gap: var(--gap-2);
  }
  .controls :global(.button),
  select,
  a {
    font-size: 0.875rem;
  }
  select {
    font-size: max(0.875rem, var(--min-field-font, 0px));
  }
  .controls :global(.button) {
    padding-inline: var(--gap-2);
    white-space: nowrap;
  }
  @media (min-width: 1180px) {
    table {
      table-layout: fixed;
    }
    .height,
    .final,
    .peers,
    .balance {
      width: 5rem;
      text-align: end;
    }
    .peers {
      width: 4rem;
    }
    .balance {
      width: 6.5rem;
    }
    .voting {
      width: 7.5rem;
      padding-inline-start: var(--gap-5);
    }
    .agent {
      width: 10.5rem;
      padding-inline-start: var(--gap-5);
    }
    .controls {
      width: 17rem;
      text-align: end;
    }
    .button {
      width: 4.5rem;
    }
    .button:last-child {
      width: 5.5rem;
    }
  }
  @media (max-width: 1179px) {
    thead {
      position: absolute;
      width: 1px;
      height: 1px;
      overflow: hidden;
      clip-path: inset(50%);
    }
    tbody {
      display: grid;
      grid-template-columns: repeat(auto-fill, minmax(min(20rem, 100%), 1fr));
      gap: var(--gap-3);
    }
    tbody tr {
      display: grid;
      grid-template-columns: repeat(5, auto);
      align-content: start;
      gap: var(--gap-2);
      padding: var(--gap-3);
      border: 1px solid var(--line);
      border-radius: var(--radius);
      background: var(--card);
    }
    tbody tr > * {
      padding: 0;
      border: 0;
    }
    tbody th,
    .agent,
    .controls {
      grid-column: 1 / -1;
    }
    td[data-label]::before {
      display: block;
      color: var(--muted);
      font-size: var(--step-small);
      font-weight: 400;
      /* Safari before 17.4 ignores a declaration with alternative text. */
      content: attr(data-label);
      content: attr(data-label) / '';
    }
    td.agent:not(:has(select)) {
      display: none;
    }
    .controls :global(.button) {
      flex: 1 1 0;
    }
  }
</style>
