/** Keeps the games of trials that have left the screen, for as long as the page lasts. They run no nodes. */
import type { AppFile } from '#shared/apps/apps'
import { isSameApplication } from './sameApplication.ts'
import type { SavedGame } from './trialGame.svelte.ts'

/** The most games of trials that a page keeps, each with its file and all its actions. The oldest goes first. */
const MAX_KEPT_GAMES = 8

let kept: { owner: string; game: SavedGame }[] = []

/** @param owner tells apart applications that may have the same name and title */
export function keepGame(owner: string, game: SavedGame): void {
  kept = [...kept, { owner, game }].slice(-MAX_KEPT_GAMES)
}

/** Removes and returns the game that was kept for this file or for another version of it. */
export function takeGame(owner: string, file: AppFile): SavedGame | undefined {
  const found = kept.findLast(each => each.owner === owner && isSameApplication(each.game.file, file))
  kept = kept.filter(each => each !== found)
  return found?.game
}
