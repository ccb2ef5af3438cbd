/**
 * Components of the first screen that are loaded lazily, because each one pulls in a whole feature.
 */
export const LAZY_COMPONENTS = {
  blockPicture: () => import('../features/live/BlockPicture.svelte'),
  liveParts: () => import('../features/live/LiveParts.svelte'),
  familyPicture: () => import('../features/live/picture/FamilyPicture.svelte'),
  goalsDialog: () => import('../features/goals/GoalsDialog.svelte'),
  continueCourse: () => import('../features/learn/ContinueCourse.svelte'),
  joinClassForm: () => import('../features/classroom/joining/JoinClassForm.svelte'),
  classCodeForm: () => import('../features/classroom/joining/ClassCodeForm.svelte'),
  nodeDialog: () => import('../features/live/NodeDialog.svelte'),
  notices: () => import('./Notices.svelte'),
  testnet: () => import('../features/testnet/testnet.svelte')
}
