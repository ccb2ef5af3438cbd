/** Reads the title of a hosted or offered file. */
import { decodeHTML } from 'entities/decode'
import type { AppFile } from '#shared/apps/apps'
import { readTitle } from '#shared/apps/appTitle'

export const titleOf = (file: AppFile): string => readTitle(file, decodeHTML)
