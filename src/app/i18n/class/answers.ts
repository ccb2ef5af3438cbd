/** Text for a student's answers, and for the summary at the end of a class. */
import { isolate } from '#core/text/direction'
import { plural } from '../en.ts'

export const answerText = {
  answersOpen: (isPrediction: boolean) =>
    `You can change your answer until ${isPrediction ? 'the experiment starts' : 'the teacher shows the results'}. Your classmates do not see which answer you chose.`,
  feedback: {
    right: (answer: string) => `Your answer was right: “${isolate(answer)}”.`,
    wrong: (chosen: string, answer: string) =>
      `You answered “${isolate(chosen)}”. The right answer is “${isolate(answer)}”.`,
    none: (answer: string) => `The right answer is “${isolate(answer)}”.`,
    unscored: (chosen: string) => `You answered “${isolate(chosen)}”.`
  },
  yours: 'your answer',
  sending: 'sending…',
  notSaved: 'not saved yet',
  prediction: {
    right: (answer: string) => `Your prediction was right: “${answer}”.`,
    wrong: (chosen: string, answer: string) => `You predicted “${chosen}”. The right answer is “${answer}”.`,
    none: (answer: string) => `The right answer is “${answer}”.`
  },
  yourBlock: (n: number) =>
    `${n === 1 ? 'One of your blocks was' : `${n} of your blocks were`} discarded, because the room finalised a different branch of the chain.`,
  certificate: 'What I did in class',
  made: (n: number) => `I proposed ${plural(n, 'block')} that became final.`,
  guessed: (right: number, all: number) => `I answered ${right} of ${plural(all, 'scored question')} correctly.`,
  memes: (n: number) => `I published ${plural(n, 'meme')}.`,
  since: (height: number) => `I joined at block #${height}. My blocks and memes count from there.`,
  print: 'Print',
  watching: 'Replay the class'
}
