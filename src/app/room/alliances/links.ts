/** The addresses of the parts of the Allies screen. */
import type { Attachment } from 'svelte/attachments'
import { repairHash } from '../../session/navigation/repairHash.ts'
import type { Router } from '../../session/navigation/router.svelte.ts'

export const FIND_ALLY_HREF = '#/alliances?open=suggestions'

/**
 * Scrolls to a heading and focuses it when the address has the query `?open=<id>`, as a `Disclosure`
 * does for a section that opens.
 */
export const revealWhenLinked =
  (router: Router, ...ids: string[]): Attachment<HTMLElement> =>
  heading => {
    // Reading the route makes the attachment run again after each navigation.
    const isLinked = () =>
      router.route.screen === 'alliances' &&
      ids.includes(new URLSearchParams(repairHash(location.hash).query).get('open') ?? '')
    const reveal = () => {
      heading.focus({ preventScroll: true })
      const { top } = heading.getBoundingClientRect()
      if (top < 0 || top > innerHeight / 2) heading.closest('section')?.scrollIntoView({ block: 'start' })
    }
    // Following a link to the current address causes no navigation.
    const revealAgain = ({ target }: MouseEvent) => {
      if (target instanceof Element && target.closest('a')?.href === location.href && isLinked()) reveal()
    }
    // Wait until the router has scrolled to the top and focused the screen's heading.
    const frame = isLinked() ? requestAnimationFrame(reveal) : 0
    document.addEventListener('click', revealAgain)
    return () => {
      cancelAnimationFrame(frame)
      document.removeEventListener('click', revealAgain)
    }
  }
