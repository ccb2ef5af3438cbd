import { expect, it } from 'vitest'
import { anchorText } from '../../i18n/room/anchor.ts'
import { whyText } from '../../i18n/room/why.ts'
import { termLinker, type Piece } from './termLinker.ts'

const linksOf = (pieces: Piece[]) => pieces.flatMap(({ text, term }) => (term ? `${text} → ${term}` : []))

it.each([
  [
    whyText.block.firstPhaseNote(3, 4),
    ['validators → validator', 'quorum → quorum', 'notarised → notarisation', 'final → final']
  ],
  [whyText.block.countedNote, ['commit vote → commit-vote', 'validator → validator', 'height → height']],
  [
    whyText.block.twice('Ada', false),
    ['height → height', 'equivocation → equivocation', 'proposer → proposer', 'round → round']
  ],
  [anchorText.term, ['anchor → anchor', 'final → final']],
  [
    'a lottery ticket and a recovery checkpoint',
    ['lottery ticket → ticket', 'recovery checkpoint → recovery-checkpoint']
  ]
])('links the terms of “%s” and keeps its text', (sentence, links) => {
  const pieces = termLinker()(sentence)
  expect(linksOf(pieces)).toEqual(links)
  expect(pieces.map(({ text }) => text).join('')).toBe(sentence)
})

it('links a term once in an answer', () => {
  const link = termLinker()
  expect(linksOf(link('quorum after quorum'))).toEqual(['quorum → quorum'])
  expect(linksOf(link('a quorum of validators'))).toEqual(['validators → validator'])
})

it('takes neither a name nor a part of a word for a term', () => {
  expect(linksOf(termLinker()('Anchor, quorum-7, sea-anchor and seaté finalised the background.'))).toEqual([])
})
