/** Stands in for every component in tsc and oxlint. svelte-check reads the real ones. */
declare module '*.svelte' {
  import type { LegacyComponentType } from 'svelte/legacy'

  const component: LegacyComponentType
  export default component
}
