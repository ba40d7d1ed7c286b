//! The CS 3700 grader for programs in any language, with a host in JavaScript.
//! Methods fail only if JavaScript is out of memory; what is wrong with an input is part of the output.

use tsify::Ts;
use wasm_bindgen::prelude::*;

use crate::cs3700::{self, ExamOutput, TestFile};
use crate::wasm::bridge::convert::{json_text, refusal, shown, whole};

use super::grading::GradeReport;

/// The CS 3700 grader for another program to run: see [`cs3700::Exam`]. Times are in ms since the programs started.
#[wasm_bindgen]
pub struct Exam(cs3700::Exam);

#[wasm_bindgen]
impl Exam {
    /// Sets up the test in this file, with this seed.
    ///
    /// # Errors
    /// A `BadInput`: what is wrong with the file or the seed, and where.
    #[wasm_bindgen(constructor)]
    pub fn new(test: &str, seed: f64) -> Result<Self, JsValue> {
        let test = TestFile::read(test).map_err(refusal)?;
        Ok(Self(cs3700::Exam::new(&test, whole(seed, "seed")?)))
    }

    /// The addresses of the replicas.
    #[wasm_bindgen(getter)]
    #[must_use]
    pub fn replicas(&self) -> Vec<String> {
        self.0.replicas().collect()
    }

    /// Takes a datagram that arrived at the socket of `replica`. Without one, its `src` names the sender.
    pub fn receive(
        &mut self,
        datagram: &str,
        now: f64,
        replica: Option<String>,
    ) -> Result<Ts<ExamOutput>, JsValue> {
        shown(&match replica {
            Some(replica) => self.0.receive_at(&replica, datagram, now),
            None => self.0.receive(datagram, now),
        })
    }

    /// Counts a replica as dead, because its program exited.
    pub fn ended(&mut self, replica: &str, now: f64) -> Result<Ts<ExamOutput>, JsValue> {
        shown(&self.0.ended(replica, now))
    }

    /// Does what is due by now.
    pub fn tick(&mut self, now: f64) -> Result<Ts<ExamOutput>, JsValue> {
        shown(&self.0.tick(now))
    }

    /// Does a request, a crash, a restart or an event of a test file by hand.
    pub fn act(
        &mut self,
        #[wasm_bindgen(unchecked_param_type = "Action")] action: &JsValue,
        now: f64,
    ) -> Result<Ts<ExamOutput>, JsValue> {
        shown(&self.0.act(&json_text(action), now))
    }

    /// The replicas on one side of the test's partition; none if there is no partition.
    #[must_use]
    pub fn partition(&self) -> Vec<String> {
        self.0.partition().collect()
    }

    /// The CS 3700 verdict so far.
    pub fn report(&self) -> Result<Ts<GradeReport>, JsValue> {
        shown(&GradeReport::new(&self.0.report()))
    }
}
