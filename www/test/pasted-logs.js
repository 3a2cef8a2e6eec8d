// Logs as they arrive from slides, PDFs, sheets, programs, LaTeX and Markdown, with what each must be read as.

const lines = (...texts) => texts.join('\n');
const latex = String.raw;

const THREE = '1 1 2 / 1 1 / 1';
const WITH_EMPTY = '1 1 2 / - / 1';
const FIGURE_7_ROWS = [
  '1 1 1 4 4 5 5 6 6 6',
  '1 1 1 4 4 5 5 6 6',
  '1 1 1 4',
  '1 1 1 4 4 5 5 6 6 6 6',
  '1 1 1 4 4 5 5 6 6 6 7 7',
  '1 1 1 4 4 4 4',
  '1 1 1 2 2 2 3 3 3 3 3',
];
const FIGURE_7 = FIGURE_7_ROWS.join(' / ');
const [LEADER, ...FOLLOWERS] = FIGURE_7_ROWS;
const LETTERS = ['(a)', '(b)', '(c)', '(d)', '(e)', '(f)'];
const LETTERED = FOLLOWERS.map((log, at) => `${LETTERS[at]} ${log}`);
const INDEXES = '1 2 3 4 5 6 7 8 9 10 11 12';

/** Each text with its logs, in which `-` is an empty one. */
export const READ = [
  // The paper.
  [lines(`log index ${INDEXES}`, `leader for term 8 ${LEADER}`, ...LETTERED), FIGURE_7],
  [lines(`${INDEXES} log index`, `${LEADER} leader for term 8`, ...LETTERED, 'possible followers'), FIGURE_7],
  [lines(INDEXES, `Leader (term 8): ${LEADER}`, 'Followers:', ...LETTERED), FIGURE_7],
  [lines(`${INDEXES} log index`, 'leader for', 'term 8', LEADER, 'possible', 'followers', ...LETTERED), FIGURE_7],
  [lines(INDEXES, 'log index', LEADER, 'leader for term 8', ...LETTERED), FIGURE_7],
  [lines(LEADER, `${INDEXES} log index`, ...FOLLOWERS, 'leader for', 'term 8', 'possible', ...LETTERS), FIGURE_7],
  [
    lines(`leader ${LEADER}`, ...LETTERED, 'Figure 7: When the leader at the top comes to power, it is possible that'),
    FIGURE_7,
  ],
  ['1 2 3\nS1 1 1 2\nS2 1 1\nS3 1', THREE],

  // Slides and exams.
  ['Exercise 3\nS1: 1 1 2\nS2: 1 1\nS3: 1', THREE],
  ['Question 4 (10 points)\nConsider the following logs:\nS1: 1 1 2\nS2: 1 1\nS3: 1\nWho can be elected?', THREE],
  ['Aufgabe 2.1\nKnoten 1: 1 1 2\nKnoten 2: 1 1\nKnoten 3: 1', THREE],
  ['Server logs\n1 1 2\n1 1\n1', THREE],
  ['Initial state:\nAlice: 1 1 2\nBob:\nCarol: 1', WITH_EMPTY],
  ['Alice 1 1 2\nBob\nCarol 1', WITH_EMPTY],
  ['Leader: 1 1 2\nNode #2: 1 1', '1 1 2 / 1 1'],
  ['Leader: 1 1 2\nFollower 1:\nFollower 2: 1', WITH_EMPTY],
  ['Server #1 1 1 2\nServer #2 1 1\nServer #3 1', THREE],
  ['#1: 1 1 2\n#2: 1 1\n#3: 1  #3 is slow', THREE],
  ['• S1: 1 1 2\n• S2: 1 1\n• S3: 1', THREE],
  ['1. 1 1 2\n2. 1 1\n3. 1', THREE],
  ['(1) 1 1 2\n(2) 1 1\n(3) 1', THREE],
  ['1) S1: 1 1 2\n2) S2: 1 1\n3) S3: 1', THREE],
  ['a) 1 1 2\nb) 1 1\nc) 1', THREE],
  ['S1: t1, t1, t2\nS2: T1 T1\nS3: t1', THREE],
  ['S1 → 1 1 2\nS2 -> 1 1\nS3 => 1', THREE],
  ['S1: 1 1 2 (leader)\nS2: 1 1 <- crashed\nS3: 1', THREE],
  ['S1: [1][1][2]\nS2: [1][1][ ]\nS3: [1][ ][ ]', THREE],
  ['[1] [1] [2]\n[1] [1]\n[1]', THREE],
  ['(1) (1) (2)\n(1) (1)\n(1)', THREE],
  ['S₁ = ⟨1, 1, 2⟩\nS₂ = ⟨⟩\nS₃ = ⟨1⟩', WITH_EMPTY],
  ['S1\n1 1 2\nS2\n1 1\nS3\n1', THREE],
  ['1 1 2\v1 1\v1', THREE],
  ['1 1 2\n--\n1', WITH_EMPTY],
  ['1 1 2\n(empty)\n1', WITH_EMPTY],

  // On one line.
  ['1 / 2 / 3', '1 / 2 / 3'],
  ['1 1 2 / - / 1', WITH_EMPTY],
  ['1 1 2 / / 1', WITH_EMPTY],
  ['S1: 1 1 2 / S2: 1 1 / S3: 1', THREE],
  ['S1: 1,1,2; S2: 1,1; S3: 1', THREE],
  ['A = [1, 1, 2], B = [], C = [1]', WITH_EMPTY],

  // Sheets.
  ['\t1\t2\t3\nS1\t1\t1\t2\nS2\t1\t1\t\nS3\t1\t\t', THREE],
  [',0,1,2\nS1,1,1,2\nS2,,,\nS3,1,,', WITH_EMPTY],
  ['Server,Log\nS1,"1,1,2"\nS2,""\nS3,1', WITH_EMPTY],
  ['Name;Entry 1;Entry 2;Entry 3\nAlice;1;1;2\nBob;1;1;\nCarol;1;;', THREE],
  ['Server\tLog (terms)\nS1\t1 1 2\nS2\t1 1\nS3\t1', THREE],
  ['Server\t1\t2\t3\n1\t1\t1\t2\n2\t\t\t\n3\t1\t\t', WITH_EMPTY],
  ['Raft logs,,,\n,,,\nServer,1,2,3\nS1,1,1,2\nS2,1,1,\nS3,1,,', THREE],
  ['S1\t1\t1\t2\nS2\t1\t1\nS3\t1\nIndex\t1\t2\t3', THREE],

  // Programs.
  ['[1,1,2]\n[]\n[1]', WITH_EMPTY],
  ['[[1], [1, 1], [1, 1, 2]]', '1 / 1 1 / 1 1 2'],
  ['[[1], [2], [3]]', '1 / 2 / 3'],
  ['[[], [], []]', '- / - / -'],
  ['[[1 1 2] [] [1]]', WITH_EMPTY],
  ['logs = [[1, 1, 2],\n        [1, 1],\n        [1]]', THREE],
  ['logs = [\n    [1, 1, 2],  # leader\n    [],\n    [1],\n]', WITH_EMPTY],
  ['logs[0] = [1, 1, 2]\nlogs[1] = []\nlogs[2] = [1]', WITH_EMPTY],
  ["{'S2': [], 'S1': [1, 1, 2], 'S3': [1]}", WITH_EMPTY],
  ['{1: [1, 1, 2], 2: [1, 1], 3: [1]}', THREE],
  [JSON.stringify([[1, 1, 2], [], [1]], undefined, 2), WITH_EMPTY],
  [JSON.stringify({ logs: { n1: [1, 1, 2], n2: [], n3: [1] } }, undefined, 2), WITH_EMPTY],
  [JSON.stringify({ logs: [[1, 1, 2], [], [1]] }), WITH_EMPTY],
  ['logs := [][]int{{1, 1, 2}, {}, {1}}', WITH_EMPTY],
  ['var logs = [][]uint64{\n\t{1, 1, 2}, // leader\n\t{1, 1},\n\t{1},\n}', THREE],
  ['s1 := []int{1, 1, 2}\ns2 := []int{}\ns3 := []int{1}', WITH_EMPTY],
  ['let logs = vec![vec![1, 1, 2], vec![], vec![1]];', WITH_EMPTY],
  ['<< <<1, 1, 2>>, <<>>, <<1>> >>', WITH_EMPTY],
  ['logs:\n  - [1, 1, 2]\n  - []\n  - [1]', WITH_EMPTY],

  // LaTeX.
  [lines(latex`S1 & 1 & 1 & 2 \\`, latex`S2 & 1 & 1 & \\`, latex`S3 & 1 & & \\`), THREE],
  [latex`S1 & 1 & 1 & 2 \\ S2 & 1 & 1 & \\ S3 & 1 & & \\`, THREE],
  [
    lines(
      latex`\begin{table}[h]`,
      latex`\centering`,
      latex`\begin{tabular}{|l|*{3}{c|}} \hline`,
      latex` & \textbf{1} & \textbf{2} & \textbf{3} \\ \hline`,
      latex`$S_1$ & \cellcolor{blue!20}1 & 1 & 2 \\ \cline{2-4}`,
      latex`$S_{2}$ & $\emptyset$ & & \\ % crashed`,
      latex`$S_3$ & 1 & -- & -- \\ \hline`,
      latex`\end{tabular}`,
      latex`\caption{The logs in term 2}`,
      latex`\end{table}`,
    ),
    WITH_EMPTY,
  ],
  [
    lines(latex`\toprule`, latex`Index & 1 & 2 \\`, latex`\midrule`, latex`(a) & 1 & 1 \\[2pt]`, '(b) & 1 &'),
    '1 1 / 1',
  ],

  // Markdown and drawn tables.
  ['| | 1 | 2 | 3 |\n|:--|:-:|:-:|:-:|\n| S1 | 1 | 1 | 2 |\n| S2 | 1 | 1 | |\n| S3 | 1 | | |', THREE],
  ['|1|2|3|\n|-|-|-|\n|1|1|2|\n|1|1||\n|1|||', THREE],
  ['Server | Log\n--- | ---\n**S1** | `1 1 2`\n**S2** | -\n**S3** | `1`', WITH_EMPTY],
  ['| Server / Index | 1 | 2 | 3 |\n|-|-|-|-|\n| A | 1 | 1 | 2 |\n| B | - | - | - |\n| C | 1 | | |', WITH_EMPTY],
  ['| # | 1 | 2 | 3 |\n| - | - | - | - |\n| S1 | 1 | 1 | 2 |\n| S2 | 1 | 1 |\n| S3 | 1 |', THREE],
  ['## Logs\n\n- **S1:** 1, 1, 2\n- **S2:** none\n- **S3:** 1', WITH_EMPTY],
  ['```text\nS1: 1 1 2\nS2: 1 1\nS3: 1\n```', THREE],
  ['+----+---+---+\n| S1 | 1 | 2 |\n+----+---+---+\n| S2 | 1 |   |\n+----+---+---+', '1 2 / 1'],
  ['┌────┬───┬───┐\n│ S1 │ 1 │ 2 │\n│ S2 │ 1 │   │\n└────┴───┴───┘', '1 2 / 1'],
];

