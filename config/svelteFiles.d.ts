/** Stands in for every component in tsc and oxlint. svelte-check reads the real ones. */
declare module '*.svelte' {
  import type { SvelteComponent } from 'svelte'
  import type { LegacyComponentType } from 'svelte/legacy'

  const Component: LegacyComponentType
  type Component = SvelteComponent
  export default Component
}
