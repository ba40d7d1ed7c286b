//! The numbered statements and conditions of a program, and how they are nested.

use std::collections::{BTreeMap, BTreeSet};

use serde::Deserialize;

use crate::engine::process::SourceLocation;
use crate::report::source::Source;

use super::facts::ReplayFacts;

/// An index into a program's sites.
pub type SiteId = usize;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub enum SiteKind {
    Function,
    Statement,
    If,
    Loop,
    /// A branch of a switch or a select, or an exception handler. It runs when it is chosen.
    Case,
    /// One operand of a condition's "and" and "or", or the whole condition if it has neither.
    Test,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub enum SiteExit {
    Return,
    Break,
    Continue,
}

#[derive(Clone, Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct Site {
    pub kind: SiteKind,
    pub file: String,
    pub line: u32,
    /// The last line of a statement without its body, or of a whole function.
    #[serde(default)]
    pub last: u32,
    /// The site directly around this one, which must have a lower number.
    #[serde(default)]
    pub parent: Option<usize>,
    /// Whether this site is in its parent's `else`.
    #[serde(default)]
    pub is_else: bool,
    /// A function's name, or a test's source.
    #[serde(default)]
    pub text: String,
    /// A method's class or receiver type.
    #[serde(default)]
    pub owner: Option<String>,
    /// Set for a test that compares. Its first two values are then the two sides.
    #[serde(default)]
    pub operator: Option<String>,
    #[serde(default)]
    pub exit: Option<SiteExit>,
    /// The statement's targets without their indexes, such as `rf.log`.
    #[serde(default)]
    pub writes: Vec<String>,
    /// The names of the functions that the statement calls or mentions.
    #[serde(default)]
    pub calls: Vec<String>,
}

/// What is known about a run before any replay.
#[derive(Deserialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct RunOutline {
    pub sites: Vec<Site>,
    #[cfg_attr(target_arch = "wasm32", tsify(type = "Record<string, string>"))]
    pub files: BTreeMap<String, String>,
    pub replicas: Vec<String>,
    /// When the run ends, in µs.
    pub end: u64,
    /// Whether the run went on after `end`, and only its replays stop there.
    #[serde(default, rename = "isCut")]
    pub is_cut: bool,
}

/// The program of one run.
pub struct Code {
    pub(super) sites: Vec<Site>,
    pub(super) sources: BTreeMap<String, Source>,
    pub(super) replicas: Vec<String>,
    pub(super) end: u64,
    pub(super) is_cut: bool,
    children: Vec<Vec<SiteId>>,
}

impl Code {
    pub fn new(RunOutline { mut sites, files, replicas, end, is_cut }: RunOutline) -> Self {
        let mut children = vec![Vec::new(); sites.len()];
        for (id, site) in sites.iter_mut().enumerate() {
            site.last = site.last.max(site.line);
            // This rules out cycles.
            site.parent = site.parent.filter(|&parent| parent < id);
            if let Some(parent) = site.parent {
                children[parent].push(id);
            }
        }

        let sources = files.into_iter().map(|(name, text)| (name, Source::new(&text))).collect();
        Self { sites, sources, replicas, end, is_cut, children }
    }

    pub(super) fn find(&self, matches: &dyn Fn(&Site) -> bool) -> Vec<SiteId> {
        (0..self.sites.len()).filter(|&id| matches(&self.sites[id])).collect()
    }

    pub(super) fn kind(&self, id: SiteId) -> SiteKind {
        self.sites[id].kind
    }

    /// The site itself, and then each one around it.
    pub(super) fn outward(&self, id: SiteId) -> impl Iterator<Item = SiteId> {
        std::iter::successors(Some(id), |&inner| self.sites[inner].parent)
    }

    pub(super) fn function_of(&self, id: SiteId) -> Option<SiteId> {
        self.outward(id).find(|&outer| self.kind(outer) == SiteKind::Function)
    }

    pub(super) fn tests_of(&self, id: SiteId) -> Vec<SiteId> {
        self.children[id].iter().copied().filter(|&child| self.kind(child) == SiteKind::Test).collect()
    }

    /// The statements directly inside a site.
    pub(super) fn body(&self, id: SiteId) -> impl Iterator<Item = SiteId> {
        let children = self.children[id].iter().copied();
        children.filter(|&child| !matches!(self.kind(child), SiteKind::Test | SiteKind::Function))
    }

    /// A site and all statements inside it, in the order of the source. Closures are left out.
    pub(super) fn statements(&self, id: SiteId) -> Vec<SiteId> {
        let mut all = vec![id];
        all.extend(self.body(id).flat_map(|child| self.statements(child)));
        all
    }

