//! Describes single passes through a site.

use super::facts::SitePass;
use super::sites::{Code, SiteId, SiteKind};
use super::words::{self, LONGEST_VALUE, cut};

impl Code {
    /// Moves each test's pass into the pass of its statement.
    pub(super) fn nested(&self, passes: &[SitePass]) -> Vec<SitePass> {
        let mut all = Vec::new();
        let mut tests: Vec<SitePass> = Vec::new();

        for mut pass in passes.iter().cloned() {
            if self.kind(pass.site) == SiteKind::Test {
                tests.push(pass);
                continue;
            }

            let (site, step) = (pass.site, pass.when.step);
            let is_own =
                |test: &mut SitePass| self.sites[test.site].parent == Some(site) && test.when.step == step;
            pass.tests.extend(tests.extract_if(.., is_own));
            all.push(pass);
        }
        all
    }

    /// "3 > 3" for a comparison, and otherwise the named values.
    pub(super) fn values_text(&self, id: SiteId, values: &[(String, String)], room: usize) -> String {
        match (&self.sites[id].operator, values) {
            (Some(operator), [(_, left), (_, right), ..]) => {
                format!("{} {operator} {}", cut(left, room / 2), cut(right, room / 2))
            }
            _ => words::values(values, room),
        }
    }

    /// A test's values. If its condition has other tests too, `is_named` adds its source.
    pub(super) fn test_text(&self, id: SiteId, values: &[(String, String)], is_named: bool) -> String {
        let values = self.values_text(id, values, LONGEST_VALUE);
        let source = cut(&self.sites[id].text, LONGEST_VALUE);
        match (is_named, values.is_empty()) {
            (false, _) => values,
            (true, true) => format!("`{source}`"),
            (true, false) => format!("{values} in `{source}`"),
        }
    }

    /// "false: 3 > 3", with only the tests that decided the outcome.
    pub(super) fn pass_text(&self, pass: &SitePass, room: usize) -> String {
        let mut parts = Vec::from_iter(pass.outcome.map(|outcome| outcome.to_string()));
        parts.push(words::values(&pass.values, room));

        let outcome = pass.outcome.or_else(|| pass.tests.last()?.outcome);
        let deciding = Vec::from_iter(pass.tests.iter().filter(|test| test.outcome == outcome));
        let is_named = deciding.len() < pass.tests.len();
        let tests = deciding.iter().map(|test| self.test_text(test.site, &test.values, is_named));
        parts.push(Vec::from_iter(tests.filter(|text| !text.is_empty())).join(", "));

        parts.retain(|part| !part.is_empty());
        parts.join(": ")
    }
}
