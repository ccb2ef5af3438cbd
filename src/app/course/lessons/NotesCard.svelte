<script lang="ts">
  import type { Snippet } from 'svelte'
  import { courseText } from '#app/i18n/course/screen'

  /** The card that holds the notes for teachers. `children` are pairs of `dt` and `dd`. */
  let { children }: { children: Snippet } = $props()
</script>

<details class="card">
  <summary>{courseText.teacher.heading}</summary>
  <dl>{@render children()}</dl>
</details>

<style>
  details {
    padding-block: var(--gap-1);
  }
  dl {
    display: grid;
    grid-template-columns: 9rem minmax(0, 1fr);
    gap: var(--gap-3);
    padding-block: var(--gap-2) var(--gap-3);
  }
  dl :global(dt) {
    color: var(--muted);
    font-weight: 600;
  }
  @media (max-width: 599px) {
    dl {
      grid-template-columns: minmax(0, 1fr);
      gap: 0;
    }
    dl :global(dd) {
      margin-bottom: var(--gap-3);
    }
  }
  /* A printout includes the notes only if they are open. The answers then get a page of their own. */
  @media print {
    details {
      break-before: page;
    }
    summary {
      font-size: var(--step-1);
      font-weight: 700;
      list-style: none;
    }
    details:not([open]) {
      display: none;
    }
  }
</style>
