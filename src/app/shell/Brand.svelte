<script lang="ts">
  import { commonText } from '../i18n/index.ts'

  /** A room's title takes the place of the product's name. */
  let { title = null }: { title?: string | null | undefined } = $props()
</script>

<a class="brand" href="#/" translate="no">
  <svg viewBox="0 0 32 32" aria-hidden="true">
    <circle cx="16" cy="17" r="12" />
    <path d="M16 17V9M16 17l5 3" />
    <rect x="11.5" y="0.8" width="9" height="7.4" rx="2" />
  </svg>
  <span class="truncate" dir="auto" {title}>{title ?? commonText.title}</span>
</a>

<style>
  .brand {
    display: flex;
    align-items: center;
    gap: var(--gap-2);
    min-width: 0;
    min-height: var(--target);
    margin-inline-end: auto;
    color: var(--text);
    font-size: var(--step-1);
    font-weight: 750;
    letter-spacing: -0.02em;
    text-decoration: none;
  }
  .brand svg {
    flex: none;
    width: 30px;
    height: 30px;
    fill: none;
    stroke: currentColor;
    stroke-width: 2.4;
    stroke-linecap: round;
  }
  .brand rect {
    fill: var(--accent);
    stroke: var(--card);
    stroke-width: 1.5;
  }
</style>
