<script lang="ts">
  import { agentText } from '../../i18n/agent/agent.ts'
  import { useApp } from '../../session/appContext.ts'
  import { blockHref } from '../../session/navigation/routes.ts'
  import Field from '../../ui/Field.svelte'
  import Disclosure from '../../ui/Disclosure.svelte'
  import { hasOpinions } from '../live/turnSummary.ts'

  /** Shows the agent's social activity (memes, alliances and influence) and how effective it is. */
  const { session } = useApp()
  const text = agentText.life
  /** The number of recent actions listed, which keeps the card short. */
  const MAX_ACTIONS_SHOWN = 6

  const social = $derived(session.live ? (session.node.agent?.social ?? null) : null)
  /** Influence and approval win blocks only in a chaos room. */
  const isJudged = $derived(hasOpinions(session.view.status))
  const recentActions = $derived(social === null ? [] : social.told.slice(-MAX_ACTIONS_SHOWN).reverse())
</script>

<Disclosure
  id="social"
  title={text.heading}
  summary={
    social === null
      ? text.inactive
      : text.countsValue(social.counts.memes, social.counts.gestures, social.counts.adjustments)
  }
>
  {#if social === null}
    <p class="muted">{text.none}</p>
  {:else if social.at === 0}
    <p class="muted">{text.waiting}</p>
  {:else}
    <dl>
      {#if isJudged}
        <Field name={text.influence} value={text.influenceValue(social.influence, social.threshold)} />
        <Field
          name={text.effect}
          value={text.effectValue(
            social.effectiveness.meme,
            social.effectiveness.social,
            social.effectiveness.relationship
          )}
        />
      {/if}<Field
        name={text.now}
        value={text.nowValue(social.memeStrategy, social.asksOfAllies, social.gesturePause)}
      />
    </dl>
    {#if isJudged}<p class="muted small">{text.effectNote}</p>{/if}
    {#if recentActions.length > 0}
      <h3>{text.recent}</h3>
      <ol>
        {#each recentActions as { height, text: line }, i (`${height}/${line}/${i}`)}
          <li>
            <a href={blockHref(height)}>#{height}</a>
            {line}
          </li>
        {/each}
      </ol>
    {/if}
    <h3>{text.preferences}</h3>
    {#if social.preferences.length === 0}
      <p class="muted">{text.noPreferences}</p>
    {:else}
      <table>
        <thead>
          <tr>
            <th scope="col">{text.column.name}</th>
            <th scope="col">{text.column.kind}</th>
            <th scope="col">
              {text.column.opinions}
            </th>
          </tr>
        </thead>
        <tbody>
          {#each social.preferences as { publicKey, name, personality, approvals, rejections } (publicKey)}
            <tr>
              <td><bdi>{name}</bdi></td>
              <td>{personality}</td>
              <td>{text.opinions(approvals, rejections)}</td>
            </tr>
          {/each}
        </tbody>
      </table>
    {/if}
  {/if}
</Disclosure>

<style>
  ol {
    display: grid;
    gap: var(--gap-1);
  }
  li {
    overflow-wrap: anywhere;
  }
  li a {
    display: inline-block;
    min-height: 24px;
  }
</style>
