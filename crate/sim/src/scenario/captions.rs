//! The captions of a scenario: short texts that appear at certain moments of the run.

use crate::raft::Micros;

use super::limits;
use crate::json::{self, BadInput, JsonCursor, Object};

/// The maximum number of captions.
const MAX_CAPTIONS: usize = 50;

/// The maximum length of a caption in characters.
const LONGEST_CAPTION: usize = 280;

/// The maximum length of a predicate in bytes. The predicate language has the same limit in characters.
const LONGEST_PREDICATE: usize = 500;

/// A short text, shown until the next caption appears.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Caption {
    /// When it appears.
    pub cue: Cue,
    /// The text.
    pub text: String,
}

/// When a caption appears, once the one before it has appeared.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Cue {
    /// At this time.
    At(Micros),
    /// After the first event that makes this predicate true. `sim` cannot read predicates: see `predicate::Captions`.
    When(String),
}

/// Reads the captions, in the order in which they appear.
pub(super) fn captions(list: JsonCursor<'_>) -> Result<Vec<Caption>, BadInput> {
    let items = list.items()?;
    if items.len() > MAX_CAPTIONS {
        let message = format!("{} captions are not allowed: at most {MAX_CAPTIONS}", items.len());
        return Err(list.error(message));
    }
    let mut captions = Vec::new();
    let mut latest = Micros::ZERO;
    for cursor in items {
        let mut object = cursor.object()?;
        let cue = cue(&mut object, cursor, &mut latest)?;
        let text = json::prose(object.need("text")?, LONGEST_CAPTION)?;
        object.finish()?;
        captions.push(Caption { cue, text });
    }
    Ok(captions)
}

fn cue(object: &mut Object<'_>, caption: JsonCursor<'_>, latest: &mut Micros) -> Result<Cue, BadInput> {
    match (object.get("at_ms"), object.get("when")) {
        (Some(at), None) => {
            let time = limits::moment(at)?;
            if time < *latest {
                return Err(at.refused("captions in time order"));
            }
            *latest = time;
            Ok(Cue::At(time))
        }
        (None, Some(when)) => predicate(when).map(Cue::When),
        _ => Err(caption.error("a caption has either \"at_ms\" or \"when\"".into())),
    }
}

/// Reads the text of a predicate.
pub(super) fn predicate(cursor: JsonCursor<'_>) -> Result<String, BadInput> {
    cursor.text(LONGEST_PREDICATE).map(str::to_owned)
}
