/** What the first screen loads lazily from other parts of the page. */
export const LAZY_COMPONENTS = {
  continueCourse: () => import('../course/learn/ContinueCourse.svelte'),
  joinClassForm: () => import('../class/joining/JoinClassForm.svelte'),
  goToClassForm: () => import('../class/joining/GoToClassForm.svelte'),
  nextClass: () => import('../class/joining/nextClass.ts'),
  notices: () => import('./Notices.svelte'),
  testnet: () => import('../testnet/testnet.svelte.ts')
}
