/** Text for the preloader, which runs before the rest of the catalogue has been downloaded. */
export const pageLoadText = {
  failed: 'Part of this page failed to load. Reload it; your key and your chain are kept.'
}
