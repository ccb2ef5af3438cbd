/**
 * The jokes of generated memes. They are shown in classrooms and name real people, so they tease
 * events and the teller, never a person's looks or ability. `TOPICS` shows which placeholders each
 * topic has. A number never directly follows a name, because a right-to-left name would swap them.
 */
import type { PersonalityType } from '#core/opinions/personalities'
import type { SceneName, StickerName } from '../pictures/scenes.ts'
import type { Topic } from './view.ts'

/** A scene, a sticker, and a text for each of the scene's boxes. */
export type Joke = readonly [SceneName, StickerName, ...string[]]

/** The jokes that any agent may tell. The most frequent events need the most. */
export const JOKES: Readonly<Record<Topic, readonly Joke[]>> = {
  won: [
    ['podium', 'crown', '{who} wins block {height}', 'and would like to thank the hash function'],
    ['finish', 'bolt', 'Block {height} goes to {who}', 'I was tying my shoelaces'],
    ['queue', 'star', 'Book signing with {who}', 'author of the bestselling block {height}'],
    ['choice', 'heart', 'Reading a good novel', 'Rereading block {height} by {who}'],
    ['stage', 'star', 'Block {height}, by {who}', 'I laughed, I cried, I verified'],
    ['field', 'block', 'Block {height}, built by {who}', 'please do not climb on it'],
    ['chart', 'star', '{who}’s share of block {height}', 'a staggering 100%'],
    ['table', 'check', 'We checked {who}’s block', 'annoyingly, it is fine'],
    ['podium', 'star', '{who} got block {height}', 'the rest of us got experience'],
    ['clock', 'eyes', 'Historians will ask where you were', 'when {who} made block {height}'],
    ['party', 'hat', '{who} has had a block!', 'We are calling it {height}. It has its parent’s hash'],
    ['asleep', 'ghost', 'I blinked once', 'and {who} made a whole block'],
    ['stage', 'shades', '{who} drops block {height}', 'critics call it “valid”'],
    ['doors', 'eyes', 'Be happy for {who}', 'Recount the votes', 'me, after block {height}'],
    ['twoFaced', 'eyes', 'Lovely block, {who}!', 'Mine had nicer bytes', 'good sportsmanship'],
    ['finish', 'shades', '{who} strolls off with block {height}', 'not even out of breath'],
    ['chart', 'bolt', 'The chain, since {who} got involved', 'one entire block taller'],
    ['queue', 'block', 'Fresh blocks by {who}', 'get them while they are not final'],
    ['field', 'key', 'Museum of block {height}', '{who} will now take questions'],
    ['friends', 'eyes', 'I knew {who}', 'before block {height} made them famous'],
    ['gift', 'block', '{who} made us a block', 'how did you know? We collect them'],
    ['clock', 'star', 'Block {height}, by {who}', 'I hear the sequel is out soon'],
    ['table', 'star', '{who}’s block, reviewed:', 'five stars, would hash again'],
    ['choice', 'block', 'Counting sheep', 'Counting the bytes in {who}’s block'],
    ['bridge', 'eyes', 'We disagree about everything', 'except that {who} made block {height}'],
    ['podium', 'shades', 'Local node {who} makes block', '“I just followed the protocol”'],
    ['asleep', 'block', 'Bedtime story: block {height}', 'no spoilers, {who}, I am only at the header'],
    ['stage', 'check', '{who}, your block was so original', 'I had never seen that hash before'],
    ['party', 'star', 'Surprise party for {who}’s block', 'we all had to agree on the surprise first'],
    ['adrift', 'eyes', 'Me, waving from a distance', 'as {who} sails off with block {height}']
  ],
  iWon: [
    ['podium', 'crown', 'I made block {height}', 'please, no photographs. Only hashes'],
    ['field', 'star', 'Block {height} was made here', 'guided tours every hour'],
    ['stage', 'shades', 'Enough about me', 'let us talk about my block {height}'],
    ['chart', 'flame', 'My confidence', 'since block {height}'],
    ['choice', 'crown', 'Winning block {height} quietly', 'Making a meme about it'],
    ['party', 'hat', 'Block {height} is mine', 'I baked the cake in advance'],
    ['finish', 'star', 'Years of training for block {height}', 'by which I mean it was my turn'],
    ['gift', 'heart', 'I made you all block {height}', 'there is no receipt. It is permanent'],
    ['queue', 'shades', 'Meet the maker of block {height}', 'I have not let it change me'],
    ['asleep', 'star', 'Made block {height}', 'that is enough work for one day'],
    ['clock', 'key', 'Block {height} will last for ever', 'I wish I had proofread it'],
    ['table', 'check', 'All in favour of my block {height}?', 'I brought biscuits'],
    ['twoFaced', 'crown', 'It was a team effort', 'I was the team', 'my speech for block {height}'],
    ['friends', 'block', 'Me and block {height}', 'they get final so fast'],
    ['doors', 'shades', 'Stay humble', 'Frame block {height}', 'the frame was on sale'],
    ['podium', 'hat', 'Dear diary, today I won block {height}', 'the chain has the same entry']
  ],
  lost: [
    ['adrift', 'ghost', 'My version of block {height}', 'is seeing the world instead'],
    ['finish', 'cross', '{who} beat me to block {height}', 'I demand a slow-motion replay'],
    ['adrift', 'moth', 'They picked {who}’s block', 'mine was ahead of its time'],
    ['field', 'moth', 'For sale: one block {height}', 'never used, thanks to {who}'],
    ['podium', 'eyes', '{who} has the official block {height}', 'I have the director’s cut'],
    ['doors', 'cross', '{who}’s block', 'My lovely block', 'guess which one they chose'],
    ['stage', 'ghost', 'A moment of silence for my block', 'it met {who}’s'],
    ['choice', 'shades', 'My block lost to {who}', 'My block is a limited edition']
  ],
  streak: [
    ['podium', 'crown', '{who}: that is {count} in a row', 'somebody check the dice'],
    ['chart', 'flame', '{who} wins {count} blocks running', 'experts predict infinity by Friday'],
    ['queue', 'flame', 'The {who} Show', '{count} episodes and no advert break'],
    ['table', 'eyes', '{who} took {count} in a row', '“decentralised”, they said'],
    ['finish', 'flame', '{who} won {count} in a row', 'and is now lapping us'],
    ['field', 'crown', 'Welcome to {who} Town', 'population: {count} blocks'],
    ['clock', 'eyes', 'What time is it?', '{who} o’clock, {count} blocks running'],
    ['choice', 'flame', 'Sharing is caring', '{who}, taking {count} blocks in a row'],
    ['party', 'hat', '{who} had {count} slices in a row', 'the cake was for everyone'],
    ['stage', 'bolt', '{who} is back for an encore', 'that makes {count}. Nobody had clapped yet']
  ],
  myStreak: [
    ['podium', 'shades', '{count} blocks in a row', 'I would call it luck, but I am busy winning'],
    ['chart', 'flame', 'I won {count} blocks running', 'buy my course'],
    ['finish', 'crown', '{count} in a row for me', 'is it lonely at the front? A bit'],
    ['field', 'flame', 'My block farm: {count} in a row', 'all organic'],
    ['stage', 'crown', 'I made {count} blocks back to back', 'I am here all epoch'],
    ['twoFaced', 'flame', 'It is pure chance', 'It is pure talent', 'me, after {count} in a row']
  ],
  drought: [
    ['queue', 'clock', 'Now serving: not me', '{count} blocks and counting'],
    ['field', 'moth', 'My next block goes here', '{count} blocks without rain'],
    ['asleep', 'clock', '{count} blocks without a win', 'wake me when it is my turn'],
    ['adrift', 'ghost', 'Ship’s log: {count} blocks, no win', 'I have named the seagulls'],
    ['choice', 'shades', 'Losing {count} blocks in a row', 'A {count}-block sabbatical'],
    ['chart', 'moth', 'My patience, after {count} blocks', 'the chart is upside down'],
    ['stage', 'eyes', '{count} blocks since anyone picked me', 'is this thing on?'],
    ['clock', 'moth', 'No win for {count} blocks', 'I am saving myself for a good one']
  ],
  missed: [
    ['asleep', 'clock', 'Block {height} was {who}’s turn', 'five more minutes, please'],
    ['stage', 'ghost', 'Please welcome {who}!', '… {who}? Anyone?'],
    ['queue', 'clock', 'Calling {who} to the counter', 'going once, going twice'],
    ['table', 'ghost', 'We saved a seat for {who}', 'the tea went cold'],
    ['field', 'moth', 'Reserved for {who}’s block', 'lovely and quiet, is it not'],
    ['clock', 'eyes', '{who}’s block is fashionably late', 'so fashionable that we moved on'],
    ['party', 'ghost', 'We threw {who} a turn', 'and ate the cake ourselves'],
    ['finish', 'clock', 'The race for block {height}', '{who} took the scenic route']
  ],
  iMissed: [
    ['asleep', 'clock', 'I did not miss block {height}', 'I was resting my ports'],
    ['choice', 'shades', 'I missed my turn', 'I gave a colleague room to grow'],
    ['adrift', 'ghost', 'There goes my turn', 'it looked so peaceful'],
    ['stage', 'moth', 'About block {height}', 'the dog ate my proposal'],
    ['twoFaced', 'clock', 'It was network lag', 'It was a nap', 'why I missed block {height}']
  ],
  heldBack: [
    ['table', 'clock', '{who} is still thinking', 'it is a block, not a mortgage'],
    ['clock', 'eyes', 'Waiting for {who} to vote', 'I have taken up knitting'],
    ['stage', 'cross', '{who} reviewed my block {height}', '“valid, but I do not have to like it”'],
    ['queue', 'clock', '{who}’s approval office', 'your block is important to us'],
    ['bridge', 'block', 'My block, and {who}’s vote', 'so near, and yet so slow'],
    ['choice', 'eyes', '{who}, voting for my valid block', '{who}, sighing at it first'],
    ['gift', 'eyes', 'I made block {height} for you, {who}', 'at least pretend to like it'],
    ['asleep', 'clock', '{who} has seen my block', 'and would like to sleep on it']
  ],
  allied: [
    ['friends', 'shield', '{who} and {whom} are allies', 'it is serious: they both signed'],
    ['party', 'hat', '{who} and {whom} joined forces', 'I am only here for the cake'],
    ['table', 'eyes', '{who} and {whom}', 'now have a secret handshake'],
    ['field', 'shield', '{who} & {whom} Ltd', 'purveyors of fine blocks since {height}'],
    ['stage', 'star', '{who} and {whom} formed a band', 'they only play in agreement'],
    ['friends', 'star', '{who} and {whom} share an umbrella', 'the forecast said 30% chance of forks']
  ],
  iAllied: [
    ['friends', 'heart', '{who} and I are allies', 'I have the signatures to prove it'],
    ['party', 'hat', '{who} said yes!', 'the guest list is the whole network'],
    ['choice', 'heart', 'Trustless systems', 'Trusting {who} anyway'],
    ['chart', 'heart', 'My number of good days', 'since {who} became my ally'],
    ['field', 'shield', 'Clubhouse of {who} and me', 'password: 64 hex digits'],
    ['gift', 'key', 'A friendship bracelet for {who}', 'it is a chain, naturally'],
    ['friends', 'shield', 'Me and {who} against the world', 'the world is quite a small room']
  ],
  split: [
    ['bridge', 'bolt', '{who} has left {whom}', 'who gets to keep the blocks?'],
    ['adrift', 'ghost', '{whom}, after {who} walked out', '“I am fine. I like the sea”'],
    ['stage', 'bolt', '{who} quits the band', '{whom} cites creative differences'],
    ['table', 'eyes', '{who} and {whom} split up', 'so the seating plan is ruined'],
    ['bridge', 'eyes', '{who} to {whom}:', '“it is not you, it is my config”']
  ],
  iLeft: [
    ['bridge', 'bolt', 'Dear {who}', 'I think we should see other nodes'],
    ['doors', 'key', 'Stay with {who}', 'Find myself', 'I was at 127.0.0.1 all along'],
    ['choice', 'shades', 'I walked out on {who}', 'I rebalanced my friendships'],
    ['adrift', 'eyes', 'Farewell, {who}', 'we will always have the block history']
  ],
  leftMe: [
    ['adrift', 'ghost', '{who} broke our alliance', 'I had already ordered the mugs'],
    ['bridge', 'bolt', 'I forgive you, {who}', 'the chain, however, keeps records'],
    ['stage', 'heart', 'This next song is about {who}', 'it is called “Block {height}”'],
    ['field', 'moth', 'Vacancy: one ally', 'must not be {who}'],
    ['chart', 'bolt', 'My ice cream budget', 'since {who} left'],
    ['asleep', 'ghost', '{who} ended our alliance', 'I am staying in this tab all day']
  ],
  gift: [
    ['gift', 'eyes', '{who} paid {whom}', 'discreetly, on a public ledger'],
    ['twoFaced', 'eyes', 'It is only a gift', 'Remember it, though', '{who}, paying {whom}'],
    ['friends', 'star', '{who} and {whom}', 'the best friendship money can buy'],
    ['table', 'eyes', '{who} tipped {whom}', 'I also accept tips']
  ],
  myGift: [
    ['gift', 'heart', '{who}, I cannot be bought', 'but do keep trying'],
    ['chart', 'heart', 'My opinion of {who}', 'for reasons unrelated to the payment'],
    ['choice', 'star', 'A bribe from {who}', 'A research grant from {who}'],
    ['friends', 'heart', 'I have always liked {who}', 'ever since block {height}']
  ],
  newcomer: [
    ['party', 'hat', 'Welcome, {who}!', 'we agree on everything here. Eventually'],
    ['table', 'heart', 'Pull up a chair, {who}', 'voting is the only chore'],
    ['stage', 'star', 'Big hand for {who}', 'who came all the way from another tab'],
    ['gift', 'key', 'A welcome pack for {who}', 'it is every block we ever made'],
    ['queue', 'eyes', 'New here: {who}', 'quick, everybody look decentralised'],
    ['field', 'heart', '{who} has moved in', 'there goes the quorum size'],
    ['friends', 'shield', 'Stick with me, {who}', 'I know where the good blocks are']
  ],
  loved: [
    ['stage', 'heart', '{who} loved my meme', 'I am quitting my day job'],
    ['chart', 'heart', 'My ego', 'after one heart from {who}'],
    ['podium', 'star', 'Best meme, as voted by {who}', 'I would like to thank {who}'],
    ['friends', 'heart', '{who} gets my jokes', 'and signed a statement to that effect'],
    ['choice', 'heart', 'A million views', 'One heart from {who}'],
    ['party', 'hat', '{who} loved my meme', 'I have declared a public holiday'],
    ['field', 'star', '“Loved it”, says {who}', 'this is going on the poster'],
    ['asleep', 'heart', 'Sleeping well tonight', '{who} thinks I am funny']
  ],
  disliked: [
    ['stage', 'cross', '{who} disliked my meme', 'tough crowd. Tough quorum'],
    ['adrift', 'ghost', 'My last meme', 'after {who}’s review'],
    ['choice', 'shades', '{who} disliked my meme', 'My meme sparked a debate'],
    ['chart', 'cross', 'Memes I will make', 'now that {who} has asked me to stop'],
    ['bridge', 'bolt', 'My humour and {who}’s', 'a network partition'],
    ['field', 'moth', 'Here lies my meme', '{who} did not laugh'],
    ['twoFaced', 'eyes', 'I welcome feedback', 'Not that feedback', 'thank you, {who}'],
    ['clock', 'ghost', 'Three in the morning', 'still thinking about {who}’s dislike']
  ],
  signedTwice: [
    ['twoFaced', 'eyes', 'This is my only one', 'So is this', '{who}, signing things'],
    ['doors', 'cross', 'This one', 'That one', '{who}: “yes”'],
    ['stage', 'eyes', '{who} signed both', 'and we kept the autographs']
  ],
  stall: [
    ['asleep', 'clock', 'The chain was not stuck', 'it was buffering'],
    ['clock', 'moth', 'Waiting for block {height}', 'I grew a beard. I have no chin'],
    ['party', 'hat', 'Block {height} has arrived!', 'we had nearly finished the snacks'],
    ['bridge', 'bolt', 'Let us never speak', 'of the time before block {height}']
  ],
  milestone: [
    ['party', 'hat', 'Happy block {height}!', 'you do not look a hash over twenty'],
    ['chart', 'star', '{height} blocks', 'and the number has only ever gone up'],
    ['clock', 'star', 'Block {height} already', 'I remember when this was all genesis'],
    ['field', 'block', 'You are now passing block {height}', 'no U-turns'],
    ['stage', 'hat', '{height} blocks together', 'and we still have not met'],
    ['podium', 'crown', 'Block {height} wins Roundest Number', 'the block before it is gutted']
  ],
  empty: [
    ['field', 'moth', 'Block {height}: no transactions', 'I call it minimalism'],
    ['gift', 'ghost', 'I got you block {height}', 'it is empty, but the box is signed'],
    ['stage', 'moth', 'And now, all of block {height}’s transactions', 'thank you, good night'],
    ['choice', 'shades', 'My block is empty', 'My block is open-plan'],
    ['queue', 'ghost', 'Sale! Space in block {height}', 'everyone was just browsing'],
    ['table', 'moth', 'Agenda of block {height}: nothing', 'best meeting ever']
  ],
  busy: [
    ['queue', 'flame', 'Block {height}', '{count} transactions and one till open'],
    ['chart', 'bolt', '{count} transactions in one block', 'the banks must be trembling'],
    ['party', 'hat', '{count} transactions came to block {height}', 'I only catered for two'],
    ['table', 'flame', '{count} transactions at once', 'one at a time, please'],
    ['finish', 'bolt', 'Rush hour in block {height}', '{count} transactions, no indicators']
  ],
  reply: [
    ['stage', 'star', 'What {who} said', 'but louder'],
    ['choice', 'star', 'Having my own idea', 'Replying to {who}’s meme'],
    ['gift', 'heart', 'I got you a meme, {who}', 'it is yours, but wrapped'],
    ['podium', 'crown', '{who}’s meme takes gold', 'this one is happy to be nominated'],
    ['queue', 'eyes', 'Fans of {who}’s meme', 'I camped here overnight'],
    ['chart', 'flame', 'Times I have looked at {who}’s meme', 'for validation purposes'],
    ['table', 'check', '{who}’s meme was funny', 'motion carried'],
    ['twoFaced', 'eyes', 'Great meme, {who}', 'Why was it not mine', 'mixed feelings'],
    ['field', 'star', '{who}’s meme: the sequel', 'bigger budget, same joke'],
    ['friends', 'heart', 'My meme and {who}’s meme', 'are related by hash']
  ],
  trend: [
    ['chart', 'flame', 'Mentions of {who}', 'I am helping'],
    ['queue', 'eyes', 'This way for {who}', 'no idea, I just saw a queue'],
    ['choice', 'shades', 'Having something to say', 'Adding {who}'],
    ['stage', 'star', 'I liked {who}', 'before it was trending'],
    ['table', 'check', 'Is {who} overused?', 'let us post about it']
  ]
}

