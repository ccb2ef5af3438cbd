/** Text for the Memes screen: the studio, the gallery and the accessible descriptions of memes. */
import type { MemeQuality, TextStyle } from '#shared/social/memes'
import { byteSize } from '../format.ts'
import { plural } from '../en.ts'
import { isolate } from '#core/text/direction'

/** Says what a quality means, and names the part of the score that has most to gain. */
function qualityInWords({ quality, creativity, relevance, virality }: MemeQuality, isPublished = false): string {
  const grade = quality > 700 ? 'Strong' : quality >= 550 ? 'Good' : quality >= 400 ? 'Ordinary' : 'Weak'
  const trending = relevance / 250
  const gains: [points: number, advice: string][] = [
    [
      0.4 * (1000 - relevance),
      `To score higher${isPublished ? ' with your next meme' : ''}, add ${trending === 0 ? '' : 'more '}trending tags, which others have just used. Each adds 100, up to four.`
    ],
    [0.3 * (1000 - creativity), 'It resembles a recent meme. Different words and a new layout score higher.'],
    [0.3 * (600 - virality), 'A scene scores higher than text, and a drawing highest.']
  ]
  const [points, advice] = gains.reduce((most, gain) => (gain[0] > most[0] ? gain : most))
  return `${grade}. ${points < 90 ? 'Little could raise it further.' : advice}`
}

