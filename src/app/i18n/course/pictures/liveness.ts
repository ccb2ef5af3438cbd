/** The words inside the drawings of part 3, and the sentences of its activities. */
import { seconds } from '#app/ui/format'

export const pictureText = {
  waiting: {
    places: ['1st', '2nd'],
    voting: 'votes',
    messages: (messages: number) => `${messages} messages with blocks`,
    finalAfter: (ms: number) => `final after ${seconds(ms, 1)}`,
    elapsed: (ms: number) => seconds(ms, 1),
    fromOthers: 'from others',
    from: (node: string) => `from ${node}`,
    receives: (node: string) => `${node} receives`,
    silence: 'silence'
  },
  faults: {
    halts: 'halts',
    progress: (isLive: boolean) => (isLive ? 'blocks become final' : 'can halt'),
    safety: (isSafe: boolean) => (isSafe ? 'cannot fork' : 'can fork'),
    task: 'Tap a node to crash it, and again to make it Byzantine. Can you halt the chain? Can you fork it?',
    change: (node: string, fault = 'honest') => `${node} is ${fault}. Change it`,
    outcome: (isLive: boolean, isSafe: boolean) => {
      if (isLive) return 'Three honest nodes are a quorum, whatever the fourth does.'
      return isSafe
        ? 'The honest nodes are no quorum, so the chain can halt. But crashes never fork it, and nor does one Byzantine node.'
        : 'Two Byzantine nodes fill the overlap of two quorums. A quorum is so large only because nodes may lie.'
    }
  },
  stances: {
    loyal: ['I follow', 'the ranking'],
    critic: ['I dislike the', 'best block'],
    givesIn: ['Time is up:', 'I give in']
  }
}
