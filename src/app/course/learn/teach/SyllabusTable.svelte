<script lang="ts">
  import { classText } from '#app/i18n/class/classroom'
  import { levelText } from '#app/i18n/lab/levels'
  import { syllabusText as text } from '#app/i18n/learn/teach'
  import { EXERCISE_PART, LESSONS, lessonEntry, minutesOf } from '#app/session/progress/outline'
  import { LEVELS, levelHref } from '#app/lab/levels/levels'
  import LessonLink from '../LessonLink.svelte'
  import { SYLLABUS } from './syllabus.ts'

  /** A printable table for teachers. On a phone, each row becomes a block with labelled cells. */
  const { columns } = text
</script>

<section class="stack wide" aria-labelledby="syllabus-heading">
  <div class="flow apart">
    <h2 id="syllabus-heading">{text.heading}</h2>
    <button class="button" type="button" onclick={() => print()}>{text.print}</button>
  </div>
  <p class="lead">{text.intro(LESSONS.length, minutesOf(LESSONS))}</p>
  <p class="lead muted">{text.kinds}</p>
</section>
<div class="card">
  <table aria-labelledby="syllabus-heading">
    <thead>
      <tr>
        {#each Object.values(columns) as column (column)}<th scope="col">{column}</th>{/each}
      </tr>
    </thead>
    <tbody>
      {#each SYLLABUS as { topic, lessons, exercises = [], experiments = [] } (topic)}
        {const levels = $derived(LEVELS.filter(({ lesson }) => lessons.includes(lesson)))}
        <tr>
          <th scope="row">{text.topics[topic]}</th>
          <td>
            <ul>
              {#each lessons as slug (slug)}
                <li><LessonLink {slug} /></li>
              {/each}
            </ul>
          </td>
          <td data-label={columns.minutes}>{minutesOf(lessons.map(lessonEntry))}</td>
          <td class={['small', { none: levels.length + exercises.length === 0 }]}>
            <ul>
              {#each levels as level (level.name)}
                <li><a href={levelHref(level)}>{levelText.name(level)}</a></li>
              {/each}
              {#each
                EXERCISE_PART.exercises.filter(({ id }) => exercises.includes(id)) as { href, label, title } (href)
              }
                <li><a {href}>{text.exercise(label, title)}</a></li>
              {/each}
            </ul>
          </td>
          <td class={['small', { none: experiments.length === 0 }]} data-label={columns.experiments}>
            {experiments.map(name => classText.experiments[name].name).join(', ')}
          </td>
        </tr>
      {/each}
    </tbody>
  </table>
</div>

<style>
  th,
  td {
    vertical-align: baseline;
  }
  tbody th {
    width: 24%;
    color: var(--text);
    font-size: inherit;
    white-space: normal;
  }
  a {
    display: inline-block;
    min-height: 24px;
  }
  @media screen and (max-width: 799px) {
    thead,
    .none {
      display: none;
    }
    tr {
      display: grid;
      gap: var(--gap-1);
      padding-block: var(--gap-3);
    }
    tr + tr {
      border-top: 1px solid var(--line);
    }
    tbody th,
    td {
      width: auto;
      padding: 0;
      border: 0;
    }
    td[data-label] {
      color: var(--muted);
      font-size: var(--step-small);
    }
    td[data-label]::before {
      content: attr(data-label) ': ';
    }
  }
  @media print {
    .card {
      padding: 0;
      border: 0;
    }
    table,
    td.small {
      font-size: 8.5pt;
    }
    th,
    td {
      padding: var(--gap-1);
    }
    tbody th {
      width: 20%;
    }
    td:nth-child(2) {
      width: 33%;
    }
    td:nth-child(4) {
      width: 26%;
    }
    table :global(a) {
      min-height: 0;
      color: inherit;
      text-decoration: none;
    }
  }
</style>
