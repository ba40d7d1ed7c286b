//! The fields of replicas and of the cluster: the words of the language that name values.

use super::value::Kind;

macro_rules! words {
    ($(#[$meta:meta])* $Enum:ident { $($name:ident, $word:literal, $kind:ident, $about:literal;)+ }) => {
        $(#[$meta])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum $Enum {
            $(#[doc = $about] $name,)+
        }

        impl $Enum {
            /// All of them.
            pub const ALL: &[Self] = &[$(Self::$name,)+];

            /// As it is typed.
            #[must_use]
            pub const fn word(self) -> &'static str {
                match self { $(Self::$name => $word,)+ }
            }

            /// The kind of its value.
            #[must_use]
            pub const fn kind(self) -> Kind {
                match self { $(Self::$name => Kind::$kind,)+ }
            }

            /// A short description.
            #[must_use]
            pub const fn about(self) -> &'static str {
                match self { $(Self::$name => $about,)+ }
            }
        }
    };
}

words! {
    /// A single-valued field of a replica: `S3.term`. While the replica is down, all are none except `up`,
    /// its disk, its host and its membership.
    Field {
        Up, "up", Truth, "whether it is up";
        RoleOf, "role", Role, "follower, pre-candidate, candidate or leader";
        Term, "term", Number, "its current term";
        VotedFor, "votedFor", Replica, "the replica it voted for in this term";
        Leader, "leader", Replica, "the replica it believes is the leader";
        CommitIndex, "commitIndex", Number, "the last entry that it knows to be committed";
        LastApplied, "lastApplied", Number, "the last entry that its store has applied";
        LastIndex, "lastIndex", Number, "the last entry in its log; on disk, while it is down";
        LastTerm, "lastTerm", Number, "the term of that entry";
        SnapshotIndex, "snapshotIndex", Number, "the last entry that its snapshot covers, 0 if there is none";
        DurableIndex, "durableIndex", Number, "the last entry that is durable on its disk";
        DurableTerm, "durableTerm", Number, "the term that is durable on its disk";
        DurableVote, "durableVote", Replica, "the vote that is durable on its disk";
        Unsynced, "unsynced", Number, "disk writes that a crash would lose";
        Votes, "votes", Number, "the votes that it has as a candidate";
        Keys, "keys", Number, "the keys in its store";
        Voter, "voter", Truth, "whether it is a voter in the newest configuration";
        Learner, "learner", Truth, "whether it is a learner in the newest configuration";
        Truncated, "truncated", Number, "the first index removed from its log in this event";
        Committed, "committed", Number, "the index to which its commit index moved in this event";
        LostPuts, "lostPuts", Number, "while it is down: puts that were not durable at its crash";
        Paused, "paused", Truth, "whether its process is paused";
        ClockRate, "clockRate", Number, "its clock speed, where 1 is normal";
        ClockAhead, "clockAhead", Number, "how far its Raft's clock is ahead, in ms; negative if behind";
        Refuses, "refuses", Truth, "whether it refuses to start, because its disk is empty or damaged";
        DisksLost, "disksLost", Number, "how often its disk was wiped, restored, or truncated at a corrupted entry";
    }
}

words! {
    /// An indexed field of a replica: `S3.log[5].term`.
    Many {
        LogTerm, "log[].term", Number, "the term of an entry in its log";
        LogText, "log[].text", Text, "the text of an entry in its log, such as \"put x=3\"";
        Store, "store[]", Text, "the value of a key in its store, \"\" if there is none";
        NextIndex, "nextIndex[]", Number, "as a leader: the next entry to send to a replica";
        MatchIndex, "matchIndex[]", Number, "as a leader: the last entry known to be on a replica";
        Decided, "decided[]", Truth, "whether a rule decided something here in this event";
    }
}

impl Many {
    /// The words before and after the brackets.
    pub(super) fn parts(self) -> (&'static str, Option<&'static str>) {
        let (before, behind) = self.word().split_once("[]").unwrap_or((self.word(), ""));
        (before, behind.strip_prefix('.'))
    }

    /// The kind of the index.
    pub(super) const fn key(self) -> Kind {
        match self {
            Self::LogTerm | Self::LogText => Kind::Number,
            Self::Store => Kind::Text,
            Self::NextIndex | Self::MatchIndex => Kind::Replica,
            Self::Decided => Kind::Rule,
        }
    }
}

words! {
    /// A field of a client: `C1.open`.
    OfClient {
        Open, "open", Number, "how many of its requests are not answered";
        WaitsFor, "waitsFor", Text, "its first unanswered request, such as \"put x=3\"";
        Asked, "asked", Text, "its last answered request, such as \"get x\"";
        Answer, "answer", Text, "that request's result: \"ok\", \"fail\", \"redirect\" or \"expired\"";
        Value, "value", Text, "the value in that answer, for a get";
        Leader, "leader", Replica, "the replica it believes is the leader";
    }
}

words! {
    /// A field of the cluster: `leader`.
    Whole {
        Leader, "leader", Replica, "the leader of the newest term";
        Leaders, "leaders", Number, "how many replicas are leaders";
        Replicas, "replicas", Number, "how many replicas there are";
        Up, "up", Number, "how many replicas are up";
        MaxTerm, "maxTerm", Number, "the newest term of a replica that is up";
        CommitIndex, "commitIndex", Number, "the highest commitIndex of any replica";
        Time, "time", Number, "the virtual time in ms";
        Messages, "messages", Number, "messages in flight";
        Sent, "sent", Number, "messages sent between replicas so far";
        Cuts, "cuts", Number, "cut links, counting each direction";
        Requests, "requests", Number, "requests that clients made";
        Answered, "answered", Number, "requests that were answered ok";
        Violation, "violation", Invariant, "the first invariant that broke";
    }
}

words! {
    /// A function of two replicas: `conflict(S1, S2)`.
    Pair {
        Conflict, "conflict", Number, "the first index at which their logs differ";
        Cut, "cut", Truth, "whether the link from the first to the second is cut";
    }
}
