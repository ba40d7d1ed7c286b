//! Reports the suites while they run, and sums them up at the end.

use std::time::Instant;

use super::log;
use crate::{Outcome, project};

/// How a suite ended. The texts give the reason.
pub enum Verdict {
    Passed,
    Failed(String),
    /// The machine lacks an optional tool.
    Skipped(String),
}

struct Ended {
    title: &'static str,
    seconds: u64,
    verdict: Verdict,
}

impl Ended {
    fn word(&self) -> &'static str {
        match self.verdict {
            Verdict::Passed => "ok",
            Verdict::Failed(_) => "FAILED",
            Verdict::Skipped(_) => "SKIPPED",
        }
    }

    fn print_reason(&self) {
        match &self.verdict {
            Verdict::Passed => {}
            Verdict::Failed(reason) => println!("── why {} failed\n{reason}", self.title),
            Verdict::Skipped(reason) => println!("── why {} was skipped\n{reason}", self.title),
        }
    }
}

pub struct Progress {
    total: usize,
    start: Instant,
    running: Vec<&'static str>,
    ended: Vec<Ended>,
    /// The name and the seconds of each tier that has ended.
    tiers: Vec<(&'static str, u64)>,
}

impl Progress {
    pub fn new(total: usize) -> Self {
        Self { total, start: Instant::now(), running: Vec::new(), ended: Vec::new(), tiers: Vec::new() }
    }

    pub fn begin(&mut self, title: &'static str) {
        println!("── {title}");
        self.running.push(title);
    }

    pub fn end(&mut self, title: &'static str, seconds: u64, verdict: Verdict) {
        let suite = Ended { title, seconds, verdict };
        println!("── [{}/{}] {title}: {} ({seconds} s)", self.ended.len() + 1, self.total, suite.word());
        suite.print_reason();
        self.running.retain(|running| *running != title);
        self.ended.push(suite);
    }

    pub fn end_tier(&mut self, name: &'static str, seconds: u64) {
        self.tiers.push((name, seconds));
    }

    pub fn print_status(&self) {
        let minutes = self.start.elapsed().as_secs() / 60;
        println!("── after {minutes} min, {}; running: {}", self.tally(), self.running.join(", "));
    }

    /// Repeats each reason, which the other lanes have long scrolled away.
    pub fn summary(&self) -> Outcome {
        self.ended.iter().for_each(Ended::print_reason);
        println!("── summary");
        for suite in &self.ended {
            println!("{:<24} {:>4} s  {}", suite.title, suite.seconds, suite.word());
        }
        for (name, seconds) in &self.tiers {
            println!("{name:<24} {seconds:>4} s");
        }
        println!("{:<24} {:>4} s", "all, side by side", self.start.elapsed().as_secs());
        print!("{}", log::summary(&project::read(&log::file()).unwrap_or_default()));

        if self.has_failure() {
            return Err(self.tally());
        }
        println!("{}", self.tally());
        Ok(())
    }

    pub fn has_failure(&self) -> bool {
        self.ended.iter().any(|suite| matches!(suite.verdict, Verdict::Failed(_)))
    }

    fn tally(&self) -> String {
        let passed = self.titles(|verdict| matches!(verdict, Verdict::Passed));
        let failed = self.titles(|verdict| matches!(verdict, Verdict::Failed(_)));
        let skipped = self.titles(|verdict| matches!(verdict, Verdict::Skipped(_)));
        let mut text = format!("{} of {} suites passed", passed.len(), self.total);
        for (word, titles) in [("failed", failed), ("skipped", skipped)] {
            if !titles.is_empty() {
                text += &format!("; {word}: {}", titles.join(", "));
            }
        }
        text
    }

    fn titles(&self, wanted: fn(&Verdict) -> bool) -> Vec<&'static str> {
        self.ended.iter().filter(|suite| wanted(&suite.verdict)).map(|suite| suite.title).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::{Progress, Verdict};

    #[test]
    fn a_skipped_suite_is_named_and_does_not_count_as_passed() {
        let mut progress = Progress::new(3);
        progress.end("native", 1, Verdict::Passed);
        progress.end("oldest-go", 1, Verdict::Skipped("no Go".into()));
        assert_eq!(progress.summary(), Ok(()));
        progress.end("cli", 1, Verdict::Failed("a test".into()));
        assert_eq!(progress.summary(), Err("1 of 3 suites passed; failed: cli; skipped: oldest-go".into()));
    }
}
