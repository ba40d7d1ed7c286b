/** Recognises the logs of systems that elect a leader too, but in words that we do not read. */

/** Names of loggers and source files, which a key or a host in another log is unlikely to contain. */
const SYSTEMS: [name: string, signature: RegExp][] = [
  ['Kafka', /\((?:org\.apache\.)?kafka\.[\w.$]+\)|\[Raft(?:Manager| id=)|\bKafkaRaftClient\b/],
  ['NATS', /\[\d+\] [\d/]+ [\d:.]+ \[(?:INF|WRN|ERR|DBG|FTL)\]|\bJetStream cluster\b|\bRAFT \[\w+ - /],
  ['ClickHouse Keeper', /<\w+> (?:RaftInstance|Keeper\w+):/],
  ['JRaft', /sofa\.jraft|\bNode <[^>]+\/[^>]+> /],
  ['ZooKeeper', /\bQuorumPeer\b|\bFastLeaderElection\b/],
  ['Apache Ratis', /org\.apache\.ratis|\bRaftServer\$Division\b|@group-[0-9A-F]{12}\b/],
  ['CockroachDB', /^[IWEF]\d{6} [\d:.]+ \d+ .*\[(?:T\w+,\w*,?)?n\d+,s\d+,r\d+/m],
  ['TiKV', /\[raft\.rs:\d+\]|\[region_id=\d+\]/],
  ['Redpanda', /\[shard +\d+[^\]]*\] (?:raft|cluster) - /],
  ['RabbitMQ', /\[\w+\] <0\.\d+\.\d+> /],
  ['MongoDB', /"c":"(?:ELECTION|REPL)"/],
  ['braft', /\bnode\.cpp:\d+[:\]]/],
  ['Dragonboat', /\[\d{5}:\d{5}\] t\d+ /],
  ['YugabyteDB or Kudu', /\braft_consensus\.cc:\d+\]/],
  ['Elasticsearch', /\[o\.[eo]\.c\.[cs]\.\w+ *\]/],
  ['Patroni', /INFO: (?:no action\. I am|Lock owner: )/],
];

export const otherSystemIn = (text: string): string | undefined =>
  SYSTEMS.find(([, signature]) => signature.test(text))?.[0];

/** It prints the lines of etcd's raft, but for thousands of Raft groups at once. */
export const USES_ETCD_RAFT = 'CockroachDB';
