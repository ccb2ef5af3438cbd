/** Reads the title of a hosted or offered file. */
import { decodeHTML } from 'entities/decode'
import type { AppFile } from '#bridge/apps/apps'
import { readTitle } from '#bridge/apps/appTitle'

export const titleOf = (file: AppFile): string => readTitle(file, decodeHTML)
