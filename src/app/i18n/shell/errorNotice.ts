/** Text for an error that no screen has handled. */
export const errorNoticeText = {
  uncaught: {
    heading: 'This page has a bug',
    remedy:
      'Your last step may not have worked, and the screen may be out of date. Reload the page. If it happens again, report this message:'
  },
  unloaded: {
    heading: 'Part of this page did not load',
    remedy: 'The connection was interrupted, or the site was updated. Reload the page once the server responds.'
  },
  reload: 'Reload the page',
  dismiss: 'Dismiss',
  brokenScreen: 'This screen could not be shown',
  showAgain: 'Try again'
}
