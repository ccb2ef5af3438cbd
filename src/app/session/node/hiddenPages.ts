/**
 * Whether this device suspends hidden pages, as phones and tablets do within seconds or minutes and
 * without warning. That depends on the system, not on the screen.
 */
export function suspendsHiddenPages({
  userAgent,
  maxTouchPoints
}: Pick<Navigator, 'userAgent' | 'maxTouchPoints'>): boolean {
  if (/Android|iPhone|iPad|Mobile/.test(userAgent)) return true
  // An iPad calls itself a Mac, and a large Android tablet a Linux desktop. The rare Linux laptop with a touch screen
  // looks the same, and merely stops voting while its page is hidden.
  return /Macintosh|X11; Linux/.test(userAgent) && maxTouchPoints > 1
}
