//! The course's grader for programs in any language, with a host in JavaScript.
//!
//! Everything crosses as JSON; `web/src/engine/exam.ts` has the types.

use wasm_bindgen::prelude::*;

use crate::course::{self, TestFile};
use crate::scenario::written;

use super::grading::GradeReport;
use super::simulation::{refusal, whole};

/// The course's grader for another program to run: see [`course::Exam`].
#[wasm_bindgen]
pub struct Exam(course::Exam);

#[wasm_bindgen]
impl Exam {
    /// Sets up the test in this file, with this seed.
    ///
    /// # Errors
    /// A `BadInput`: what is wrong with the file or the seed, and where.
    #[wasm_bindgen(constructor)]
    pub fn new(test: &str, seed: f64) -> Result<Self, JsValue> {
        let test = TestFile::read(test).map_err(refusal)?;
        Ok(Self(course::Exam::new(&test, whole(seed, "seed")?)))
    }

    /// Answers a call of the host as JSON: `replicas` and `partition` with addresses, `report` with a `GradeReport`, all
    /// others with `Orders`. `receive` takes a datagram, and the replica at whose socket it arrived if each has
    /// its own; `ended` takes a replica, and `act` an action.
    #[allow(clippy::needless_pass_by_value, reason = "wasm-bindgen hands over what JavaScript gives")]
    pub fn call(&mut self, what: &str, datagram: &str, now: f64, replica: Option<String>) -> String {
        let exam = &mut self.0;
        let replica = replica.as_deref();
        match what {
            "replicas" => written(&exam.replicas().collect::<Vec<_>>()),
            "partition" => written(&exam.partition().collect::<Vec<_>>()),
            "act" => written(&exam.act(datagram, now)),
            "report" => written(&GradeReport::new(&exam.report())),
            "receive" => written(&match replica {
                Some(replica) => exam.receive_at(replica, datagram, now),
                None => exam.receive(datagram, now),
            }),
            "ended" => written(&exam.ended(replica.unwrap_or_default(), now)),
            _ => written(&exam.tick(now)),
        }
    }
}
