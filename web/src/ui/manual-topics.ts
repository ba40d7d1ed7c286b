/** The place in the manual (`web/docs`) for each part of the page. A test checks that all of them exist. */
export const MANUAL_TOPICS = {
  home: 'index.html',
  about: 'about.html',
  page: 'page.html',
  branches: 'page.html#control-time',
  inspector: 'page.html#see-the-state',
  events: 'page.html#see-the-state',
  client: 'page.html#send-requests',
  regions: 'page.html#place-replicas-in-regions',
  why: 'page.html#ask-why',
  diagram: 'page.html#look-closer',
  compare: 'compare.html',
  measurements: 'measurements.html',
  learn: 'learn.html',
  replica: 'learn.html#you-are-the-replica',
  share: 'page.html#keep-and-share-a-run',
  history: 'histories.html',
  predicates: 'predicates.html',
  scenarios: 'scenarios.html',
  settings: 'scenarios.html#settings',
  tests: 'course-tests.html',
  debug: 'debug.html',
  programs: 'programs.html',
  go: 'go.html',
  kv: 'go.html#key-value-and-sharded-labs',
  rawnode: 'rawnode.html',
  steps: 'steps.html',
  search: 'search.html',
  explore: 'explore.html',
  logs: 'logs.html',
  puzzles: 'puzzles.html',
  whatIf: 'what-if.html',
  teaching: 'teaching.html',
};

export type ManualTopic = keyof typeof MANUAL_TOPICS;

export const manualAddress = (topic: ManualTopic): string => `manual/${MANUAL_TOPICS[topic]}`;
