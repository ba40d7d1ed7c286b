//! The words for requests that a fault has hit. The cluster is not to blame for these.

use crate::scenario::GiveUpReason;
use crate::sim::{ClientOperation, GivenUp};

/// What a fault means for the client.
pub(crate) fn consequence(operation: &ClientOperation, GivenUp { at, reason }: GivenUp) -> String {
    let client = operation.client;

    match reason {
        GiveUpReason::Lost => {
            format!("A fault dropped it before it reached the cluster, and {client} does not send it again.")
        }
        GiveUpReason::AnswerLost => {
            format!("A fault dropped the answer, so {client} cannot tell this from a lost request.")
        }
        GiveUpReason::Late => match &operation.answer {
            Some((answered, by, _)) => format!(
                "A fault delayed it, so {client}'s program got an error at {at} ms. The answer of {by} came at {answered} ms."
            ),
            None => format!(
                "A fault delayed it, so {client}'s program gets an error, but it may still take effect."
            ),
        },
        GiveUpReason::NotSent => format!("{client}'s program died first, at {at} ms."),
        GiveUpReason::Crash => format!(
            "{client}'s program crashed at {at} ms, and sends nothing again. It may or may not have taken effect."
        ),
    }
}
