import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { MAX_CODE_LINES, MAX_OPTION_LENGTH, MAX_QUESTION_LENGTH } from '#shared/classroom/classQuestions'
import { checkQuestions, formatQuestions, parseQuestions } from './parseQuestions.ts'
import { MAX_LISTED_QUESTIONS, MAX_QUESTIONS_TEXT_LENGTH } from '#shared/classroom/questionLimits'
import { suggestedRoles, withHeadings } from './tableColumns.ts'

const QUIZ = [
  { text: 'How many?', options: ['Two', 'Three', 'Four'], correct: 1 },
  { text: 'Tea or coffee?', options: ['Tea', 'Coffee'], correct: null }
]
/** A bar stands for a line break. */
const parse = (text: string) => parseQuestions(text.replaceAll('|', '\n'))
/** Writes each question on one line, with its correct answer in angle brackets. */
function read(text: string): string[] {
  const { problems, questions } = parse(text)
  expect(problems).toEqual([])
  return questions.map(({ correct, options, text: question }) =>
    [question, ...options.map((option, i) => (i === correct ? `<${option}>` : option))].join('|')
  )
}

describe('parseQuestions', () => {
  it.each([
    ['plain lines', 'How many?|Two|*Three|Four||Tea or coffee?|Tea|Coffee'],
    ['no blank lines', 'How many?|Two|Three *|Four|Tea or coffee?|Tea|Coffee'],
    ['many blank lines', '||How many?||Two|Three*|Four||||Tea or coffee?||Tea|Coffee||'],
    ['double spacing', 'How many?||Two||* Three||Four||Tea or coffee?||Tea||Coffee'],
    ['numbers and letters', '1. How many?|a) Two|*b) Three|c) Four|2. Tea or coffee?|a) Tea|b) Coffee'],
    ['no space after a label', '1.How many?|A.Two|B.*Three|C.Four|2)Tea or coffee?|a)Tea|b)Coffee'],
    ['Aiken', 'How many?|A. Two|B. Three|C. Four|ANSWER: B|Tea or coffee?|A. Tea|B. Coffee'],
    [
      'a key after a blank line',
      'Q1: How many?|A: Two|B: Three|C: Four||Correct answer: b)||Q2 Tea or coffee?|Tea|Coffee'
    ],
    ['a key with the text', 'Q: How many?|Two|Three|Four|Answer: three.|Question: Tea or coffee?|Tea|Coffee'],
    [
      'a key that repeats the answer',
      'How many?|A - Two|B - Three|C - Four|Answer - B) Three|Tea or coffee?|Tea|Coffee'
    ],
    ['a key in a sentence', 'How many?|Two|Three|Four|The answer is b.|Tea or coffee?|Tea|Coffee'],
    ['a key with a reason', 'How many?|a) Two|b) Three|c) Four|Answer: B, as shown|Tea or coffee?|Tea|Coffee'],
    ['a key with a position', 'How many?|1) Two|2) Three|3) Four|Answer: 2|Tea or coffee?|- Tea|- Coffee'],
    ['a letter for unlettered answers', 'How many?|Two|Three|Four|Answer B|Tea or coffee?|Tea|Coffee'],
    ['numbers on lines of their own', 'Question 1|How many?|Two|✓ Three|Four|2.|Tea or coffee?|Tea|Coffee'],
    ['numbered answers', '1. How many?|1) Two|2) Three (correct)|3) Four|2. Tea or coffee?|1) Tea|2) Coffee'],
    ['bullets', 'How many?|• Two|• Three ✔️|• Four|Tea or coffee?|-Tea|-Coffee'],
    ['asterisks as bullets', 'How many?|* Two|* Three [Correct]|* Four||Tea or coffee?|* Tea|* Coffee'],
    ['check boxes', '## How many?|- [ ] Two|- [X] Three|- [ ] Four|## Tea or coffee?|[] Tea|[] Coffee'],
    ['bold type', '**1. How many?**|- Two|- **Three**|- Four|---|**Tea or coffee?**|- Tea|- Coffee'],
    ['a bold key', '1. **How many?**|A) Two|B) Three|C) Four|**Answer:** B||2. Tea or coffee?|A) Tea|B) Coffee'],
    ['a nested list', '- How many?|  - Two|  - Three <- correct|  - Four|- Tea or coffee?|  - Tea|  - Coffee'],
    ['Roman numerals', 'How many?|i. Two|ii. *Three*|iii. Four|Tea or coffee?|(i) Tea|(ii) Coffee'],
    ['answers on one line', 'How many? a) Two *b) Three c) Four|Tea or coffee?|(a) Tea (b) Coffee'],
    ['rows with a header', 'Question\tA\tB\tC\tCorrect|How many?\tTwo\tThree\tFour\tB|Tea or coffee?\tTea\tCoffee\t\t'],
    ['rows without a header', 'How many?\tTwo\tThree\tFour\tb|Tea or coffee?\tTea\tCoffee'],
    ['rows with an asterisk', 'How many?,Two,*Three,Four|Tea or coffee?,Tea,Coffee,'],
    ['a header in German', 'Frage;A;B;C;Richtig|"How|many?";Two;Three;Four;Three|Tea or coffee?;Tea;Coffee;;'],
    [
      'further columns',
      'No.,Question,Answer 1,Answer 2,Answer 3,Time limit,Correct answer|1,How many?,Two,Three,Four,20,B|2,Tea or coffee?,Tea,,Coffee,20,'
    ],
    ['tabs between lettered answers', 'How many?|a) Two\t*b) Three\tc) Four|Tea or coffee?|a) Tea\tb) Coffee'],
    ['GIFT', 'How many? {|~Two|=Three|~Four|}||Tea or coffee?{~Tea ~Coffee}'],
    [
      'an export in GIFT',
      '// question: 0|$CATEGORY: top||::Q1::[html]<p dir\\="ltr">How&nbsp;many?<br></p>{|\t~<p>Two</p>#No|\t~%100%<p>Three</p>|\t~%-50%Four|\t####2f \\= 2|}||Tea or coffee?{~Tea ~Coffee}'
    ],
    ['Windows line ends', '\ufeffHow many?\r\nTwo \r\n*Three\r\nFour\r\n \r\nTea or coffee?\r\nTea\r\nCoffee\r\n'],
    ['Word', '1.\tHow\u00a0many?\v(a)\tTwo|(b)\tThree – correct|© Four|2.\tTea or coffee?|\uf0b7\tTea|o\tCof\u00adfee']
  ])('reads %s', (_, text) => {
    expect(parse(text)).toEqual({ questions: QUIZ, problems: [], skipped: [] })
  })

  it.each([
    'Which number?|-1|2.5|<3:1>|1/3',
    'Who wrote it?|B. Liskov|<L. Lamport>',
    'Which holds?|n - f|<2 * f + 1>|f(x)|e.g. none',
    'The chain is safe.|<True>|False',
    'Is it “final”?|It’s final — always|<Who knows?>',
    'Is it right?|Correct|<Incorrect>',
    '3f + 1 is how many?|4|<7>',
    '法定人数是多少？|三|<四>'
  ])('keeps the text of %j', text => {
    expect(read(text.replace('<', '*').replace('>', ''))).toEqual([text])
  })

  it('takes an asterisk at the end for text if another mark names the answer', () => {
    expect(read('Which search?|A*|BFS|Answer: BFS||Which grade?|A*|B ✓')).toEqual([
      'Which search?|A*|<BFS>',
      'Which grade?|A*|<B>'
    ])
  })

  it('separates questions without a question mark', () => {
    expect(read('A quorum is|- half|- more *|Forks are|- rare|- common||Blocks are|big|small')).toEqual([
      'A quorum is|half|<more>',
      'Forks are|rare|common',
      'Blocks are|big|small'
    ])
  })

  it('separates plain lines at an instruction or a colon, and leaves out a title', () => {
    expect(read('Week 3 quiz|Is it safe?|Yes|No|Pick one:|Red|Blue|Why? (choose one)|So|No')).toEqual([
      'Is it safe?|Yes|No',
      'Pick one:|Red|Blue',
      'Why? (choose one)|So|No'
    ])
  })

  it('joins wrapped lines', () => {
    expect(
      read('1. Seven vote.|How many|are needed?|a) More than|Two thirds|b) All of|them *|2. Why?|a) So|b) No')
    ).toEqual(['Seven vote. How many are needed?|More than Two thirds|<All of them>', 'Why?|So|No'])
  })

  it('leaves out headings and remarks, and says which', () => {
    const text = 'Week 3||1. How many?|Two|*Three|Four|Explanation: 2f + 1||Part two|2. Tea or coffee?|Tea|Coffee'
    expect(parse(text)).toEqual({ questions: QUIZ, problems: [], skipped: [1, 7, 9] })
  })

  it.each([
    ['Quiz 3|Name: ____|Date: ____||1. Why?|A. So|B. No|ANSWER: B', 'Why?|So|<No>'],
    ['CS 425|Spring term|Room 12||1. Why?|So|No', 'Why?|So|No'],
    ['Distributed Systems 101|Why?|So|* No', 'Why?|So|<No>'],
    ['Two nodes crash.|Why?|So|No', 'Two nodes crash. Why?|So|No'],
    ['Pick one.||Raft|Paxos|* PBFT', 'Pick one.|Raft|Paxos|<PBFT>'],
    ['Pick one||Raft|Paxos|* PBFT', 'Pick one|Raft|Paxos|<PBFT>'],
    ['Of a, b, c, which?|1, 2, 3|4, 5, 6', 'Of a, b, c, which?|1, 2, 3|4, 5, 6'],
    ['Which search?|A*|BFS', 'Which search?|A*|BFS'],
    ['Which change?|+ 1|- 1', 'Which change?|+ 1|- 1'],
    ['Which limit?|*0|-inf', 'Which limit?|<0>|-inf'],
    ['Who?|*Lamport|A. Turing', 'Who?|<Lamport>|A. Turing'],
    ['Which?|a) *ptr|b) [x] y|c) **kwargs|Answer: a', 'Which?|<*ptr>|[x] y|**kwargs'],
    ['Which? {|~C#|=n = 3f|}', 'Which?|C#|<n = 3f>'],
    ['How many? {~Three =Five|~Six ~Seven}', 'How many?|Three|<Five>|Six|Seven'],
    ['How many? {=Five ~Six|~Seven}', 'How many?|<Five>|Six|Seven'],
    ['[html]Safe?{|=Yes#See <img src\\="a.png">|~%50%Mostly|~No|}', 'Safe?|<Yes>|Mostly|No'],
    ['[html]Is n &ge; 3f&#x2B;1 Lamport&rsquo;s?{T}', 'Is n ≥ 3f+1 Lamport’s?|<True>|False'],
    ['Is a<b a List<T>? {=Yes ~No}', 'Is a<b a List<T>?|<Yes>|No'],
    ['Which?|\tx = 1|\tx = 2', 'Which?|x = 1|x = 2'],
    ['Which?|f(1)|f(2)|* f(3)', 'Which?|f(1)|f(2)|<f(3)>'],
    ['Which is sorted?|one,two,three|three,two,one', 'Which is sorted?|one,two,three|three,two,one'],
    [
      'Which hold?|i. Safety|ii. Liveness|a) i only|*b) i and ii',
      'Which hold?\ni. Safety\nii. Liveness|i only|<i and ii>'
    ],
    [
      'Consider these:|I. Safety|II. Liveness|Which hold?|A. I|B. II',
      'Consider these: Which hold?\nI. Safety\nII. Liveness|I|II'
    ],
    ['Question,B,A,Correct|Which?,PBFT,Raft,B', 'Which?|Raft|<PBFT>'],
    ['Course:,CS 451,,|Quiz 3,Week 5,Spring,|Question:,A:,B:,Correct:|Which?,Raft,PBFT,B', 'Which?|Raft|<PBFT>'],
    [
      ',Week 4,,,||,Question - short,Answer 1,Answer 2,Correct answer(s)|1,How many?,Two,One,2|2,,,,|3,,,,',
      'How many?|Two|<One>'
    ],
    ['[html]How many? {=n<sup>2</sup> ~log<sub>2</sub> 2<sup>n+1</sup>}', 'How many?|<n^2>|log_2 2^(n+1)'],
    ['question_text,option_a,option_b,correct_answer|Which?,Raft,PBFT,b', 'Which?|Raft|<PBFT>'],
    ['Raft is BFT.{F}', 'Raft is BFT.|True|<False>'],
    ['A quorum is {~two =three} votes.', 'A quorum is _____ votes.|two|<three>']
  ])('reads %j as %j', (text, question) => {
    expect(read(text)).toEqual([question])
  })

  it.each([
    ['fences', 'What is n?|```js|let n = 2 // own vote|if (n)|  a) = {~1}|```|2|*3', '  a) = {~1}'],
    ['tildes and blank lines', '1. What is n?||~~~|let n = 2 // own vote|if (n)|\tn++|~~~||a) 2|*b) 3', '    n++'],
    ['an indent', 'What is n?||    let n = 2 // own vote|    if (n)|      n++||A) 2|B) 3|ANSWER: B', '  n++'],
    ['no mark', 'What is n?|let n = 2 // own vote|if (n)|// n = 9|A) 2|B) 3|ANSWER: B', '// n = 9'],
    ['fences, before the question', '```|let n = 2 // own vote|if (n)|n++|```|What is n?|2|*3', 'n++'],
    ['a cell', 'Question,A,B,Correct|"What is n?|let n = 2 // own vote|if (n)|  n += 1",2,3,B', '  n += 1'],
    [
      'GIFT’s pre',
      '[html]<p>What is n?</p><pre>let n \\= 2 // own vote<br>if (n)\\n  n &lt;&lt;\\= 1</pre>{~2 =3}',
      '  n <<= 1'
    ]
  ])('keeps code in %s', (_, text, lastLine) => {
    expect(read(text)).toEqual([`What is n?\n\`\`\`\nlet n = 2 // own vote\nif (n)\n${lastLine}\n\`\`\`|2|<3>`])
  })

  it.each([
    ['Frage;Antwort A;Antwort B;Richtig|Welches?;Raft;PBFT;B|Das älteste;Raft;Paxos;B', true],
    ['Woche 4|Frage\tErste\tZweite\tRichtig|Welches?\tRaft\tPBFT\tB|Das älteste\tRaft\tPaxos\tB', true],
    ['Welches?,Raft,PBFT,PBFT|Das älteste,Raft,Paxos,Paxos', false],
    ['Welches?\tRaft\tPBFT\t2|Das älteste\tRaft\tPaxos\t2', false]
  ])('asks for the columns of %j', (text, hasHeadings) => {
    const { table } = checkQuestions(text.replaceAll('|', '\n'))
    expect([parse(text).questions, table.hasHeadings]).toEqual([[], hasHeadings])
    const picked = withHeadings(table.rows.slice(Number(hasHeadings)), ['question', 'answer', 'answer', 'key'])
    expect(read(picked)).toEqual(['Welches?|Raft|<PBFT>', 'Das älteste|Raft|<Paxos>'])
  })

  it('sorts the answers if one column always holds the right one', () => {
    const { rows } = checkQuestions('Question,Correct Answer,Incorrect 1,Incorrect 2\nWhat is 1+1?,2,10,1').table
    expect(read(withHeadings(rows.slice(1), suggestedRoles(rows[0], 4)))).toEqual(['What is 1+1?|1|<2>|10'])
  })

  it('finds no questions in blank text', () => {
    expect(parse(' |\t|')).toEqual({ questions: [], problems: [], skipped: [] })
  })

  it.each([
    ['too-few-answers', 1, 'Just some notes'],
    ['too-few-answers', 1, 'Why?||How?|So|No'],
    ['too-few-answers', 5, 'Why?|So|No||How?|So'],
    ['too-few-answers', 4, 'Why?|a) So|b) No|Maybe||How?|So|No'],
    ['too-few-answers', 5, 'Why?|So|No|Answer: A|Answer: B|1. How?|So|No'],
    ['separate-key', 5, 'Why?|So|No||Answer key|1. B|2. A'],
    ['several-correct', 4, 'Why?|a) So|b) No|Answer: a, b'],
    ['separate-key', 5, 'Why?|So|No||Correct answers|1. B|2. A'],
    ['separate-key', 5, 'Why?|So|No||Lösungen|1. B|2. A'],
    ['needs-header', 1, 'How many?\t4\t5\t2'],
    ['unknown-column', 1, 'Question\tA\tB\tTrap|Why?\tSo\tNo\tMaybe'],
    ['unknown-column', 2, 'Question,A,B|Why?,So,No, never'],
    ['unknown-key', 2, 'Question\tA\tB\tCorrect|How many?\t2\t3\t2'],
    ['mixed-formats', 5, 'Why?|So|No||How many?\tTwo\tThree'],
    ['gift-syntax', 3, 'Why? {=So ~No}||How? {=So ~No'],
    ['gift-type', 1, 'How many? {#3}'],
    ['gift-type', 1, 'Who? {=Lamport =Leslie}'],
    ['gift-markup', 1, '[html]How many? {=<img src\\="n.png"> ~n}'],
    ['several-correct', 1, 'Why? {=So =Thus|~No}'],
    ['several-correct', 2, 'Question,Answer 1,Answer 2,Correct|Why?,So,No,"1, 2"'],
    ['code-too-long', 1, `Why?|~~~|${'x|'.repeat(MAX_CODE_LINES + 1)}~~~|So|No`],
    ['code-in-answer', 3, 'Why?|a) So|```|x|y|```|b) No'],
    ['answer-too-long', 7, `Why?|~~~|x||~~~|So|${'x'.repeat(MAX_OPTION_LENGTH + 1)}`],
    ['several-correct', 1, 'Why? {~%50%So ~%50%No}'],
    ['too-many-answers', 1, 'Why?|1|2|3|4|5|6|7'],
    ['question-too-long', 2, `|${'x'.repeat(MAX_QUESTION_LENGTH)}?|So|No`],
    ['answer-too-long', 3, `Why?|So|${'x'.repeat(MAX_OPTION_LENGTH + 1)}`],
    ['several-correct', 1, 'Why?|*So|*No|Maybe'],
    ['several-correct', 1, 'Why?|*So|No|Answer: B'],
    ['several-correct', 4, 'Why?|a) So|b) No|Answer: A and B'],
    ['unknown-key', 4, 'Why?|a) So|b) No|Answer: C'],
    ['unknown-key', 4, 'How many?|3|4|Answer: 2'],
    ['unknown-key', 4, 'How many?|1. 2|2. 3|Answer: 2'],
    ['too-many-questions', 3 * MAX_LISTED_QUESTIONS + 1, 'Why?|So|No|'.repeat(MAX_LISTED_QUESTIONS + 1)],
    ['line-too-long', 2, `Why?|${'* '.repeat(5000)}x`],
    ['text-too-long', 1, '|'.repeat(MAX_QUESTIONS_TEXT_LENGTH + 1)]
  ])('reports %s in line %i', (code, line, text) => {
    expect(parse(text).problems).toMatchObject([{ code, line }])
  })
})

it('reads back the questions that it has written', () => {
  const questions = [
    ...QUIZ,
    { text: '2. Note: pick one', options: ['A*', 'B. Liskov', '- 1', 'Why?', 'Answer: B', '1. First'], correct: 0 },
    { text: 'Is it (a) safe or (b) live?', options: ['Only (a) holds', 'Both (a) and (b) hold'], correct: 1 }
  ]
  expect(parseQuestions(formatQuestions(questions))).toEqual({ questions, problems: [], skipped: [] })
})

it('reads the questions that were prepared with release b312a0f4', () => {
  const file = new URL('../../../../vectors/released/b312a0f4/class/questions.txt', import.meta.url)
  const { problems, questions } = parseQuestions(readFileSync(file, 'utf8'))
  expect(problems).toEqual([])
  expect(questions.map(({ correct }) => correct)).toEqual([1, 1, null])
})
