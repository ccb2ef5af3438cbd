/** Text for the list of hidden memes, which is also loaded outside the Memes screen. */
export const hiddenMemesText = {
  badList: 'This is not a list of hidden memes. Paste the whole text exactly as it was copied.'
}
