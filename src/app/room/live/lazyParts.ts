/** The parts of the Live screen that are loaded lazily, because each one pulls in a whole feature. */
export const LAZY_PARTS = {
  blockPicture: () => import('./BlockPicture.svelte'),
  liveParts: () => import('./LiveParts.svelte'),
  familyPicture: () => import('./picture/FamilyPicture.svelte'),
  goalsDialog: () => import('../goals/GoalsDialog.svelte'),
  otherWays: () => import('./OtherWays.svelte'),
  nodeDialog: () => import('./NodeDialog.svelte')
}
