//! Where a program keeps Raft's state, and what it calls its votes. The baseline run finds it out.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::observe::variables::Meaning;
use crate::observe::visibility::{Need, Visibility};
use crate::run::adapter::Baseline;

use super::appends::Appends;
use super::entry::Field;
use super::peer_indexes::PeerVariable;
use super::signature::Signature;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Layout {
    /// The variable of each meaning that was found, and behaves as that meaning says.
    pub variables: BTreeMap<Meaning, String>,
    /// Why each of the others is missing, as a clause.
    pub missing: BTreeMap<Meaning, String>,
    /// The same reasons, for the variables that a person has pointed at.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub unread: Vec<String>,
    /// The text of the role's variable in a leader. None if the variable holds the leader's address.
    pub leader: Option<String>,
    /// Whether the vote's variable only says that the replica has voted. Its state then names the replica itself.
    pub vote_is_flag: bool,
    /// The index or key of the first real entry in the log's variable.
    pub first_key: i64,
    /// Where an entry has its term.
    pub entry_term: Option<Field>,
    /// Added to the commit index, it gives the number of committed entries.
    pub commit_offset: i64,
    /// The commit index at the start. It means that nothing is committed, even where entries count from 0.
    pub no_commit: i64,
    pub votes: Option<Votes>,
    /// The variable that seems to be the election timer.
    #[serde(default)]
    pub timer: Option<String>,
    pub appends: Option<Appends>,
    pub peer_variables: Vec<PeerVariable>,
}

impl Layout {
    pub fn has(&self, meaning: Meaning) -> bool {
        self.variables.contains_key(&meaning)
    }

    pub fn visibility(&self) -> Visibility {
        let why =
            |meaning| (!self.has(meaning)).then(|| self.missing.get(&meaning).cloned().unwrap_or_default());
        let mut visibility = Visibility::default();
        visibility.unread.clone_from(&self.unread);
        visibility.add(Need::Recovery, None);
        Meaning::ALL.into_iter().for_each(|meaning| visibility.add(Need::Variable(meaning), why(meaning)));
        visibility.add(Need::Leaders, why(Meaning::Term).or_else(|| why(Meaning::Role)));
        visibility.add(
            Need::Votes,
            self.votes.is_none().then(|| "the election messages were not recognized".into()),
        );
        visibility.add(
            Need::TermsOfEntries,
            self.entry_term.is_none().then(|| "no term was found in the log's entries".into()),
        );
        visibility.add(
            Need::Acceptances,
            self.appends.is_none().then(|| "no response was recognized as accepting an AppendEntries".into()),
        );
        visibility.add(Need::Answers, None);
        visibility
    }

    /// Whether this text of the role's variable says that the replica `own` leads.
    pub fn says_leader(&self, text: &str, own: &str) -> bool {
        self.leader.as_ref().map_or_else(|| text.trim_matches(['\'', '"']) == own, |leader| text == leader)
    }

    pub fn meaning_of(&self, variable: &str) -> Option<Meaning> {
        self.variables.iter().find(|(_, name)| *name == variable).map(|(&meaning, _)| meaning)
    }
}

/// The layout of a program that is known to use the names of Figure 2, and to count its entries from 1.
///
/// With snapshots, a success may acknowledge only the entries that a snapshot covers. The monitor would take that for
/// all entries of the request, so the caller has to check acknowledgements itself.
pub fn baseline_of_figure_2(has_snapshots: bool) -> Baseline {
    let saying_yes =
        |name: &str, flag: &str| Signature { name: name.into(), flags: vec![(flag.into(), true)] };
    let votes = Votes {
        request: Signature { name: "RequestVote".into(), flags: Vec::new() },
        grant: saying_yes("RequestVoteResponse", "voteGranted"),
    };
    let appends = Appends {
        request: "AppendEntries".into(),
        term: "term".into(),
        accept: saying_yes("AppendEntriesResponse", "success"),
    };

    Baseline::of(&Layout {
        variables: Meaning::ALL.map(|meaning| (meaning, meaning.name().into())).into(),
        leader: Some(r#""leader""#.into()),
        first_key: 1,
        entry_term: Some(Field::Named("term".into())),
        votes: Some(votes),
        appends: (!has_snapshots).then_some(appends),
        ..Layout::default()
    })
}

/// The program's RequestVote, and its response that grants a vote.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Votes {
    pub request: Signature,
    pub grant: Signature,
}
