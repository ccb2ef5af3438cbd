<script lang="ts">
  import type { AllianceView } from '../../../bridge/alliances'
  import type { AllianceRecordView } from '../../../bridge/standings'
  import { allianceText } from '../../i18n/alliances'
  import { useApp } from '../../shell/appContext'
  import { effectLines, recordLines } from './allianceSentences'

  /** Says what one of the user's alliances has done for the user, and what its end did. */
  let { alliance, record }: { alliance: AllianceView; record: AllianceRecordView } = $props()
  const { session } = useApp()
  const text = allianceText.record

  const nameOf = (key: string) => session.node.names.get(key) ?? '?'
  const { start, end, ifBroken } = $derived(record)
  const lines = $derived([
    ...(start === null ? [] : [text.started(start, nameOf)]),
    ...(ifBroken?.trust ?? []).map(({ publicKey, before }) => text.trustNow(nameOf(publicKey), before)),
    ...recordLines(alliance, record, session.node.social?.standings?.hasOpinions === true)
  ])
</script>

<div class="record small">
  {#if end !== null}
    <h3>{alliance.brokenBy === session.node.me?.publicKey ? text.cost(end.height) : text.ended(end.height)}</h3>
    <ul>
      {#each effectLines(end, nameOf) as line, i (i)}<li>{line}</li>{/each}
    </ul>
  {/if}
  {#if lines.length > 0}
    <h3>{text.heading(end !== null, record.since)}</h3>
    <ul>
      {#each lines as line, i (i)}<li>{line}</li>{/each}
    </ul>
  {/if}
</div>

<style>
  .record {
    flex: 1 1 100%;
    min-width: 0;
    border-top: 1px solid var(--line);
    overflow-wrap: anywhere;
  }
  h3 {
    margin-block: var(--gap-2) var(--gap-1);
    font-size: inherit;
  }
  ul {
    padding-inline-start: var(--gap-4);
    list-style: disc;
  }
</style>
