//! Whether two variants differ by more than chance.
//!
//! Both ran the same seeds, so their runs come in pairs. Wilcoxon's signed-rank test suits those. It needs no normal
//! distribution, and can rank a run that never recovered. It only sees a shift, so McNemar's test also compares the tails.

use serde::Serialize;

/// Chance alone gets this many standard deviations from zero in 0.3% of all tests. Readers look at many pairs and
/// metrics, so the usual 5% would be too much.
const CLEAR_DEVIATION: f64 = 3.0;

/// The percentiles at which the tails are compared.
const TAILS: [usize; 9] = [1, 2, 5, 10, 25, 75, 90, 95, 98];

/// Higher than `CLEAR_DEVIATION`, because each percentile is another opportunity for chance. 12 runs against 0 reach it.
const CLEAR_TAIL_DEVIATION: f64 = 3.4;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
#[serde(rename_all = "snake_case")]
pub enum DifferenceVerdict {
    /// Every seed gave the same value.
    Same,
    MayBeChance,
    Clear,
}

/// Takes the two values of each seed. They may be infinite.
pub fn judge(pairs: &[(f64, f64)]) -> DifferenceVerdict {
    let unequal = pairs.iter().filter(|(one, other)| one != other);
    let mut differences: Vec<f64> = unequal.map(|(one, other)| one - other).collect();
    if differences.is_empty() && !pairs.is_empty() {
        return DifferenceVerdict::Same;
    }
    differences.sort_by(|one, other| one.abs().total_cmp(&other.abs()));

    let mut ranked = 0.0;
    let mut sum = 0.0;
    let mut variance = 0.0;
    for ties in differences.chunk_by(|one, other| one.abs() == other.abs()) {
        let count = ties.len() as f64;
        let rank = ranked + (count + 1.0) / 2.0;
        ranked += count;

        sum += rank * ties.iter().map(|difference| difference.signum()).sum::<f64>();
        variance += count * rank * rank;
    }

    let is_clear = sum.abs() > CLEAR_DEVIATION * variance.sqrt() || tails_differ(pairs);
    if is_clear { DifferenceVerdict::Clear } else { DifferenceVerdict::MayBeChance }
}

/// Whether one variant exceeds some threshold much more often than the other.
fn tails_differ(pairs: &[(f64, f64)]) -> bool {
    let mut all: Vec<f64> = pairs.iter().flat_map(|&(one, other)| [one, other]).collect();
    all.sort_by(f64::total_cmp);

    // With many seeds, a clear tail can lie beyond the last percentile. It then begins where the other variant ends.
    let highest =
        pairs.iter().fold((0.0_f64, 0.0_f64), |highest, pair| (highest.0.max(pair.0), highest.1.max(pair.1)));
    let percentiles = TAILS.iter().filter_map(|percent| all.get(all.len() * percent / 100).copied());

    percentiles.chain([highest.0.min(highest.1)]).any(|threshold| {
        let only_one = pairs.iter().filter(|&&(one, other)| one > threshold && other <= threshold).count();
        let only_other = pairs.iter().filter(|&&(one, other)| other > threshold && one <= threshold).count();
        only_one.abs_diff(only_other) as f64 > CLEAR_TAIL_DEVIATION * ((only_one + only_other) as f64).sqrt()
    })
}
