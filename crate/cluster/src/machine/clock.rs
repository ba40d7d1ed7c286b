//! Finds a machine that reads the real clock. Once in a test, that clock moves on before the log is applied again.

use std::cell::Cell;
use std::panic::Location;
use std::rc::Rc;
use std::time::{Duration, SystemTime, UNIX_EPOCH};
use std::{env, thread};

/// This project's own tests wait only for the next millisecond. The variable has parts of their paths, between commas.
const QUICK_FILES: &str = "RAFT_PLAYGROUND_QUICK_CLOCK_IN";

#[derive(Clone)]
pub(crate) struct ClockWait {
    is_done: Rc<Cell<bool>>,
    test: &'static Location<'static>,
}

impl ClockWait {
    pub(crate) fn for_test(test: &'static Location<'static>) -> Self {
        // In wasm32, reading the clock panics, which finds such a machine at once.
        Self { is_done: Rc::new(Cell::new(cfg!(target_arch = "wasm32"))), test }
    }

    pub(crate) fn wait_once(&self) {
        if self.is_done.replace(true) {
            return;
        }

        let file = self.test.file().replace('\\', "/");
        let is_quick =
            env::var(QUICK_FILES).is_ok_and(|parts| parts.split(',').any(|part| file.contains(part)));

        // Most programs count whole seconds.
        let into_second = SystemTime::now().duration_since(UNIX_EPOCH).map_or(0, |time| time.subsec_millis());
        let ms = if is_quick { 1 } else { 1001 - into_second };
        thread::sleep(Duration::from_millis(ms.into()));
    }
}
