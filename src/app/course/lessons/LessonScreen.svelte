<script lang="ts">
  import { untrack } from 'svelte'
  import { useFrame } from '#app/session/navigation/frameContext'
  import { courseText as text } from '#app/i18n/course/screen'
  import { outlineText } from '#app/i18n/course/outline'
  import { embedText } from '#app/i18n/lab/embed'
  import EmbedButton from '../../lab/embedding/EmbedButton.svelte'
  import { leaveLesson } from '../../ui/WayBack.svelte'
  import { saveLatestLesson } from '../../session/progress/courseProgress.ts'
  import LessonBody from './LessonBody.svelte'
  import { loadLesson } from './loadLesson.ts'
  import { FIRST_HOUR, lessonAt, type LessonSlug } from '../../session/progress/outline.ts'

  /** A lesson's heading, and its content once that has loaded. */
  let { slug, query }: { slug: LessonSlug; query: string } = $props()

  const entry = untrack(() => lessonAt(slug, query))
  const place = entry.isInFirstHour
    ? text.hour.place(FIRST_HOUR.indexOf(entry) + 1, FIRST_HOUR.length, entry.label, entry.minutes)
    : text.place(entry.label, outlineText.parts[entry.part].title, entry.minutes)
  const frame = useFrame()
  let isPrintBlocked = $state(false)
  saveLatestLesson(entry)

  function noteLink({ target }: MouseEvent) {
    const href = (target as Element).closest('article a')?.getAttribute('href') ?? ''
    leaveLesson(/^#\/(lab(?!\/lesson)|proof|learn\/)/.test(href) ? entry : null)
  }

  /** A sandboxed frame without `allow-modals` ignores `print`, and reports no error. */
  function printLesson() {
    isPrintBlocked = frame !== undefined
    addEventListener('beforeprint', () => (isPrintBlocked = false), { once: true })
    print()
  }
</script>

<svelte:document onclickcapture={noteLink} />

<article class="stack far">
  <header class="flow apart">
    <div>
      <p class="muted small">{place}</p>
      <h1 tabindex="-1">{entry.title}</h1>
    </div>
    <div class="actions">
      <a class="button" href="#/learn">{text.all}</a>
      <button class="button" type="button" onclick={printLesson}>{text.print}</button>
      <EmbedButton hash={entry.href} title={embedText.lessonTitle(entry.title)} />
    </div>
  </header>
  {#if isPrintBlocked}<p class="caution blocked" role="alert">{text.printBlocked}</p>{/if}
  {#await loadLesson(slug)}
    <p class="muted" role="status">{text.loading}</p>
  {:then lesson}
    <LessonBody {entry} {lesson} />
  {:catch}
    <p class="caution" role="alert">{text.notLoaded}</p>
  {/await}
</article>

<style>
  article {
    width: 100%;
    max-width: 58rem;
    margin-inline: auto;
    /* A verdict adds sections below the picture. The browser must not follow what they push down. */
    overflow-anchor: none;
  }
  /* Print and Embed are for teachers, and must not compete with the lesson's own buttons. */
  .actions > :global(button) {
    padding-inline: var(--gap-2);
    border-color: transparent;
    background: none;
    color: var(--muted);
    font-weight: 400;
    text-decoration: underline;
  }
  /* On a phone, the lesson comes before the buttons. */
  @media screen and (max-width: 599px) {
    header {
      display: contents;
    }
    .actions,
    .blocked {
      order: 1;
    }
  }
  @media print {
    /* A grid cannot be split across pages reliably. */
    article {
      display: block;
      zoom: 0.85;
    }
    article > :global(*) {
      margin-bottom: var(--gap-4);
    }
  }
</style>
