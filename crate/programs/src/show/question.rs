//! Reads a question as the user typed it, and suggests names if it has an unknown one.

use std::collections::BTreeSet;

use serde::Deserialize;

use crate::engine::fields::letters;
use crate::report::words::list;

use super::facts::RunFilter;
use super::sites::{Code, Site, SiteId, SiteKind, base_name};
use super::words::{cut, time};

const MAX_SUGGESTIONS: usize = 4;
const MAX_LISTED_NAMES: usize = 30;
const LONGEST_LIST: usize = 1_000;
const MAX_LIMIT: usize = 10_000;

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct RunQuestion {
    /// A line, a function, a variable, a step or a time.
    pub what: Option<String>,
    pub value: Option<String>,
    pub replica: Option<String>,
    pub from: Option<String>,
    pub to: Option<String>,
    /// How many rows to show, instead of one screen.
    pub limit: Option<usize>,
}

#[derive(Debug, PartialEq, Eq)]
pub(super) enum Subject {
    Line(SiteId),
    Function(SiteId),
    Variable(String),
    Step(u64),
    Time(u64),
    Value(String),
}

pub(super) struct Query {
    pub subject: Subject,
    pub filter: RunFilter,
    pub limit: Option<usize>,
}

impl Code {
    /// An error is a sentence for the user. Without a subject, the question is about the end of the run.
    pub(super) fn read(&self, question: &RunQuestion) -> Result<Query, String> {
        let filter = RunFilter {
            replica: question.replica.as_deref().map(|name| self.replica(name)).transpose()?,
            from: question.from.as_deref().map(|text| self.within_run(span(text)?.0)).transpose()?,
            to: question.to.as_deref().map(span).transpose()?.map(|(_, last)| last),
        };
        if filter.from.zip(filter.to).is_some_and(|(from, to)| from > to) {
            return Err("--from is later than --to.".into());
        }

        let subject = match (question.what.as_deref(), question.value.as_deref()) {
            (Some(_), Some(_)) => return Err("Ask one question at a time: either WHAT or --value.".into()),
            (Some(what), None) => self.subject(what.trim())?,
            (None, Some("")) => return Err("--value needs the text to look for.".into()),
            (None, Some(value)) => Subject::Value(value.into()),
            (None, None) => Subject::Time(filter.to.map_or(self.end, |to| to.min(self.end))),
        };
        Ok(Query { subject, filter, limit: question.limit.map(|limit| limit.clamp(1, MAX_LIMIT)) })
    }

    fn subject(&self, what: &str) -> Result<Subject, String> {
        if let Some(step) = what.strip_prefix('@') {
            return step.parse().map(Subject::Step).map_err(|_| "A step is a number, such as @453.".into());
        }
        if let Some((file, line)) = what.rsplit_once(':') {
            let line = line.parse().map_err(|_| "Write a line as FILE:NUMBER, such as raft.go:277.")?;
            return self.line(file, line);
        }
        if self.sources.keys().any(|file| base_name(file) == base_name(what) && self.writers(what).is_empty())
            && self.functions(what).is_empty()
        {
            let functions = self.find(&|site| {
                site.kind == SiteKind::Function
                    && site.parent.is_none()
                    && base_name(&site.file) == base_name(what)
            });
            let names = list(functions.iter().map(|&id| &self.sites[id].text));
            let hint = if functions.is_empty() {
                String::new()
            } else {
                format!(" Or ask about one of its functions: {}.", cut(&names, LONGEST_LIST))
            };
            return Err(format!("{what} is a file. Add a line number, as in {what}:10.{hint}"));
        }
        if what.parse::<u64>().is_ok() {
            return Err(format!(
                "{what} could mean several things. Write FILE:{what} for a line, @{what} for a step, {what}ms for a time, or --value {what}."
            ));
        }
        if what.starts_with(|letter: char| letter.is_ascii_digit()) {
            let (first, last) = span(what)?;
            self.within_run(first)?;
            return Ok(Subject::Time(last.min(self.end)));
        }
        self.name(what)
    }

