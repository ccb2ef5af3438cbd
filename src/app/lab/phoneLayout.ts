import { MediaQuery } from 'svelte/reactivity'

/** Whether the lab uses its phone layout. The width matches the breakpoint in workspace.css. */
export const isPhone = new MediaQuery('max-width: 719px')
