//! Every guess about a service from a name that its author has chosen.
//!
//! A name decides nothing alone. [`super::replies`] weighs it against what the clerks and servers have done. Elsewhere it
//! only chooses the words of a report, or which line comes first. The fields that identify a request are never guessed.
//!
//! Two modules have the guesses that cannot wait for the core, or run without it. `web/debugger/runtimes/go/names/names.go`
//! chooses what is recorded, and `web/src/engine/playback/service-names.ts` labels the replies in a playback.

use crate::json::Json;

use super::bodies::{find_field, text_of};

/// The results that the lab's own files define.
const RESULTS: [&str; 3] = ["OK", "ErrNoKey", "ErrVersion"];

/// Whether a name has one of these words, however it is capitalized or separated.
fn says(name: &str, words: &[&str]) -> bool {
    let plain = name.to_ascii_lowercase().replace(['_', ' ', '-'], "");
    words.iter().any(|word| plain.contains(word))
}

pub fn says_not_leader(error: &str) -> bool {
    says(error, &["wrongleader", "notleader"])
}

pub fn says_wrong_group(error: &str) -> bool {
    says(error, &["group"])
}

pub fn says_retry(error: &str) -> bool {
    says_not_leader(error) || says(error, &["wronggroup", "timeout", "notready"])
}

pub fn says_refusal(error: &str) -> bool {
    RESULTS[1..].contains(&error)
}

/// The error that a reply spells out, for when its constant was not seen.
pub fn error_in(reply: &Json) -> Option<String> {
    if find_field(reply, &|name, value| *value == Json::Flag(true) && says_not_leader(name)).is_some() {
        return Some("WrongLeader".into());
    }
    let code = find_field(reply, &|name, value| says(name, &["err"]) && text_of(value).is_some());
    text_of(code?).filter(|text| !text.is_empty() && !text.eq_ignore_ascii_case("ok")).map(String::from)
}

/// Which of the lab's own results a reply has, in any field.
pub fn result_in(reply: &Json) -> Option<&str> {
    text_of(find_field(reply, &|_, value| text_of(value).is_some_and(|text| RESULTS.contains(&text)))?)
}

/// Whether a method such as "ShardCtrler.Query" belongs to the shard controller.
pub fn is_of_controller(method: &str) -> bool {
    says(method, &["ctrler.", "master."])
}

/// Whether an RPC between groups seems to be about a whole shard.
pub fn moves_shard(method: &str, args: &Json) -> bool {
    method.starts_with("ShardKV.") && args.get("Key").is_none()
}

/// The key in a request of the lab's own `GetArgs` or `PutArgs`.
pub fn key_in(args: &Json) -> Option<&str> {
    text_of(args.get("Key")?)
}

pub fn holds_key(field: &str) -> bool {
    field.eq_ignore_ascii_case("key")
}

pub fn holds_shard(field: &str) -> bool {
    field.to_ascii_lowercase().starts_with("shard")
}

pub fn restores_snapshot(function: &str) -> bool {
    says(function, &["restore", "readsnap", "installsnap", "applysnap", "loadsnap", "decode"])
}

#[cfg(test)]
mod tests {
    use super::super::bodies::from_go_text;
    use super::*;

    #[test]
    fn each_guess_takes_the_usual_names_and_no_others() {
        type Guess = fn(&str) -> bool;
        let table: [(Guess, &[&str], &[&str]); 8] = [
            (says_not_leader, &["ErrWrongLeader", "NOT_LEADER", "not leader"], &["LeaderId", "OK"]),
            (says_wrong_group, &["ErrWrongGroup"], &["ErrWrongLeader"]),
            (says_retry, &["ErrWrongGroup", "ErrTimeout", "ErrNotReady"], &["ErrDuplicate", "ErrVersion"]),
            (says_refusal, &["ErrNoKey", "ErrVersion"], &["OK", "ErrMaybe"]),
            (is_of_controller, &["ShardCtrler.Query", "ShardMaster.Join"], &["ShardKV.Get"]),
            (holds_key, &["Key"], &["Keys"]),
            (holds_shard, &["ShardId"], &["NumShards"]),
            (restores_snapshot, &["Restore", "readSnapshot"], &["takeSnapshot"]),
        ];
        for (guess, fitting, others) in table {
            assert!(fitting.iter().all(|name| guess(name)), "{fitting:?}");
            assert!(!others.iter().any(|name| guess(name)), "{others:?}");
        }
    }

    #[test]
    fn a_reply_spells_out_its_error_and_its_result() {
        for (reply, error, result) in [
            ("{Err:OK}", None, Some("OK")),
            ("{Err:ErrNoKey Value:}", Some("ErrNoKey"), Some("ErrNoKey")),
            ("{WrongLeader:true Err:}", Some("WrongLeader"), None),
            ("{Status:ErrVersion}", None, Some("ErrVersion")),
        ] {
            let body = from_go_text(reply);
            assert_eq!((error_in(&body).as_deref(), result_in(&body)), (error, result), "{reply}");
        }
    }
}
