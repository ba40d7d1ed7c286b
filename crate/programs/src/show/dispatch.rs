//! Finds the calls that choose a branch with an argument, as `become(Leader)` chooses `if role == Leader`.
//!
//! If none of those calls ran, the branch's own condition explains nothing.

use super::sites::{Code, SiteId, SiteKind};

/// The arguments or parameters that follow a function's name. None if they are nested.
fn arguments<'a>(source: &'a str, function: &str) -> Option<Vec<&'a str>> {
    let (_, rest) = source.split_once(&format!("{function}("))?;
    let (inside, _) = rest.split_once(')')?;
    if inside.contains(['(', '{', '=']) {
        return None;
    }
    Some(inside.split(',').map(str::trim).filter(|one| !one.is_empty()).collect())
}

impl Code {
    /// The two expressions that must be equal for this site to run, according to the branch directly around it.
    fn required_equality(&self, id: SiteId) -> Option<(&str, &str)> {
        let parent = self.sites[id].parent?;

        if self.kind(id) == SiteKind::Case {
            let tag = self.source_line(parent).trim().strip_prefix("switch")?;
            let (value, _) = self.source_line(id).trim().strip_prefix("case ")?.split_once(':')?;
            return Some((tag.trim_matches([' ', '(', ')', '{']), value.trim()));
        }

        let [test] = self.tests_of(parent)[..] else { return None };
        if self.kind(parent) != SiteKind::If || self.sites[id].is_else {
            return None;
        }
        let operator = self.sites[test].operator.as_deref().filter(|one| one.starts_with("=="))?;
        let (left, right) = self.sites[test].text.split_once(operator)?;
        Some((left.trim(), right.trim()))
    }

    /// The calls that pass the value which this site's branch requires of a parameter.
    pub(super) fn choosing_calls(&self, id: SiteId) -> Option<Vec<SiteId>> {
        let (parameter, value) = self.required_equality(id)?;
        let function = self.function_of(id)?;
        let name = &self.sites[function].text;

        // Counting from the end skips Python's `self`.
        let parameters = arguments(self.source_line(function), name)?;
        let position =
            parameters.iter().rev().position(|one| one.split([' ', ':']).next() == Some(parameter))?;

        let calls = self.sites_where(&|site, source| {
            let is_call = site.kind != SiteKind::Test && site.calls.contains(name);
            is_call
                && arguments(source, name)
                    .is_some_and(|all| all.into_iter().nth_back(position) == Some(value))
        });
        (!calls.is_empty()).then_some(calls)
    }
}