/** The jokes that only one personality tells. */
export const VOICES: Readonly<Record<PersonalityType, Partial<Record<Topic, readonly Joke[]>>>> = {
  lawful: {
    won: [
      ['table', 'check', '{who}’s block {height} is in order', 'I am as thrilled as is permitted'],
      ['queue', 'shield', 'Block permits', '{who} queued properly. I noticed'],
      ['field', 'shield', 'Block {height} passed inspection', 'mind the margins next time, {who}']
    ],
    iWon: [
      ['podium', 'shield', 'I won block {height}', 'in accordance with subsection 4b'],
      ['choice', 'check', 'A victory dance', 'Filing block {height} in triplicate'],
      ['party', 'check', 'Celebrating my block {height}', 'from 14:00 to 14:01, as approved']
    ],
    missed: [['clock', 'cross', '{who} missed a turn', 'I have written a very polite letter']],
    drought: [['queue', 'shield', 'Please wait your turn', '{count} blocks. I love this sign']],
    iAllied: [['friends', 'shield', '{who} and I are now friends', 'terms and conditions apply']]
  },
  neutral: {
    won: [
      ['stage', 'check', 'My verdict on {who}’s block', 'it is certainly one of the blocks'],
      ['doors', 'eyes', 'Cheer for {who}', 'Boo at {who}', 'I will stay in the corridor'],
      ['chart', 'check', 'My excitement about {who}’s block', 'the scale is in millimetres']
    ],
    iWon: [
      ['podium', 'check', 'I won block {height}', 'which is fine. Losing is also fine'],
      ['party', 'check', 'Going wild for my block {height}', 'I may have a second water'],
      ['choice', 'check', 'Best block ever', 'Block {height} was adequate']
    ],
    split: [['bridge', 'shield', '{who} or {whom}?', 'I agree with whoever spoke last']],
    drought: [['asleep', 'check', '{count} blocks without winning', 'no strong feelings']],
    iAllied: [['friends', 'check', '{who} is my ally now', 'I would go so far as to say “okay”']]
  },
  chaotic: {
    won: [
      ['doors', 'flame', 'Vote for {who}', 'Eat the ballot', 'decisions, decisions'],
      ['table', 'bolt', '{who} made a sensible block', 'who do I complain to?'],
      ['field', 'flame', '{who}’s nice tidy block', 'shame if someone sorted it by colour']
    ],
    iWon: [
      ['podium', 'flame', 'I won block {height}', 'I was trying to open the fridge'],
      ['chart', 'bolt', 'My plan for block {height}', 'this is a drawing of a snake'],
      ['party', 'flame', 'I made block {height}!', 'do not ask what is in the cake']
    ],
    missed: [['party', 'bolt', '{who} skipped a turn', 'finally, someone with vision']],
    drought: [['field', 'flame', 'Unsupervised for {count} blocks', 'I have planted spoons']],
    iAllied: [['friends', 'flame', '{who} allied with me', 'without reading my reviews']]
  },
  memetic: {
    won: [
      ['choice', 'shades', '{who} made a block', '{who} made content'],
      ['stage', 'flame', 'Wake up, everyone', '{who} just dropped a new block'],
      ['chart', 'eyes', '{who}’s block is doing numbers', 'well, one number: {height}']
    ],
    iWon: [
      ['podium', 'shades', 'POV: you made block {height}', 'like and notarise'],
      ['gift', 'flame', 'Unboxing my block {height}', 'you will not believe byte seven'],
      ['field', 'shades', 'Block {height} is sponsored by me', 'use code QUORUM for 0% off']
    ],
    disliked: [['chart', 'shades', '{who} disliked my meme', 'that still counts as engagement']],
    drought: [['stage', 'ghost', 'No block for {count} rounds', 'the algorithm is hiding me']],
    iAllied: [['friends', 'shades', 'Collab with {who} just dropped', 'link in block {height}']]
  },
  greedy: {
    won: [
      ['gift', 'eyes', 'Congratulations, {who}', 'have you thought about who to share it with?'],
      ['chart', 'cross', 'Rewards that went to {who}', 'and, tragically, not to me'],
      ['queue', 'key', '{who} just got paid', 'hello, old friend']
    ],
    iWon: [
      ['podium', 'crown', 'Block {height} is not about the reward', 'is a thing that other nodes say'],
      ['choice', 'star', 'The honour of block {height}', 'The invoice for block {height}'],
      ['party', 'key', 'Party for my block {height}', 'cake is 3 units a slice']
    ],
    myGift: [['gift', 'star', '{who} speaks my love language', 'it has three decimal places']],
    drought: [['field', 'moth', '{count} blocks without income', 'a moth now lives in my wallet']],
    iAllied: [['friends', 'key', '{who} is more than a friend', '{who} is an asset']]
  },
  dramatic: {
    won: [
      ['stage', 'bolt', '{who} took block {height}', 'and with it, my finest hour'],
      ['adrift', 'heart', 'Go on, {who}, enjoy your block', 'I shall simply drift for ever'],
      ['clock', 'bolt', 'It was a dark and stormy slot', 'when {who} struck']
    ],
    iWon: [
      ['podium', 'crown', 'Block {height}! Against all odds!', 'they said it was “just my turn”'],
      ['stage', 'star', 'Block {height}: The Musical', 'five acts, starring me'],
      ['party', 'flame', 'I won block {height}', 'fetch my fainting couch']
    ],
    leftMe: [['stage', 'bolt', 'Et tu, {who}?', 'I shall be dying until the interval']],
    drought: [['adrift', 'bolt', '{count} blocks in exile', 'tell my story']],
    iAllied: [['friends', 'bolt', '{who} and I, until the end of time', 'or the expiry height']]
  },
  rational: {
    won: [
      ['chart', 'check', '{who} made block {height}', 'sample size: one. Remain calm'],
      ['table', 'check', 'I am happy for {who}', 'see appendix B for the proof'],
      ['choice', 'check', '{who} got lucky', '{who} was within the expected variance']
    ],
    iWon: [
      ['podium', 'check', 'I won block {height}', 'emotion scheduled for later'],
      ['chart', 'star', 'My joy at block {height}', 'error bars omitted'],
      ['party', 'check', 'One cake for block {height}', 'cut into 3f + 1 slices']
    ],
    disliked: [['chart', 'eyes', '{who} disliked my meme', 'I have excluded the outlier']],
    drought: [['queue', 'check', '{count} losses in a row', 'and no, I am not “due”']],
    iAllied: [['friends', 'check', '{who} and I are allies', 'the friendship is statistically significant']]
  },
  emotional: {
    won: [
      ['party', 'heart', '{who} made a block!', 'I am not crying, it is packet loss'],
      ['friends', 'heart', 'So proud of {who}', 'block {height} is going on my fridge'],
      ['gift', 'heart', 'I knitted {who}’s block a scarf', 'it is cold on the chain']
    ],
    iWon: [
      ['podium', 'heart', 'You all voted for my block {height}', 'group hug. It is mandatory'],
      ['stage', 'heart', 'I promised not to cry at block {height}', 'that promise was not final'],
      ['asleep', 'heart', 'Tucking in my block {height}', 'it has its own little hash']
    ],
    heldBack: [['adrift', 'heart', '{who} hesitated over my block', 'was it something I signed?']],
    drought: [['adrift', 'heart', '{count} blocks without me', 'are you all in another group chat?']],
    iAllied: [['friends', 'star', '{who} is my ally!', 'I have already planned our holidays']]
  },
  strategic: {
    won: [
      ['table', 'eyes', '{who} won block {height}', 'exactly as I intended'],
      ['chart', 'key', 'Step one: let {who} win', 'step two is classified'],
      ['twoFaced', 'key', 'Well played, {who}', 'Noted, {who}', 'networking']
    ],
    iWon: [
      ['podium', 'shades', 'Block {height} is mine', 'I have planned this since genesis'],
      ['choice', 'key', 'Winning block {height}', 'Completing phase one'],
      ['field', 'key', 'Block {height}: acquired', 'next, the block beside it']
    ],
    allied: [['table', 'key', '{who} and {whom} teamed up', 'I need more red string']],
    drought: [['asleep', 'eyes', 'Lying low for {count} blocks', 'they suspect nothing']],
    iAllied: [['friends', 'key', '{who} is my dearest friend', 'see slide 14']]
  }
}
