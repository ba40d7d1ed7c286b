/** A guide to the Raft paper: the chapters that prepare each section, and the words that are new there. */
import { useEffect, useRef } from 'preact/hooks';
import { CORE } from '../../site/catalog';
import { DESTINATIONS } from '../../site/destinations';
import type { ChapterId } from '../../state/learner/essay';
import { rulesAddress } from '../../state/places/what-if';

/** The new words are between asterisks. */
const SECTIONS: { title: string; chapters: ChapterId[]; words: string }[] = [
  {
    title: '§1–2 Replicated state machines',
    chapters: ['one-server', 'copies', 'log'],
    words:
      'The paper says *server* for a replica, and *command* for a write. The *consensus module* is the part of a server that runs Raft. A cluster is *available* while it can answer. *Strong leader* means that entries flow only from the leader to the others.',
  },
  {
    title: '§3–4 Paxos, and Raft’s design',
    chapters: ['assumptions'],
    words:
      '*Single-decree* Paxos agrees on just one value. The *state space* is the set of all situations that can occur. You can skip both sections at first.',
  },
  {
    title: '§5.1–5.2 Basics and elections',
    chapters: ['failover', 'elections'],
    words:
      'An *RPC* is a request with its reply, whose fields are its *arguments* and *results*. A server’s role is its *state*. Terms are a *logical clock*: they order events without telling the time. They increase *monotonically*, so they never fall. In Figure 2, *persistent* state is on disk, or *stable storage*. A crash wipes *volatile* state.',
  },
  {
    title: '§5.3 Log replication',
    chapters: ['log', 'commit'],
    words:
      'To *replicate* an entry is to copy it. The *induction step* is our “and so on”: each accepted entry follows a matching one.',
  },
  {
    title: '§5.4 Safety',
    chapters: ['election-restriction', 'figure-8'],
    words:
      'The proof is by *contradiction*: it supposes that some leader lacks a committed entry. *The voter* is the replica that both majorities share.',
  },
  {
    title: '§5.5–5.6 Crashes and timing',
    chapters: ['elections', 'assumptions'],
    words:
      'An *idempotent* request does no harm if it arrives twice. *broadcastTime* is one round trip to all servers, and *MTBF* is the average time between one server’s failures.',
  },
  {
    title: '§6 Membership changes',
    chapters: ['membership'],
    words:
      '*C old* and *C new* are the two lists, and *C old,new* holds both. A learner is a *non-voting member*.',
  },
  {
    title: '§7 Log compaction',
    chapters: ['snapshots'],
    words:
      '*Compaction* means shortening the log. The *last included index* and *term* name the last entry that a snapshot replaces. It travels in *chunks*, and *copy-on-write* lets a server save it while writes go on.',
  },
  {
    title: '§8 Client interaction',
    chapters: ['clients'],
    words: 'A request’s number is its *serial number*, and a get is a *read-only* operation.',
  },
];

function ChapterLink({ id }: { id: ChapterId }) {
  const index = CORE.findIndex((chapter) => chapter.id === id);
  const { address, title } = CORE[index]!;
  return <a href={address}>{`${index + 1}. ${title}`}</a>;
}

export function PaperGuide() {
  const root = useRef<HTMLElement>(null);
  const isLinked = rulesAddress.value === DESTINATIONS.paperGuide.address;
  useEffect(() => {
    if (isLinked) root.current!.scrollIntoView();
  }, [isLinked]);

  return (
    <section ref={root} class="site-group rules-paper" aria-label="Read the paper">
      <h3>Read the paper</h3>
      <p>
        Here are the sections of <a href="https://raft.github.io/raft.pdf">the Raft paper</a> (its extended
        version), the chapters that prepared you for them, and the words that will be new. From §9 on, the
        paper evaluates Raft and adds no rules.
      </p>
      <ul>
        {SECTIONS.map(({ title, chapters, words }) => (
          <li key={title}>
            <strong>{title}</strong>
            <span>
              {chapters.map((id) => (
                <ChapterLink key={id} id={id} />
              ))}
            </span>
            <span>{words.split('*').map((piece, nth) => (nth % 2 === 1 ? <dfn>{piece}</dfn> : piece))}</span>
          </li>
        ))}
      </ul>
    </section>
  );
}
