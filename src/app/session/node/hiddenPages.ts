/**
 * Whether this device suspends hidden pages, as phones and tablets do within seconds or minutes and
 * without warning. That depends on the system, not on the screen. An iPad calls itself a Mac, but no
 * Mac has a touch screen.
 */
export const suspendsHiddenPages = ({
  userAgent,
  maxTouchPoints
}: Pick<Navigator, 'userAgent' | 'maxTouchPoints'>): boolean =>
  /Android|iPhone|iPad|Mobile/.test(userAgent) || (userAgent.includes('Macintosh') && maxTouchPoints > 1)
