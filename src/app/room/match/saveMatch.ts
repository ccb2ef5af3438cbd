import { formatMatchFile } from '#shared/match/matchFile'
import type { SavedMatch } from '#shared/match/matchFile'
import { saveFile } from '../../ui/saveFile.ts'

/** Offers a match as a file, which any Quorumble page opens. */
export const saveMatch = (match: SavedMatch): void => saveFile('quorumble-match.json', formatMatchFile(match))