    /// Every site in the outermost function around this one.
    pub(super) fn surroundings(&self, id: SiteId) -> Vec<SiteId> {
        let mut all = Vec::from_iter(self.outward(id).last());
        let mut done = 0;
        while let Some(&next) = all.get(done) {
            all.extend(&self.children[next]);
            done += 1;
        }
        all
    }

    /// Calls are matched by name, so some of these statements may call another function.
    pub(super) fn callers(&self, function: SiteId) -> Vec<SiteId> {
        let name = &self.sites[function].text;
        self.find(&|site| site.kind != SiteKind::Test && site.calls.contains(name))
    }

    pub(super) fn callees(&self, id: SiteId) -> Vec<SiteId> {
        let names = &self.sites[id].calls;
        self.find(&|site| site.kind == SiteKind::Function && names.contains(&site.text))
    }

    /// The sites whose counts can explain why these sites did not run.
    pub(super) fn leading_to(&self, targets: &[SiteId]) -> BTreeSet<SiteId> {
        let mut all = BTreeSet::new();
        let mut open = targets.to_vec();
        while let Some(next) = open.pop() {
            if all.contains(&next) {
                continue;
            }
            for id in self.surroundings(next) {
                all.insert(id);
                if self.kind(id) == SiteKind::Function {
                    open.extend(self.callers(id));
                }
            }
        }

        let conditions = all.iter().filter(|&&id| self.kind(id) == SiteKind::If);
        let helpers = Vec::from_iter(conditions.flat_map(|&id| self.callees(id)));
        all.extend(helpers.into_iter().flat_map(|helper| self.surroundings(helper)));
        all
    }

    /// The sites that begin on a line, without tests.
    pub(super) fn on_line(&self, file: &str, line: u32) -> Vec<SiteId> {
        self.find(&|site| site.line == line && site.kind != SiteKind::Test && site.file == file)
    }

    /// The statement or the function's head that a line belongs to.
    pub(super) fn at_line(&self, file: &str, line: u32) -> Option<SiteId> {
        let continues = |site: &Site| {
            !matches!(site.kind, SiteKind::Test | SiteKind::Function)
                && (site.line..=site.last).contains(&line)
                && site.file == file
        };
        self.on_line(file, line).first().copied().or_else(|| self.find(&continues).pop())
    }

    /// The statements that write a variable, or a part of it. A field hides local variables of the same name.
    pub(super) fn writers(&self, name: &str) -> Vec<SiteId> {
        let wanted = format!(".{name}.");
        let of_field = self.find(&|site| site.writes.iter().any(|path| format!("{path}.").contains(&wanted)));
        if !of_field.is_empty() {
            return of_field;
        }
        self.find(&|site| site.writes.iter().any(|path| format!(".{path}.").starts_with(&wanted)))
    }

    /// `matches` also gets the site's source, without its body.
    pub fn sites_where(&self, matches: &dyn Fn(&Site, &str) -> bool) -> Vec<SiteId> {
        const MAX_LINES: usize = 20;

        self.find(&|site| {
            let Some(source) = self.sources.get(&site.file) else { return false };
            let lines = (site.line..=site.last).take(MAX_LINES).map(|line| source.code_at(line as usize));
            matches(site, &String::from_iter(lines))
        })
    }

    pub fn checked(&self, facts: ReplayFacts) -> ReplayFacts {
        facts.without_unknown_sites(self.sites.len())
    }

    pub fn place(&self, id: SiteId) -> SourceLocation {
        let Site { file, line, .. } = &self.sites[id];
        let function = self.function_of(id).map(|function| self.sites[function].text.clone());
        SourceLocation { file: file.clone(), line: *line, function, callers: Vec::new() }
    }

    /// "raft.go:277", with the folder only if another file has the same name.
    pub(super) fn address(&self, id: SiteId) -> String {
        let Site { file, line, .. } = &self.sites[id];
        let namesakes = self.sources.keys().filter(|other| base_name(other) == base_name(file));
        format!("{}:{line}", if namesakes.count() > 1 { file } else { base_name(file) })
    }

    pub(super) fn source_line(&self, id: SiteId) -> &str {
        let Site { file, line, .. } = &self.sites[id];
        self.sources.get(file).map_or("", |source| source.code_at(*line as usize))
    }
}

pub(super) fn base_name(path: &str) -> &str {
    path.rsplit(['/', '\\']).next().unwrap_or(path)
}
