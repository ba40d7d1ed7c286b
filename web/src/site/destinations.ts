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
    keywords: 'learn Raft, lessons, easy, beginner start tutorial course, reset progress, open an assignment',
  },
  essay: {
    title: 'Raft from scratch',
    summary: 'The whole essay on one page, with figures that you can run.',
    address: 'raft.html',
    keywords: 'what is Raft, how Raft works, consensus algorithm, essay, explained',
  },
  rules: {
    title: 'The rules of Raft',
    summary: 'All of Raft on one printable page, with what breaks without each rule.',
    address: '#rules',
    keywords: 'cheat sheet, summary, Figure 2, quick reference card, review, recap, pseudocode',
  },
  paperGuide: {
    title: 'Read the paper',
    summary: 'Which chapter prepares each section of the Raft paper, and which words are new there.',
    address: '#rules.paper',
    keywords: 'reading guide, MTBF, broadcastTime, stable storage, monotonically, single-decree',
  },
  chinese: {
    title: 'Raft from scratch, in Chinese',
    summary: 'The essay in Simplified Chinese (中文), with its figures.',
    address: 'raft-zh.html',
    keywords: 'translation language Mandarin',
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
  experiments: {
    title: 'Experiments',
    summary: 'Measure outages, timeouts, cluster sizes and regions over hundreds of runs.',
    address: '#gallery.experiments',
    keywords: 'ready questions performance capacity planning',
  },
  realBugs: {
    title: 'Bugs that really happened',
    summary: 'Watch bugs from etcd, TiKV and other systems, and their fixes.',
    address: '#gallery.real-bugs',
    keywords: 'real outage incident production postmortem',
  },
  compare: {
    title: 'Compare many runs',
    summary: 'Repeat the run on the stage over many seeds, and vary one setting.',
    address: '#compare',
    keywords: 'experiment sweep benchmark distribution median percentile worst case statistics',
  },
  play: {
    title: 'Free play',
    summary: 'Crash replicas, cut links and send requests in a running cluster.',
    address: '#play',
    keywords: 'sandbox playground simulator demo',
  },
  practice: {
    title: 'All practice',
    summary: 'Everything that you can watch, predict, decide, steer or code, by chapter.',
    address: '#challenges',
    keywords: 'challenges, practice problems, exercises, puzzles, quiz, games',
  },
  whatIf: {
    title: 'What if?',
    summary: 'Change a rule of Raft, predict what breaks, and watch it happen.',
    address: '#what-if',
    keywords: '',
  },
  changeRule: {
    title: 'Change a rule yourself',
    summary: 'Edit any line of Raft’s rules, and see what breaks.',
    address: '#what-if.rules',
    keywords: 'change a rule, break a rule, Figure 2, variant',
  },
  replica: {
    title: 'You are the replica',
    summary: 'A message arrives, and you do what Raft would do.',
    address: '#replica',
    keywords: 'apply the rules by hand, drill',
  },
  logPuzzles: {
    title: 'Solve log puzzles',
    summary: 'Read a cluster’s logs, and work out what can happen next.',
    address: '#practice',
    keywords: '',
  },
  drawLogs: {
    title: 'Draw your own logs',
    summary: 'Ask whether they can occur, who can win, and which entries are safe.',
    address: '#puzzles',
    keywords: 'log puzzles solver',
  },
  write: {
    title: 'Write Raft',
    summary: 'Build a working replica step by step, in Python, JavaScript or Rust.',
    address: '#write',
    keywords: 'implement Raft, code editor, starter',
  },
  program: {
    title: 'Python or JavaScript',
    summary: 'Run your Raft in this page, test it, and replay the runs in which it fails.',
    address: '#debug.program',
    keywords:
      'debug my Raft, test my implementation, find a bug in my code, upload, CS 3700 4730 Northeastern',
  },
  go: {
    title: 'Go',
    summary: 'One command builds your MIT 6.5840 lab on your machine and opens it here.',
    address: '#debug.go',
    keywords: 'debug my Raft, test my implementation, 6.824 6.5840 MIT lab',
  },
  logs: {
    title: 'Server logs',
    summary: 'Find out why your cluster has no leader, or keeps changing it.',
    address: '#logs',
    keywords: 'debug etcd Consul Vault Nomad, production outage, analyze logs',
  },
  cs3700Tests: {
    title: 'Course tests on our Raft',
    summary: 'See how a correct Raft does on the CS 3700 tests.',
    address: '#course-tests',
    keywords: 'simulator configs',
  },
  assignment: {
    title: 'Create an assignment',
    summary: 'Choose lessons, exercises and coding steps, and share one link.',
    address: '#teach.set-up',
    keywords: 'teach a class, homework, course, students, due date, deadline',
  },
  submissions: {
    title: 'Grade submissions',
    summary: 'Drop your students’ files, and export the grades.',
    address: '#teach.hand-ins',
    keywords: 'teach, grade an assignment, gradebook Canvas Moodle CSV',
  },
  ownExercise: {
    title: 'Write an exercise',
    summary: 'Ask your own questions about a paused run, or write a coding step.',
    address: '#teach.write',
    keywords: 'teach author, create a custom exercise, ask about this',
  },
  exam: {
    title: 'Print an exam',
    summary: 'Generate variants of log puzzles, with an answer key.',
    address: '#exam',
    keywords: 'teach midterm quiz worksheet, practice problems on paper, answer key',
  },
  lecture: {
    title: 'Lecture and homework',
    summary: 'Slides with live figures, speaker notes and homework.',
    address: '#teach.ready',
    keywords: 'ready-made, teach slides presentation',
  },
} satisfies Record<string, Destination>;