/** Each text with one of its errors, as `LINE: TEXT`. */
export const REJECTED = [
  ['S1: (1,1) (1,2) (2,3)', /^1: these numbers come in groups/],
  ['S1: [[1,1],[1,2],[2,3]]', /^1: these numbers come in groups/],
  ['[(1, 1), (1, 2), (2, 3)]', /^1: these numbers come in groups/],
  ['[[1, 1], [1, 2], [2, 3]]', /^1: these numbers come in groups/],
  ['logs = [[1, 1], [1, 2]]', /^1: these numbers come in groups/],
  ['S1: 1(1) 1(2) 2(3)', /^1: these numbers come in groups/],
  ['S1,1,"1,1,2"', /^1: these numbers come in groups/],
  ['S1: 1 1, 1 2, 2 3', /^1: it is unclear whether `1 1` is part of the log/],
  ['S1\t1\t1 1 2', /^1: it is unclear whether `1 1 2` is part of the log/],
  ['1 1; 1 2; 2', /^1: it is unclear/],
  ['S1: 1/1 1/2 2/3', /^1: `1\/1` is not a term/],
  ['S1: 1:1 2:1 3:2', /^1: `1:1` is not a term/],
  ['S1: 1.1 1.2 2.3', /^1: `1.1` is not a term/],
  ['1 / 1 / 2\n1 / 1', /^1: `\/` is not a term/],
  ['S1: 1 x=3, 1 y=1', /^1: `x=3` is not a term/],
  ['S1 1 1 2 commit=2', /^1: `commit=2` is not a term/],
  ['S1: 1 1 … 2', /^1: `…` is not a term/],
  [latex`S1 & 1 & \dots & 2 \\`, /^1: `\\dots` is not a term/],
  ['S1: [{"term": 1}, {"term": 2}]', /^1: .* is not a term/],
  ['Server\tTerm\tLog\nS1\t1\t1\nS2\t1\t1', /^1: the column `Term` would be read as entries/],
  ['Server Term Log\nS1 1 1 1\nS2 1 1', /^1: the column `Term`/],
  ['Server,Log,currentTerm\nS1,1,2\nS2,1,2', /^1: the column `currentTerm`/],
  ['| | Term | 1 | 2 |\n|-|-|-|-|\n| S1 | 1 | 1 | 1 |', /^1: the column `Term`/],
  ['\tTerm\tLog\nS1\t1\t1\nS2\t1\t1', /^1: the column `Term`/],
  ['Host | commitIndex | Log\nS1 | 1 | 1\nS2 | 1 | 2', /^1: the column `commitIndex`/],
  ['Server,Index,Term\nS1,1,1\nS2,1,1', /^1: the column `Index`/],
  ['Index\tS1\tS2\tS3\n1\t1\t1\t1\n2\t2\t2\t2', /^1: this table has a column per server/],
  ['Index S1 S2 S3\n1 1 1 1\n2 2 2 2', /^1: this table has a column per server/],
  ['index 5 6 7\nS1 1 1 2', /^1: `index` names no server, and its numbers are not the indexes from 1/],
  ['S1: 1 1 2\nS2: 1\nnextIndex: 4 2', /^3: `nextIndex` names no server/],
  ['S1\nterm: 3\nlog: 1 1 2', /^3: `log` names no server/],
  ['Quiz 3\nS1: 1 1 2', /^1: `Quiz` may be a title or a server/],
  ['S1: 1 1 2\n3 3\nS2: 1', /^2: this line names no server/],
  ['S1\n1 1 2\nS2\nS3\n1', /^2: this line names no server/],
  ['S1: 1 1 2\nS2: 1 1\n--\nS3: 1', /^3: this line names no server/],
];
