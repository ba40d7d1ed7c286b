//! Whether an edit changed how often a test fails.
//!
//! An edit changes the schedule of every seed, so a seed that passes afterward proves nothing. Only the counts can
//! tell, and this module compares them with Fisher's exact test.

/// How often chance alone may produce a verdict, in each direction. A suite has dozens of tests, so 5% is too much.
const SIGNIFICANCE: f64 = 0.01;

/// Even if the test always failed before, a pass or two should not read as a fix.
const MIN_RUNS: u64 = 10;

/// The most runs that we recommend. The command line allows no more.
const MAX_RUNS: u64 = 1_000_000;

/// A test that still fails in one run of ten passes this many in a row only once in a hundred times.
const MIN_RUNS_FOR_FIX: u32 = 44;

/// `check` stops following a failure that has not come back in this many runs.
const MAX_RUNS_FOR_FIX: u32 = 1_000;

/// The runs of one test on one version of the code.
#[derive(Clone, Copy, Debug)]
pub struct Counts {
    pub passed: u32,
    pub failed: u32,
    /// Runs that ended without a verdict. Each of them could have passed or failed.
    pub undecided: u32,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Change {
    FailsLessOften,
    FailsMoreOften,
    /// The test failed before and no longer does, but that may be luck. `runs_needed` is how many runs would all have to
    /// pass, or `None` if that is more than we recommend.
    TooFewRuns {
        runs_needed: Option<u32>,
    },
    /// The difference, if there is one, may be chance.
    Unclear,
}

#[derive(Clone, Copy)]
struct Rate {
    failures: u64,
    runs: u64,
}

impl Counts {
    fn runs(self) -> u64 {
        u64::from(self.passed) + u64::from(self.failed) + u64::from(self.undecided)
    }

    fn lowest_rate(self) -> Rate {
        Rate { failures: u64::from(self.failed), runs: self.runs() }
    }

    fn highest_rate(self) -> Rate {
        Rate { failures: u64::from(self.failed) + u64::from(self.undecided), runs: self.runs() }
    }
}

/// A verdict holds however the undecided runs would have ended.
pub fn compare(before: Counts, after: Counts) -> Change {
    if after.runs() >= MIN_RUNS && is_clearly_higher(before.lowest_rate(), after.highest_rate()) {
        Change::FailsLessOften
    } else if is_clearly_higher(after.lowest_rate(), before.highest_rate()) {
        Change::FailsMoreOften
    } else if before.failed > 0 && after.highest_rate().failures == 0 {
        Change::TooFewRuns { runs_needed: passing_runs_needed(before.lowest_rate()) }
    } else {
        Change::Unclear
    }
}

/// What the runs that have passed since an edit say about a failure.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fix {
    /// The test may still fail in one run of ten.
    BarelyTried,
    /// A frequent failure would have come back, but this one may be rarer.
    TooEarly,
    Fixed,
    /// The failure was so rare that a check cannot show that it is gone.
    TooRare,
}

pub fn judge_fix(before: Counts, passed_since: u32) -> Fix {
    let after = Counts { passed: passed_since, failed: 0, undecided: 0 };

    if passed_since < MIN_RUNS_FOR_FIX {
        Fix::BarelyTried
    } else if compare(before, after) == Change::FailsLessOften {
        Fix::Fixed
    } else if passed_since < MAX_RUNS_FOR_FIX {
        Fix::TooEarly
    } else {
        Fix::TooRare
    }
}

/// Whether more runs of the failing code would make it much easier to show a fix later.
pub fn needs_more_failures(before: Counts) -> bool {
    const ENOUGH: u32 = 4;

    before.failed < ENOUGH && judge_fix(before, MIN_RUNS_FOR_FIX) != Fix::Fixed
}

fn passing_runs_needed(before: Rate) -> Option<u32> {
    let is_enough = |runs| is_clearly_higher(before, Rate { failures: 0, runs });
    if !is_enough(MAX_RUNS) {
        return None;
    }
    let mut too_few = MIN_RUNS - 1;
    let mut enough = MAX_RUNS;
    while enough - too_few > 1 {
        let middle = too_few + (enough - too_few) / 2;
        if is_enough(middle) {
            enough = middle;
        } else {
            too_few = middle;
        }
    }
    u32::try_from(enough).ok()
}

fn is_clearly_higher(high: Rate, low: Rate) -> bool {
    let is_higher =
        u128::from(high.failures) * u128::from(low.runs) > u128::from(low.failures) * u128::from(high.runs);
    // The margin keeps rounding from deciding a chance of exactly 1 in 100.
    is_higher && chance_of_such_a_split(high, low) <= SIGNIFICANCE + 1e-9
}

