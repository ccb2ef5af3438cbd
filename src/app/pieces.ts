/**
 * Components of the first screen that are loaded lazily, because each one pulls in a whole feature.
 */
export const LAZY_COMPONENTS = {
  blockPicture: () => import('./live/BlockPicture.svelte'),
  actions: () => import('./live/Doings.svelte'),
  door: () => import('./classroom/Door.svelte'),
  letters: () => import('./classroom/Letters.svelte'),
  nodeDialog: () => import('./components/NodeDialog.svelte'),
  notices: () => import('./components/Notices.svelte'),
  returning: () => import('./components/Returning.svelte')
}