/** The tools of the current run that the search finds. `#play.NAME` opens one. */
const TOOLS = {
  settings: {
    title: 'Settings and rule switches',
    summary: 'Change the cluster’s size, timeouts and network, or switch off one of Raft’s rules.',
    keywords:
      'number of replicas, 3 5 7 9 replicas, cluster size, change election timeout, heartbeat interval, latency, loss, seed, turn off a rule',
  },
  client: {
    title: 'Send a request',
    summary: 'Put, get, delete or compare-and-set any key, or generate load.',
    keywords: 'client form, request field, command field, cas, lock, write a value, read a key, workload',
  },
  partition: {
    title: 'Partition the network',
    summary: 'Split the running cluster into groups that cannot reach each other.',
    keywords: 'cut links',
  },
  regions: {
    title: 'Regions and links',
    summary: 'Place replicas and clients in regions, and set each link’s latency and loss.',
    keywords: 'data center, availability zone, WAN, multi-region',
  },
  members: {
    title: 'Change members',
    summary: 'Add replicas to the running cluster, or remove them.',
    keywords: 'membership learner',
  },
  events: {
    title: 'Events',
    summary: 'List everything that has happened in the run.',
    keywords: 'event log, trace',
  },
  diagram: {
    title: 'Message diagram',
    summary: 'See the run with a line for each replica and an arrow for each message.',
    keywords: 'space-time diagram, sequence diagram, Lamport, timeline',
  },
  history: {
    title: 'Request history',
    summary: 'See each request and its answer, and whether they are linearizable.',
    keywords: 'client history, operations',
  },
  share: {
    title: 'Share this run',
    summary: 'Copy a link to this moment, save the run as a file, or embed it.',
    keywords: 'share a link, save',
  },
  export: {
    title: 'Export a picture or a video',
    summary: 'Save the stage, the logs or the diagram for your slides.',
    keywords: 'download trace',
  },
  shortcuts: {
    title: 'Keyboard shortcuts',
    summary: 'List all shortcuts, or turn them off.',
    keywords: 'keys',
  },
};

export type StageTool = keyof typeof TOOLS;

export const STAGE_TOOLS: Destination[] = Object.entries(TOOLS).map(([name, tool]) => ({
  ...tool,
  address: `#play.${name}`,
}));
