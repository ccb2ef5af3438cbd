<script lang="ts">
  import { courseText as text } from '#app/i18n/course/screen'

  interface Props {
    href: string
    label: string
    title: string
    topic: string
    isDone?: boolean
    isNext?: boolean
  }
  /** One lesson, exercise or other step on the course page. */
  let { href, label, title, topic, isDone = false, isNext = false }: Props = $props()
</script>

<a class={{ next: isNext }} {href}>
  <span class={['label', isDone && 'is-done']}>{label}</span>
  <span>
    <b>{title}</b>
    {#if isDone}<span class="is-done small">✓&nbsp;{text.done}</span>{/if}
    <span class="below muted small">{topic}</span>
  </span>
</a>

<style>
  a {
    display: grid;
    grid-template-columns: 2.1rem minmax(0, 1fr);
    align-items: baseline;
    gap: var(--gap-2);
    min-height: var(--target);
    padding: var(--gap-2);
    border-radius: var(--radius-small);
    color: var(--text);
    line-height: 1.3;
    text-decoration: none;
  }
  a:hover,
  .next {
    background: var(--accent-soft);
  }
  .label {
    color: var(--accent);
    font-weight: 700;
    font-variant-numeric: tabular-nums;
  }
  .is-done {
    color: var(--good);
    font-weight: 700;
  }
</style>
