/**
 * Components of the first screen that are loaded lazily, because each one pulls in a whole feature.
 */
export const LAZY_COMPONENTS = {
  blockPicture: () => import('../features/live/BlockPicture.svelte'),
  actions: () => import('../features/live/LiveActions.svelte'),
  door: () => import('../features/classroom/JoinClassForm.svelte'),
  letters: () => import('../features/classroom/ClassCodeForm.svelte'),
  nodeDialog: () => import('../features/live/NodeDialog.svelte'),
  notices: () => import('./Notices.svelte'),
  returning: () => import('../features/room/RejoinCard.svelte')
}
