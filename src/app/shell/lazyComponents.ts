/**
 * Components of the first screen that are loaded lazily, because each one pulls in a whole feature.
 */
export const LAZY_COMPONENTS = {
  blockPicture: () => import('../room/live/BlockPicture.svelte'),
  liveParts: () => import('../room/live/LiveParts.svelte'),
  familyPicture: () => import('../room/live/picture/FamilyPicture.svelte'),
  goalsDialog: () => import('../room/goals/GoalsDialog.svelte'),
  continueCourse: () => import('../course/learn/ContinueCourse.svelte'),
  joinClassForm: () => import('../class/joining/JoinClassForm.svelte'),
  classCodeForm: () => import('../class/joining/ClassCodeForm.svelte'),
  nodeDialog: () => import('../room/live/NodeDialog.svelte'),
  notices: () => import('./Notices.svelte'),
  testnet: () => import('../testnet/testnet.svelte')
}