    fn within_run(&self, at: u64) -> Result<u64, String> {
        if at > self.end {
            let what = if self.is_cut { "The replay of this hang stops" } else { "The run ends" };
            return Err(format!("{what} at {}.", time(self.end)));
        }
        Ok(at)
    }

    fn line(&self, typed: &str, line: u32) -> Result<Subject, String> {
        let file = self.file(typed)?;
        match self.at_line(file, line) {
            Some(id) if self.kind(id) == SiteKind::Function => Ok(Subject::Function(id)),
            Some(id) => Ok(Subject::Line(id)),
            None => {
                let all = self.find(&|site| site.file == file).into_iter().rev();
                let nearest = all.min_by_key(|&id| self.sites[id].line.abs_diff(line));
                let hint = nearest.map(|id| format!(" The nearest one is {}.", self.address(id)));
                Err(format!("Line {line} of {file} has no statement.{}", hint.unwrap_or_default()))
            }
        }
    }

    /// The file whose path has the longest ending in common with the typed one.
    fn file(&self, typed: &str) -> Result<&str, String> {
        let files = BTreeSet::from_iter(self.sites.iter().map(|site| site.file.as_str()));
        if let Some(exact) = files.get(typed) {
            return Ok(exact);
        }

        let shared = |file: &str| {
            let pairs = file.rsplit(['/', '\\']).zip(typed.rsplit(['/', '\\']));
            pairs.take_while(|(one, other)| one == other).count()
        };
        let most = files.iter().map(|file| shared(file)).max().unwrap_or_default();
        let best = Vec::from_iter(files.iter().copied().filter(|file| shared(file) == most));
        match best[..] {
            _ if most == 0 => Err(format!("Your code has no file {typed}. Its files are {}.", list(files))),
            [only] => Ok(only),
            _ => Err(format!("Several files have that name: {}.", list(best))),
        }
    }

    /// The name may begin with the method's class, as in `Leader.handle`.
    pub(super) fn functions(&self, name: &str) -> Vec<SiteId> {
        let parts = name.split_once('.');
        self.find(&|site| {
            let is_method = site.owner.as_deref().is_some_and(|owner| parts == Some((owner, &site.text)));
            site.kind == SiteKind::Function && (site.text == name || is_method)
        })
    }

    /// The shortest question that means this function and no other.
    pub(super) fn unique_name(&self, function: SiteId) -> String {
        let Site { text, owner, .. } = &self.sites[function];
        if self.functions(text) == [function] {
            return text.clone();
        }

        let with_owner = owner.as_ref().map(|owner| format!("{owner}.{text}"));
        with_owner.filter(|name| self.functions(name) == [function]).unwrap_or_else(|| self.address(function))
    }

    /// Tries the whole name first, and then without each qualifier, such as `Raft.` or `self.`.
    fn name(&self, typed: &str) -> Result<Subject, String> {
        let mut name = typed.split('[').next().unwrap_or(typed).trim_end_matches("()");
        loop {
            match self.functions(name)[..] {
                [] => {}
                [only] => return Ok(Subject::Function(only)),
                ref several => {
                    let names = list(several.iter().map(|&id| self.unique_name(id)));
                    return Err(format!("Several functions are named {name}. Ask for one of {names}."));
                }
            }

            let writers = self.writers(name);
            let shorter = name.split_once('.').map(|(_, rest)| rest);
            if !writers.is_empty() {
                let same = shorter.filter(|shorter| self.writers(shorter) == writers);
                return Ok(Subject::Variable(same.unwrap_or(name).into()));
            }

            let Some(shorter) = shorter else {
                let hint = self.suggestions(name);
                return Err(format!(
                    "Your code has no function {}, and assigns no such variable. {hint}",
                    cut(typed, 60)
                ));
            };
            self.check_class(name)?;
            name = shorter;
        }
    }

