/** Text for browsers that block the clipboard or downloads, as those built into apps often do. */
export const handoverText = {
  copy: {
    heading: 'Copy it manually',
    advice: 'This browser blocked copying. Press Copy to try again, or select the text below and copy it.',
    done: 'Copied.'
  },
  download: {
    heading: 'Check that the file was saved',
    advice: (fileName: string) => `This page is open inside another app, which may not save files such as ${fileName}.`,
    text: 'If it is not in your downloads, copy the text below and keep it in a file of that name.',
    picture: 'If it is not in your downloads, press and hold the picture below, or take a screenshot.',
    other:
      'If it is not in your downloads, choose “Open in browser” in the app’s menu. That browser has its own storage, so export your key here first.'
  },
  field: 'Text to copy'
}
