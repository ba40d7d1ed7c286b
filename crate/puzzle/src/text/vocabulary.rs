//! The words that the reader knows.

pub const DOWN: &[&str] = &["down", "crashed", "dead", "offline"];
pub const LEADER: &[&str] = &["leader", "leads"];
/// Words that mean nothing in a row.
pub const FILLERS: &[&str] = &["log", "is", "has", "of", "for", "in", "and", "up", "follower"];
/// Words that form a name with the number after them.
pub const REPLICA: &[&str] = &["server", "replica", "node", "peer"];
/// Words that head a column of names, besides those of `REPLICA`.
pub const NAME_COLUMN: &[&str] =
    &["name", "id", "节点", "服务器", "knoten", "nodo", "servidor", "serveur", "сервер", "узел"];
/// Other words that start a header row.
pub const HEADER: &[&str] = &[
    "index",
    "indexes",
    "indices",
    "idx",
    "log",
    "logs",
    "slot",
    "position",
    "entry",
    "entries",
    "pos",
    "logindex",
    "log_index",
    "索引",
    "日志索引",
    "下标",
    "序号",
    "位置",
    "インデックス",
    "인덱스",
    "индекс",
    "індекс",
    "índice",
    "indice",
    "indeks",
    "posición",
    "posição",
    "posizione",
    "eintrag",
];
/// Words that start a title which may go on with a number.
pub const TITLE: &[&str] = &[
    "figure", "fig.", "fig", "question", "problem", "exercise", "puzzle", "quiz", "table", "example", "case",
    "scenario", "part",
];
/// Words that start a row about something other than a log.
pub const NO_REPLICA: &[&str] = &[
    "total",
    "sum",
    "term",
    "currentTerm",
    "votedFor",
    "commit",
    "committed",
    "commitIndex",
    "lastApplied",
    "nextIndex",
    "matchIndex",
    "current",
    "current_term",
    "commit_index",
    "role",
    "state",
    "status",
    "任期",
];

/// Names for a replica's currentTerm.
pub const CURRENT_TERM: &[&str] = &["term", "currentTerm", "current_term", "current term", "任期"];

/// Whether this looks like "S1", "a" or "leader".
pub fn is_usual_name(word: &str) -> bool {
    word.chars().count() == 1 || word.ends_with(|last: char| last.is_ascii_digit()) || is_one_of(word, LEADER)
}

pub fn is_one_of(word: &str, words: &[&str]) -> bool {
    let lowercase = word.to_lowercase();
    words.iter().any(|known| known.eq_ignore_ascii_case(&lowercase))
}
