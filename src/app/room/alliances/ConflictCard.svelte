<script lang="ts">
  import type { ConflictChoice, ConflictView } from '#shared/social/conflicts'
  import { conflictText } from '../../i18n/social/conflicts.ts'
  import { useApp } from '../../session/appContext.ts'
  import { Submission } from '../transactions/submission.svelte.ts'
  import SubmissionStatus from '../transactions/SubmissionStatus.svelte'
  import AgentLabel from '../../ui/AgentLabel.svelte'
  import Table from '../../ui/Table.svelte'
  import ProofLink from '../proofs/ProofLink.svelte'
  import { shortHash } from '../../i18n/format.ts'
  import { blockHref } from '../../session/navigation/routes.ts'

  /**
   * Shows one dispute between agents: its evidence, the weighted votes on it and its current or
   * final outcome. The user can also vote on the dispute.
   */
  let { conflict }: { conflict: ConflictView } = $props()
  const { session } = useApp()
  const text = conflictText
  const id = $props.id()
  const CHOICES: ConflictChoice[] = ['keepFirst', 'keepSecond', 'void']

  const me = $derived(session.view.me?.publicKey)
  const intervalMs = $derived(session.node.status?.room.blockIntervalMs ?? 1000)
  const sides = $derived([conflict.first, conflict.second])
  let chosen = $state<ConflictChoice | null>(null)
  const submission = new Submission(session, ({ kind, fields }) => kind === 'judge' && fields.conflict === conflict.id)

  function submitOpinion(event: SubmitEvent) {
    event.preventDefault()
    if (chosen !== null) void submission.send({ kind: 'judge', conflict: conflict.id, choice: chosen })
  }
</script>

<li class="stack wide" data-conflict={conflict.id} data-decided={conflict.decided}>
  <h4>
    {text.kind[conflict.kind]}<ProofLink subject={`state/social/conflicts/${conflict.place}`} what={text.proofOf} />
  </h4>
  <dl>
    <div>
      <dt>{text.about}</dt>
      <dd>
        <AgentLabel
          publicKey={conflict.subject.publicKey}
          name={conflict.subject.name}
          mine={conflict.subject.publicKey === me}
        />
      </dd>
    </div>
    <div>
      <dt>{text.openedBy}</dt>
      <dd>
        <AgentLabel
          publicKey={conflict.openedBy.publicKey}
          name={conflict.openedBy.name}
          mine={conflict.openedBy.publicKey === me}
        />
      </dd>
    </div>
    <div>
      <dt>{text.evidence}</dt>
      <dd><a href={blockHref(conflict.openedAt)}>{text.evidenceIn(conflict.openedAt)}</a></dd>
    </div>
    {#each sides as side, i (i)}
      <div>
        <dt>{i === 0 ? text.first : text.second}</dt>
        <dd>
          {text.disputed[conflict.kind][i]}
          {#if side.label}“<bdi>{side.label}</bdi>”{/if}
          <code>{shortHash(side.id)}</code>{#if conflict.kind === 'clash'}
            <ProofLink subject={`alliance/${side.id}`} what={text.proofOfAlliance} />
          {/if}
        </dd>
      </div>
    {/each}
    <div>
      <dt>{text.decides}</dt>
      <dd>
        {text.strategy[conflict.strategy][0]} <span class="small muted">{text.strategy[conflict.strategy][1]}</span>
      </dd>
    </div>
    <div>
      <dt>{text.window}</dt>
      <dd>
        {conflict.decided
          ? text.decidedAt(conflict.closesAt)
          : text.left(conflict.blocksLeft, intervalMs, conflict.closesAt)}
      </dd>
    </div>
    <div class="standing">
      <dt>{conflict.decided ? text.outcome : text.now}</dt>
      <dd>
        <strong>{text.choices[conflict.kind][conflict.standing]}.</strong>
        {text.consequence(conflict, conflict.standing)}
        <span class="below small muted">{text.reason(conflict)}</span>
      </dd>
    </div>
  </dl>

  {#if conflict.opinions.length > 0}
    <Table label={text.opinionsOf} columns={Object.values(text.column)}>
      {#each conflict.opinions as opinion (opinion.publicKey)}
        <tr>
          <td><AgentLabel publicKey={opinion.publicKey} name={opinion.name} mine={opinion.publicKey === me} /></td>
          <td>{text.choices[conflict.kind][opinion.choice]}</td>
          <td>
            {text.weight(opinion.weight, opinion.uncapped)}{#if
              opinion.weight !== null && conflict.strategy !== 'majority'
            }
              <ProofLink subject={`agent/${opinion.publicKey}`} what={text.proofOfAgent(opinion.name)} />
            {/if}
          </td>
        </tr>
      {/each}
    </Table>
  {:else}
    <p class="muted">{text.noOpinions}</p>
  {/if}

  {#if conflict.mayJudge === 'yes' && !submission.isAccepted}
    <form class="stack" onsubmit={submitOpinion}>
      <fieldset class="stack">
        <legend>{text.opinionPrompt}</legend>
        {#each CHOICES as choice (choice)}
          <label class="choice">
            <input type="radio" name={id} value={choice} bind:group={chosen} />
            <span>
              <strong>{text.choices[conflict.kind][choice]}</strong>
              <span class="small muted">{text.consequence(conflict, choice)}</span>
            </span>
          </label>
        {/each}
      </fieldset>
      <p class="actions">
        <button class="button primary" type="submit" disabled={chosen === null}>{text.submitOpinion}</button>
      </p>
      <p class="small muted">{text.opinionNote}</p>
    </form>
  {:else if !conflict.decided && conflict.mayJudge !== 'yes'}
    <p class="small muted">{text.may[conflict.mayJudge]}</p>
  {/if}
  <SubmissionStatus {submission} />
</li>

<style>
  li {
    padding-block: var(--gap-3);
    border-top: 1px solid var(--line);
  }
  h4 {
    margin: 0;
    font-size: var(--step-0);
  }
  dl {
    display: grid;
    gap: var(--gap-1);
  }
  dl div {
    display: grid;
    grid-template-columns: 7rem minmax(0, 1fr);
    gap: var(--gap-2);
  }
  dt {
    color: var(--muted);
  }
  dd {
    overflow-wrap: anywhere;
  }
  .standing {
    padding-top: var(--gap-2);
  }
  legend {
    margin-bottom: var(--gap-1);
    font-weight: 600;
  }
  .choice {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    align-items: center;
    gap: var(--gap-3);
    min-height: var(--target);
  }
  @media (max-width: 479px) {
    dl div {
      grid-template-columns: 5.5rem minmax(0, 1fr);
    }
    .button {
      width: 100%;
    }
  }
</style>
