//! The format of a recording: JSON lines, each with a time, the Raft instance that it belongs to, and one event.

use serde::Deserialize;

use crate::engine::fields::omitted_items;
use crate::engine::process::SourceLocation;
use crate::json::Json;
use crate::protocols::mit::{PlaceId, Report};
use crate::raft::Micros;
use crate::service::events::{ServiceEvent, ServiceRequest};

const VERSION: u32 = 1;

/// A restarted peer reports its whole log in one line.
const LONGEST_LINE: usize = 16_000_000;

/// One line. The events are optional fields, so that unknown ones are skipped and nothing has to be buffered.
#[derive(Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct Entry {
    /// The format's version, in the first line.
    recording: Option<u32>,
    /// In µs of virtual time.
    pub at: u64,
    /// Numbers the results of `Make`.
    pub life: Option<u32>,

    pub group: Option<NewGroup>,
    pub made: Option<Made>,
    pub killed: Option<Empty>,
    pub link: Option<LinkChange>,
    pub network: Option<NetworkMode>,

    pub command: Option<Command>,
    pub report: Option<Report>,
    /// The fields of the call or the reply in `report`.
    pub body: Option<Json>,
    pub late_apply: Option<LateApply>,
    pub print: Option<Print>,

    pub service: Option<Box<ServiceEvent>>,
    pub request: Option<ServiceRequest>,
    pub response: Option<ServiceResponse>,
    pub handle: Option<CallId>,
    pub returned: Option<CallId>,
    pub lost: Option<Lost>,

    pub held: Option<HeldLock>,
    pub failed: Option<Empty>,
    pub cut: Option<Cut>,
}

impl Entry {
    pub fn time(&self) -> Micros {
        // Times stay exact in JavaScript, and sums of them cannot overflow.
        const LATEST: u64 = 1 << 52;
        Micros(self.at.min(LATEST))
    }
}

#[derive(Deserialize)]
pub struct Empty {}

#[derive(Deserialize)]
pub struct NewGroup {
    pub id: u32,
    /// The tester's name for each peer.
    pub servers: Vec<String>,
}

/// "group 100" for the server "server-100-0".
pub fn group_name(servers: &[String]) -> String {
    let first = servers.first().map_or("", String::as_str);
    // The sharded lab's names for its controllers: "master0" in 2020, "ctrler0" later, and then "ctlr-" and random letters.
    if ["master", "ctrler", "ctlr-"].iter().any(|prefix| first.starts_with(prefix)) {
        return "the shard controller".into();
    }
    match first.strip_prefix("server-").and_then(|rest| rest.split_once('-')) {
        Some((number, _)) => format!("group {number}"),
        None => format!("the group of server {first}"),
    }
}

#[derive(Deserialize)]
pub struct Made {
    pub group: u32,
    pub peer: u8,
}

#[derive(Deserialize)]
pub struct LinkChange {
    pub group: u32,
    pub from: u8,
    pub to: u8,
    pub up: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct NetworkMode {
    pub reliable: bool,
    #[serde(default)]
    pub long_reordering: bool,
}

/// The rules need unique commands, so the recorder names each one "v1", "v2" and so on.
#[derive(Deserialize)]
pub struct Command {
    pub group: u32,
    pub name: String,
    pub text: String,
}

/// An instance has applied a command after the tester killed it.
#[derive(Deserialize)]
pub struct LateApply {
    pub index: i64,
}

#[derive(Deserialize)]
pub struct Print {
    pub text: String,
}

#[derive(Deserialize)]
pub struct ServiceResponse {
    pub call: u64,
    pub reply: Json,
    /// The name of the constant that the reply has as its error.
    pub error: Option<String>,
    pub line: Option<SourceLocation>,
    #[serde(default)]
    pub keys: Vec<String>,
}

#[derive(Deserialize)]
pub struct CallId {
    pub call: u64,
}

#[derive(Deserialize)]
pub struct Lost {
    pub call: u64,
    /// "request" or "reply".
    pub what: String,
    pub why: String,
}

/// A lock that is held when the test fails.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct HeldLock {
    pub lock: String,
    pub since: u64,
    pub place: PlaceId,
    /// Where the holder waits in a send on `applyCh`.
    pub sends_at: Option<PlaceId>,
    /// The holder's id among the goroutines that the peer has just reported.
    pub goroutine: Option<u64>,
    #[serde(default)]
    pub waiters: usize,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Cut {
    /// Whether the recording goes on with what the service does.
    #[serde(default)]
    pub keeps_service: bool,
    pub why: String,
}

/// The recorder replaces the middle of a long slice with the text "… 40 more". A report counts the items of a message's
/// lists, so this repeats that text in place of each one.
pub fn restore_lengths(body: &mut Json) {
    const MAX_RESTORED: usize = 100_000;
    let Json::Object(fields) = body else { return };
    for (_, field) in fields {
        let Json::List(items) = field else { continue };
        let left_out = |(position, item)| Some((position, omitted_items(item)?));
        if let Some((position, count @ ..=MAX_RESTORED)) = items.iter().enumerate().find_map(left_out) {
            items.splice(position..=position, vec![Json::Text("…".into()); count]);
        }
    }
}

/// Joins pieces of any size to entries. A last line without its line break is left out, since it may be torn.
#[derive(Default)]
pub struct EntryReader {
    partial_line: Vec<u8>,
    lines: u64,
}

impl EntryReader {
    /// Passes each complete entry to `take`, until that returns false.
    ///
    /// # Errors
    /// Why the rest cannot be read, as a clause.
    pub fn read(&mut self, piece: &[u8], mut take: impl FnMut(Entry) -> bool) -> Result<(), String> {
        for part in piece.split_inclusive(|&byte| byte == b'\n') {
            self.partial_line.extend_from_slice(part);
            if self.partial_line.len() > LONGEST_LINE {
                return Err(format!("its line {} is too long", self.lines + 1));
            }
            if !part.ends_with(b"\n") {
                break;
            }
            self.lines += 1;
            let parsed = serde_json::from_slice::<Entry>(&self.partial_line);
            self.partial_line.clear();
            // A skipped line could leave a stale state, which would accuse correct code. So reading stops here.
            let entry = parsed.map_err(|_| format!("its line {} is damaged", self.lines))?;
            if self.lines == 1 && entry.recording != Some(VERSION) {
                return Err("its format is unknown".into());
            }
            if !take(entry) {
                break;
            }
        }
        Ok(())
    }
}
