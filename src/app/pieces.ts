/** Parts of the first screen that bring a whole feature with them. */
export const PIECES = {
  blockPicture: () => import('./live/BlockPicture.svelte'),
  doings: () => import('./live/Doings.svelte'),
  door: () => import('./classroom/Door.svelte'),
  letters: () => import('./classroom/Letters.svelte'),
  nodeDialog: () => import('./components/NodeDialog.svelte'),
  notices: () => import('./components/Notices.svelte'),
  returning: () => import('./components/Returning.svelte')
}
