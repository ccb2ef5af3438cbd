/** Parts of the first screen that bring a whole feature with them, and that a new visitor does not see. */
export const PIECES = {
  blockPicture: () => import('./live/BlockPicture.svelte'),
  door: () => import('./classroom/Door.svelte'),
  nodeDialog: () => import('./components/NodeDialog.svelte'),
  notices: () => import('./components/Notices.svelte'),
  returning: () => import('./components/Returning.svelte')
}
