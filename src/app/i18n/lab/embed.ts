/** Text for the embedded view, and for the dialog that creates its snippet. */

export const frameText = {
  back: 'Back',
  newTab: 'Open in a new tab',
  loadFailed: 'Part of the lab did not load. The site was updated, or the connection was interrupted.',
  reload: 'Reload the lab',
  ownTab: {
    heading: 'This screen needs its own tab',
    text: 'Only the lab and the lessons work inside another page. Rooms, classes and the other screens open in a tab.',
    lab: 'Show the lab here',
    lessons: 'Show the lessons here'
  }
}

export const embedText = {
  button: 'Embed',
  heading: 'Embed in slides or a course page',
  lead: 'Viewers get an interactive copy that runs in their own browser. It joins no room and needs no sign-in.',
  labTitle: 'Quorumble lab',
  lessonTitle: (title: string) => `Quorumble lesson: ${title}`,
  size: 'Size',
  sizes: { page: 'Page width', slide: '960 × 540', largeSlide: '1280 × 720' },
  theme: 'Theme',
  themes: { auto: 'Viewer’s choice', light: 'Light', dark: 'Dark' },
  snippet: 'HTML snippet',
  copySnippet: 'Copy the snippet',
  theSnippet: 'HTML snippet',
  copyAddress: 'Copy the address only',
  theAddress: 'address',
  addressHint: 'If your tool asks for a URL instead of HTML, give it the address.',
  problems: {
    local:
      'This address works only on this computer, while Quorumble is running. That is enough for slides that you present from here. For a course page, publish Quorumble on an https site and copy the snippet there.',
    insecure:
      'This address uses plain http, so browsers will block it inside an https course page or online slides. Publish Quorumble on an https site and copy the snippet there.'
  }
}