/// If all failures fell on the runs at random, the chance that `high` would get at least as many as it did.
///
/// `high` must have the higher rate. Then the first term of the sum is about the largest, so if it underflows, the sum
/// is negligible too.
fn chance_of_such_a_split(high: Rate, low: Rate) -> f64 {
    let failures = high.failures + low.failures;
    let ln_splits = ln_choose(high.runs, high.failures) + ln_choose(low.runs, low.failures);
    let mut term = (ln_splits - ln_choose(high.runs + low.runs, failures)).exp();
    let mut sum = term;
    for in_high in high.failures..failures.min(high.runs) {
        // The next split has one more failure in `high`, and one fewer in `low`.
        let in_low = failures - in_high;
        term *= (high.runs - in_high) as f64 / (in_high + 1) as f64;
        term *= in_low as f64 / (low.runs - in_low + 1) as f64;
        sum += term;
    }
    sum
}

/// The logarithm of the binomial coefficient.
fn ln_choose(all: u64, chosen: u64) -> f64 {
    (0..chosen.min(all - chosen)).map(|nth| ((all - nth) as f64 / (nth + 1) as f64).ln()).sum()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn counts(failed: u32, runs: u32) -> Counts {
        Counts { passed: runs - failed, failed, undecided: 0 }
    }

    fn choose(all: u64, chosen: u64) -> u64 {
        if chosen > all {
            return 0;
        }
        (0..chosen).fold(1, |ways, nth| ways * (all - nth) / (nth + 1))
    }

    #[test]
    fn a_fix_needs_more_passes_the_rarer_the_failure_was() {
        assert_eq!(judge_fix(counts(20, 20), 43), Fix::BarelyTried);
        assert_eq!(judge_fix(counts(6, 20), 44), Fix::Fixed);
        assert_eq!(judge_fix(counts(1, 20), 60), Fix::TooEarly);
        assert_eq!(judge_fix(counts(1, 200), 1_000), Fix::TooRare);

        assert!(needs_more_failures(counts(1, 1)));
        assert!(!needs_more_failures(counts(2, 2)));
    }

    #[test]
    fn the_chance_is_what_counting_all_splits_gives() {
        let rates = || (1..=12).flat_map(|runs| (0..=runs).map(move |failures| Rate { failures, runs }));
        for high in rates() {
            for low in rates().filter(|low| high.failures * low.runs > low.failures * high.runs) {
                let failures = high.failures + low.failures;
                let splits: u64 = (high.failures..=failures)
                    .map(|in_high| choose(high.runs, in_high) * choose(low.runs, failures - in_high))
                    .sum();
                let counted = splits as f64 / choose(high.runs + low.runs, failures) as f64;
                assert!((chance_of_such_a_split(high, low) - counted).abs() < 1e-12);
            }
        }
    }

    #[test]
    fn the_runs_needed_are_the_fewest_that_give_a_verdict() {
        // The one failure falls on the earlier 5 of 500 runs with a chance of 1 in 100.
        assert_eq!(compare(counts(1, 5), counts(0, 1)), Change::TooFewRuns { runs_needed: Some(495) });
        assert_eq!(compare(counts(1, 5), counts(0, 494)), Change::TooFewRuns { runs_needed: Some(495) });
        assert_eq!(compare(counts(1, 5), counts(0, 495)), Change::FailsLessOften);
        assert_eq!(compare(counts(500, 500), counts(0, 1)), Change::TooFewRuns { runs_needed: Some(10) });
        assert_eq!(compare(counts(1, 20_000), counts(0, 9)), Change::TooFewRuns { runs_needed: None });
    }

    #[test]
    fn a_change_counts_in_both_directions_and_in_large_samples() {
        assert_eq!(compare(counts(0, 100), counts(10, 100)), Change::FailsMoreOften);
        assert_eq!(compare(counts(3, 100), counts(1, 100)), Change::Unclear);
        assert_eq!(compare(counts(0, 0), counts(0, 0)), Change::Unclear);
        assert_eq!(compare(counts(90_000, 100_000), counts(10_000, 100_000)), Change::FailsLessOften);
        assert_eq!(compare(counts(50_100, 100_000), counts(50_000, 100_000)), Change::Unclear);
    }

    #[test]
    fn runs_without_a_verdict_are_not_taken_for_passes() {
        let undecided = Counts { passed: 80, failed: 0, undecided: 20 };
        assert_eq!(compare(counts(20, 100), counts(0, 80)), Change::FailsLessOften);
        assert_eq!(compare(counts(20, 100), undecided), Change::Unclear);
        assert_eq!(compare(undecided, counts(20, 100)), Change::Unclear);
    }
}
