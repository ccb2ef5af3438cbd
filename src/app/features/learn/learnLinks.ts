/** Links to the pages of the Learn screen. */
export const LEARN_HREF = '#/learn'
export const MESSAGES_HREF = '#/learn/messages'
export const messageHref = (entry: string) => `${MESSAGES_HREF}/${entry}`
