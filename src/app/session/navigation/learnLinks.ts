/** Links to the pages of the reference. */
import type { AnyTermId } from '../../i18n/learn/ownTerms.ts'

export const MESSAGES_HREF = '#/learn/messages'
export const GLOSSARY_HREF = '#/learn/glossary'
export const PROTOCOLS_HREF = '#/learn/protocols'
export const messageHref = (entry: string) => `${MESSAGES_HREF}/${entry}`
export const glossaryHref = (id: AnyTermId) => `${GLOSSARY_HREF}/${id}`
/** Opens a reference protocol in the workbench. With a bug, the workbench plants it and attacks at once. */
export const referenceHref = (id: string, bugId?: string) => `#/lab/workbench/${id}${bugId ? `/${bugId}` : ''}`