    /// Without its class, `Leader.handle` would get the counts of another class's method.
    fn check_class(&self, name: &str) -> Result<(), String> {
        let Some((class, method)) = name.split_once('.') else { return Ok(()) };
        let is_class = self.sites.iter().any(|site| site.owner.as_deref() == Some(class));
        let others = self.functions(method);
        if !is_class || others.is_empty() || method.contains('.') {
            return Ok(());
        }

        let with_class = |id: SiteId| match &self.sites[id].owner {
            Some(owner) => format!("{owner}.{method}"),
            None => self.unique_name(id),
        };
        let names = Vec::from_iter(others.into_iter().map(with_class));
        Err(format!("{class} does not define the method {method}. Did you mean {}?", names.join(" or ")))
    }

    fn suggestions(&self, typed: &str) -> String {
        let functions = self.sites.iter().filter(|site| site.kind == SiteKind::Function);
        let functions = Vec::from_iter(functions.map(|site| site.text.as_str()));
        let variables =
            self.sites.iter().flat_map(|site| &site.writes).filter_map(|path| path.rsplit('.').next());

        let mut names = Vec::from_iter(BTreeSet::from_iter(variables.chain(functions.iter().copied())));
        names.retain(|name| similarity(name, typed) >= 50);
        names.sort_by_cached_key(|name| usize::MAX - similarity(name, typed));
        names.truncate(MAX_SUGGESTIONS);

        if names.is_empty() {
            return format!("Its functions include {}.", list(functions.iter().take(MAX_LISTED_NAMES)));
        }
        format!("Did you mean {}?", names.join(" or "))
    }

    /// "0" means "Peer 0" or "0000".
    fn replica(&self, typed: &str) -> Result<String, String> {
        let plain = |name: &str| name.to_lowercase().replace(' ', "");
        let number = |name: &str| name.trim_start_matches('0').to_lowercase();
        if let Some(exact) = self.replicas.iter().find(|name| plain(name) == plain(typed)) {
            return Ok(exact.clone());
        }
        if let Some(peer) = self.replicas.iter().find(|name| name.strip_prefix("Peer ") == Some(typed)) {
            return Ok(peer.clone());
        }

        let fits = |name: &&String| name.rsplit(' ').next().map(number) == Some(number(typed));
        match Vec::from_iter(self.replicas.iter().filter(fits))[..] {
            [only] if !typed.is_empty() => Ok(only.clone()),
            _ => Err(format!("--replica must be one of {}.", list(&self.replicas))),
        }
    }
}

/// The first and the last µs that a time stands for. Answers round to milliseconds, so "2.014s" has to include
/// everything that they print as 2.014 s.
fn span(text: &str) -> Result<(u64, u64), String> {
    let wrong = || format!("\"{}\" is not a time. Write one such as 10.9s or 250ms.", cut(text, 60));
    let in_millis = text.strip_suffix("ms").map(|digits| (digits, 1e3));
    let (digits, unit) = in_millis.or_else(|| Some((text.strip_suffix('s')?, 1e6))).ok_or_else(wrong)?;

    let digits = digits.trim();
    let amount = digits.parse::<f64>().ok().filter(|amount| (0.0..1e9).contains(amount)).ok_or_else(wrong)?;
    let at = (amount * unit).round() as u64;

    let is_rounded = in_millis.is_none() && digits.split_once('.').is_some_and(|(_, rest)| rest.len() == 3);
    Ok(if is_rounded { (at.saturating_sub(500), at + 499) } else { (at, at) })
}

/// The percentage of letter pairs that two names share, ignoring case and underscores.
fn similarity(one: &str, other: &str) -> usize {
    let pairs = |name: &str| {
        let padded = format!(" {} ", letters(name));
        Vec::from_iter(padded.bytes().zip(padded.bytes().skip(1)))
    };
    let (one, other) = (pairs(one), pairs(other));
    200 * one.iter().filter(|pair| other.contains(pair)).count() / (one.len() + other.len())
}
