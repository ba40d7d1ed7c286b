/** The site's tools and pages, as cards and search results describe them. Activities are in the catalog. */

export interface Destination {
  title: string;
  summary: string;
  address: string;
  /** Further words that the search finds it by. */
  keywords: string;
}

export const DESTINATIONS = {
  learn: {
    title: 'The learning path',
    summary: 'Read, try and solve your way from one server to all of Raft.',
    address: '#learn',
    keywords: 'learn beginner start tutorial course progress',
  },
  essay: {
    title: 'Raft from scratch',
    summary: 'The whole essay on one page, with figures that you can run.',
    address: 'raft.html',
    keywords: 'essay introduction explained',
  },
  glossary: {
    title: 'Glossary',
    summary: 'Every term of the essay and the lessons.',
    address: 'glossary.html',
    keywords: 'definitions vocabulary',
  },
  gallery: {
    title: 'All scenarios',
    summary: 'Guided tours of elections, repairs and broken rules.',
    address: '#gallery',
    keywords: 'gallery examples demo',
  },
  realBugs: {
    title: 'Bugs that really happened',
    summary: 'Watch bugs from etcd, TiKV and other systems, and their fixes.',
    address: '#gallery.real-bugs',
    keywords: 'real outage incident production postmortem',
  },
  challenges: {
    title: 'Challenges',
    summary: 'Exercises, log puzzles and “What if?” questions, by topic.',
    address: '#challenges',
    keywords: 'practice problems quiz',
  },
  whatIf: {
    title: 'What if?',
    summary: 'Change a rule of Raft, predict what breaks, and watch it happen.',
    address: '#what-if',
    keywords: 'change rules Figure 2 variant',
  },
  drawLogs: {
    title: 'Draw your own logs',
    summary: 'Ask whether they can occur, who can win, and which entries are safe.',
    address: '#puzzles',
    keywords: 'log puzzles solver',
  },
  write: {
    title: 'Write Raft',
    summary: 'Build a working replica step by step, in Python or JavaScript.',
    address: '#write',
    keywords: 'implement code editor starter',
  },
  program: {
    title: 'Python or JavaScript',
    summary: 'Run your Raft in this page, test it, and trace each bug to a line.',
    address: '#debug.program',
    keywords: 'debug program code CS 3700 4730 Northeastern',
  },
  go: {
    title: 'Go',
    summary: 'One command builds your MIT 6.5840 lab on your machine and opens it here.',
    address: '#debug.go',
    keywords: 'debug code 6.824 6.5840 MIT lab',
  },
  logs: {
    title: 'Server logs',
    summary: 'Find out why your cluster has no leader, or keeps changing it.',
    address: '#logs',
    keywords: 'debug etcd Consul Vault Nomad outage',
  },
  courseTests: {
    title: 'Course tests on our Raft',
    summary: 'See how a correct Raft does on the CS 3700 tests.',
    address: '#course-tests',
    keywords: 'simulator configs',
  },
  assignment: {
    title: 'Create an assignment',
    summary: 'Choose lessons, exercises and coding steps, and share one link.',
    address: '#teach',
    keywords: 'teach teacher instructor class',
  },
  submissions: {
    title: 'Grade submissions',
    summary: 'Drop your students’ files, and export the grades.',
    address: '#teach.hand-ins',
    keywords: 'teach gradebook Canvas Moodle CSV',
  },
  exam: {
    title: 'Print an exam',
    summary: 'Generate variants of log puzzles, with an answer key.',
    address: '#exam',
    keywords: 'teach midterm quiz worksheet',
  },
  lecture: {
    title: 'Ready-made lecture',
    summary: 'Slides with live figures, speaker notes and homework.',
    address: 'lecture-notes.html',
    keywords: 'teach slides presentation',
  },
} satisfies Record<string, Destination>;