export const memeText = {
  toAgent: 'Let your agent publish automatically',
  tabs: { label: 'Studio or gallery', studio: 'Studio', gallery: 'Gallery' },
  describe: {
    plain: (text: string) => `Text: “${isolate(text)}”.`,
    ascii: 'A picture made of characters.',
    plainGround: (colour: string) => `A plain ${colour} square`,
    unknownTemplate: 'A template that this version of the page cannot display',
    scene: (name: string, scene: string) => `${name}: ${scene}`,
    strokes: (n: number) => plural(n, 'drawn line'),
    layer: {
      text: (text: string) => `“${isolate(text)}”`,
      sticker: (name: string) => `sticker: ${name}`,
      stroke: (colour: string) => `${colour} line`
    }
  },
  studio: {
    canvas: 'Canvas',
    tools: 'Add',
    tool: { template: 'Scene', text: 'Text', sticker: 'Sticker', draw: 'Draw', picture: 'Photo' },
    noTemplate: 'No scene',
    addText: 'Add text',
    newText: 'New text',
    draw: 'Draw on the canvas with your finger or mouse. Each line becomes a separate layer.',
    stopDrawing: 'Stop drawing',
    startDrawing: 'Start drawing',
    penWidth: 'Line width',
    undo: 'Undo',
    redo: 'Redo',
    startOver: 'Start over',
    save: 'Save as PNG',
    saved: 'Saved as a picture on this device.',
    notSaved: 'This browser cannot save your draft. Publish it or save it as a picture before you close the page.',
    layers: 'Layers',
    layersHint:
      'With a keyboard, arrow keys move the selected layer, + and − resize it, [ and ] rotate it, Alt+↑ and Alt+↓ reorder it, and Delete removes it. Hold Shift for steps ten times as large.',
    noLayers: 'The canvas is empty. Add some text or a sticker.',
    full: (n: number) => `A meme can have at most ${n} layers. Remove one to add another.`,
    text: 'Text',
    style: 'Style',
    styles: { bold: 'Bold', outlined: 'Outline', mono: 'Mono', plate: 'Boxed' } satisfies Record<TextStyle, string>,
    colour: 'Colour',
    ground: 'Background',
    size: 'Size',
    turn: 'Rotation',
    move: { label: 'Move', left: 'Left', right: 'Right', up: 'Up', down: 'Down' },
    raise: 'Bring forward',
    lower: 'Send back',
    remove: 'Remove',
    removed: (name: string) => `Removed: ${name}.`,
    kind: { label: 'Kind of meme', picture: 'Picture', text: 'Text', ascii: 'ASCII' },
    plainLabel: { text: 'Your text', ascii: 'Your ASCII art, up to 48 columns by 24 rows' },
    asciiStart: ' /\\_/\\\n( o.o )  <- quorum?\n > ^ <',
    textStart: 'Roses are red,\nblocks are final,\nmine was stale,\nput that on vinyl.'
  },
  publish: {
    heading: 'On the chain',
    size: 'Size',
    sizeValue: (bytes: number, max: number) => `${byteSize(bytes)} of ${byteSize(max)}`,
    id: 'ID (hash)',
    quality: 'Quality',
    outOf: 'of 1000',
    qualityInWords,
    parts: { creativity: 'Creativity', relevance: 'Relevance', virality: 'Virality' },
    partWhy: {
      creativity:
        'Creativity measures how different this meme is from the last 64 memes. It makes up 30% of the quality score.',
      relevance:
        'The relevance score rises by 250 points for each tag that this meme shares with recent memes or dramatic events in the room. Relevance makes up 40% of the quality score.',
      virality:
        'The virality score is 300 for text, 400 for ASCII art, 500 for a scene and 600 for a drawing. It makes up 30% of the quality score.'
    },
    same: 'A meme is stored as drawing instructions, from which every node calculates the same score.',
    locked: 'The teacher has turned off publishing for now. Your draft is saved.',
    needsNode: 'Join the room as a node to see this meme’s score and publish it.',
    ratedLater: 'This device cannot score memes. The full nodes will score yours once you publish it.',
    caption: 'Caption',
    captionHint: 'The caption is optional. Screen readers read it out with the picture.',
    tags: 'Tags',
    tagsHint: 'Add up to four tags. Tags that others have used recently raise the relevance score.',
    tagsTooLate: 'A published meme keeps its tags. These apply once you change the picture or its text.',
    trending: 'Trending',
    addTrending: (tag: string) => `Add #${isolate(tag)}`,
    noTrends: 'No tag is trending yet. The tags of the next meme will be.',
    addTag: 'Add',
    dropTag: (tag: string) => `Remove the tag ${isolate(tag)}`,
    targets: 'Audience',
    everybody: 'all agents',
    remixOf: (id: string) => `Remix of ${id}`,
    dropRemix: 'Remove the link to the original',
    now: 'Publish',
    withoutPhoto: 'Publish without the photo',
    forGood: 'The whole room will see this meme, and it cannot be deleted.',
    attach: 'Attach to my next block',
    attachHint: 'An attached meme stays on this device until your turn to propose, and is published in that block.',
    attachWaits: 'An attached meme waits for your own block.',
    seeIt: 'See it',
    published: 'This meme is published. Change its picture or text to publish another.',
    checking: 'Computing…'
  },
  earnings: {
    worth: (fame: number, isMine: boolean) => `Worth ${fame} fame to ${isMine ? 'you' : 'its author'},`,
    because: (quality: number) => `for a quality of ${quality}.`,
    risk: 'A meme’s fame adds to influence, but reactions can take away more: trust counts as an average, which even a like or a love can lower.',
    note: 'An alliance can add a bonus. Fame stops at 300, and halves every 32 blocks.'
  },
  picture: {
    lead: 'Choose, drop or paste your own picture as the background. The chain stores only drawing instructions, so your picture can be saved in a PNG but not published.',
    choose: 'Choose a picture',
    opening: 'Opening the picture…',
    drop: 'Remove the picture',
    facts: (width: number, height: number, bytes: number) =>
      `${width} × ${height}, ${byteSize(bytes)} after compression on this device.`,
    inUse:
      'Your photo stays on this device, so the room would see the scene in its place. Remove the picture to see that version, or save this one as a PNG.',
    rejected: {
      'empty-file': 'This file is empty. If the photo is stored in the cloud, download it to this device first.',
      'not-a-picture':
        'This file is not a picture that can be opened. Choose a JPEG, PNG, WebP, GIF, AVIF or HEIC file.',
      raw: 'This is a RAW or TIFF file. Export it as JPEG from your photo app, or take a screenshot of it.',
      video: 'This is a video. Pause it at the moment you want, take a screenshot, and choose that.',
      heic: 'This browser cannot read this HEIC photo. Export it as JPEG or take a screenshot of it. On an iPhone, Settings › Camera › Formats › Most Compatible saves new photos as JPEG.',
      avif: 'This browser cannot read this AVIF picture. Export it as JPEG or take a screenshot of it.',
      'too-large-file': 'The file is larger than 128 MB. Choose a smaller one.',
      'too-many-pixels':
        'This picture is too large. The limits are 65 megapixels for JPEG, HEIC and AVIF, 16 for other formats, and 16,384 pixels per side. Take a screenshot of it, or set the camera to fewer megapixels.',
      'cannot-decode':
        'The browser cannot read this picture. It may be damaged, or too large for this device. Choose another one.',
      'no-reader': 'A part of this page did not load. Check the connection, reload, and choose the picture again.',
      'too-large-encoded': 'This picture cannot be compressed to less than 100 kB. Choose a simpler one.'
    }
  },
  gallery: {
    fetching: 'Fetching the memes…',
    fetchingOne: 'Fetching the meme…',
    notFetched: (why: string) => `The newest memes could not be fetched. ${why}`,
    olderNotFetched: (why: string) => `The older memes could not be fetched. ${why}`,
    oneNotFetched: (why: string) => `The meme could not be fetched. ${why}`,
    count: (n: number) => (n === 0 ? 'No memes on this chain yet' : `${plural(n, 'meme')} on this chain`),
    empty: 'No memes have been published in this room yet. Yours could be the first.',
    make: 'Make the first',
    needsNode: 'Memes are stored on a room’s chain. Join as a node to see them, or keep drawing in the studio.',
    block: (height: number) => `block #${height}`,
    proofOf: 'this meme',
    notFinal: 'not final yet',
    react: 'React',
    reactions: { love: 'Love', like: 'Like', neutral: 'Neutral', dislike: 'Dislike' },
    reactionCount: (name: string, n: number) => `${name}: ${n}`,
    suggestion: (personality: string, reaction: string) =>
      `Suggested reaction for your ${personality} agent: ${reaction}`,
    remix: 'Remix',
    hide: 'Hide',
    hideOne: (name: string) => `Hide this meme by ${isolate(name)} on this device`,
    hiddenOne: 'Hidden on this device.',
    hidden: (n: number) => `${n} hidden on this device`,
    hiddenByTeacher: (n: number) => `${n} hidden by the teacher`,
    showHidden: 'Show them again',
    mute: (name: string) => `Mute ${isolate(name)}`,
    close: 'Back to all',
    remixOf: 'Remix of',
    remixes: 'Remixed as',
    recentRemixes: 'A light node lists only the recent remixes of a meme.',
    unknown: 'Your node cannot find this meme. It may belong to another room, or be too old to be stored.',
    gone: 'Neither your node nor its peers have this meme’s block, so only its summary is available.',
    hideNote: 'Hiding and muting affect only this device. They remove nothing from the chain.',
    older: 'Loading older ones…',
    automatic: 'generated by the agent',
    withAutomatic: 'Include generated memes',
    onlyAutomatic: 'All memes in this room so far were generated by agents. Yours could be the first made by a person.',
    showNew: 'Show new memes',
    loadOlder: 'Load older memes',
    hideList: {
      heading: 'Share or import a list of hidden memes',
      lead: 'This list contains the memes that you have hidden and the agents that you have muted. Share it so that classmates can hide the same items, or send it to your teacher to report something. Nothing is removed from the chain.',
      copy: 'Copy my list',
      what: 'your list of hidden memes',
      paste: 'Paste a shared list',
      take: 'Hide the listed items',
      taken: (n: number) =>
        n === 0
          ? 'Everything on that list was already hidden.'
          : `${plural(n, 'more entry', 'more entries')} hidden on this device.`
    }
  }
}
