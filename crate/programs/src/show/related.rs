//! The Go code that a missing step depends on. A stall's report shows it with its counts, instead of a guessed line.

use std::collections::{BTreeSet, VecDeque};

use serde::{Deserialize, Serialize};

use crate::engine::process::SourceLocation;
use crate::report::full::{Excerpt, ExcerptRole};

use super::counts::Counts;
use super::missing::MissingStep;
use super::sites::{Code, SiteId, SiteKind};
use super::words::times;

const MAX_STATEMENTS: usize = 30;
const MAX_DEFINITIONS: usize = 8;
const MAX_BUILDERS: usize = 3;
const MAX_INPUTS: usize = 2;
const MAX_ASSIGNMENTS: usize = 8;

/// A function with no more statements than this only passes a request on, like the lab's `sendRequestVote`.
const LONGEST_WRAPPER: usize = 5;

/// An RPC's name, and a line that has sent it.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct SentRpc {
    pub name: String,
    pub place: SourceLocation,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub enum RelatedCode {
    /// The loop that waits between the requests.
    Loop(SentRpc),
    /// The statements that fill in the request.
    Request(SentRpc),
    /// The function that sends the request and gets the reply.
    Sender(SentRpc),
    Handler(SentRpc),
    /// The function that took a lock on this line.
    Lock(SourceLocation),
    /// The assignments to this field.
    Writes(String),
    /// The assignments to the fields that the report's first excerpt reads.
    Inputs,
}

/// The names and dotted paths in a piece of code.
fn paths_in(code: &str) -> impl Iterator<Item = &str> {
    code.split(|letter: char| !letter.is_alphanumeric() && !"_.".contains(letter))
}

impl Code {
    fn outermost(&self, id: SiteId) -> SiteId {
        self.outward(id).last().unwrap_or(id)
    }

    /// The lines of a statement, without its body.
    pub(super) fn head_lines(&self, id: SiteId) -> impl Iterator<Item = u32> {
        const MAX_LINES: usize = 10;

        let site = &self.sites[id];
        let last = if site.kind == SiteKind::Function { site.line } else { site.last };
        (site.line..=last).take(MAX_LINES)
    }

    pub(super) fn paths_read(&self, id: SiteId) -> Vec<&str> {
        let Some(source) = self.sources.get(&self.sites[id].file) else { return Vec::new() };
        self.head_lines(id).flat_map(|line| paths_in(source.code_at(line as usize))).collect()
    }

    /// The `rf` in `func (rf *Raft) …`.
    fn receiver(&self, id: SiteId) -> Option<&str> {
        self.source_line(self.outermost(id)).strip_prefix("func (")?.split(' ').next()
    }

    /// A call with a text that writes nothing and starts no goroutine is nearly always a print.
    fn is_print(&self, id: SiteId) -> bool {
        let (site, line) = (&self.sites[id], self.source_line(id));
        let has_effect = !site.writes.is_empty() || site.exit.is_some() || line.starts_with("go ");
        site.kind == SiteKind::Statement && !has_effect && line.contains('"') && !line.contains(".Call(")
    }

    fn is_waiting_loop(&self, id: SiteId) -> bool {
        let waits = |&inner: &SiteId| {
            let line = self.source_line(inner);
            [".Sleep(", ".Wait(", "case <-", "= <-"].iter().any(|wait| line.contains(wait))
                || line.starts_with("<-")
        };
        self.kind(id) == SiteKind::Loop && self.statements(id).iter().any(waits)
    }

    /// The type of a handler's first parameter.
    fn request_type(&self, name: &str) -> Option<&str> {
        let head = self.source_line(*self.functions(name).first()?);
        let (first_parameter, _) = head.split_once(',')?;
        paths_in(first_parameter).last()
    }
}

impl Counts<'_> {
    /// `first` is the report's first excerpt so far. The replay must have counted every site.
    pub(super) fn related(&self, wanted: &[RelatedCode], first: Option<&Excerpt>) -> Vec<Excerpt> {
        let mut all: Vec<Excerpt> = Vec::new();

        for one in wanted {
            let found = match one {
                RelatedCode::Loop(rpc) => Vec::from_iter(self.sending_loop(rpc).or_else(|| self.sender(rpc))),
                RelatedCode::Request(rpc) => self.requests(rpc),
                RelatedCode::Sender(rpc) => Vec::from_iter(self.sender(rpc)),
                RelatedCode::Handler(rpc) => Vec::from_iter(self.handler(rpc)),
                RelatedCode::Lock(place) => Vec::from_iter(self.lock(place)),
                RelatedCode::Writes(field) => self.assignments(field),
                RelatedCode::Inputs => first.or(all.first()).map_or_default(|one| self.inputs(one)),
            };

            // Only the line that took a lock is known to have a part in the failure.
            let role = (!matches!(one, RelatedCode::Lock(_))).then_some(ExcerptRole::Context);
            for excerpt in found {
                if !all.iter().chain(first).any(|earlier| contains(earlier, &excerpt)) {
                    all.push(Excerpt { role, ..excerpt });
                }
            }
        }
        all
    }

    /// The statements that ran and lead to a line, the nearest first.
    fn calls_toward(&self, place: &SourceLocation) -> Vec<SiteId> {
        let code = self.code;
        let stack = std::iter::once(place).chain(&place.callers);
        let mut all = Vec::from_iter(stack.filter_map(|frame| code.at_line(&frame.file, frame.line)));

        // A stack ends where its goroutine began, so from there on we go by the functions' names.
        let mut open = VecDeque::from_iter(all.last().copied());
        while let Some(id) = open.pop_front() {
            let mut callers = code.callers(code.outermost(id));
            callers.retain(|caller| self.total(*caller) > 0 && !all.contains(caller));
            all.extend(&callers);
            open.extend(callers);
        }

        all.retain(|&id| self.total(id) > 0);
        all
    }

    fn sending_loop(&self, SentRpc { name, place }: &SentRpc) -> Option<Excerpt> {
        let is_in_loop = |&id: &SiteId| self.code.outward(id).any(|outer| self.code.is_waiting_loop(outer));
        let call = self.calls_toward(place).into_iter().find(is_in_loop)?;
        Some(self.whole_function(call, format!("This loop leads to the {name} requests:")))
    }

    fn sender(&self, SentRpc { name, place }: &SentRpc) -> Option<Excerpt> {
        let is_outside_wrapper = |&id: &SiteId| self.code.surroundings(id).len() > LONGEST_WRAPPER;
        let call = self.calls_toward(place).into_iter().find(is_outside_wrapper)?;
        Some(self.whole_function(call, format!("This code sends {name}:")))
    }

    fn handler(&self, SentRpc { name, .. }: &SentRpc) -> Option<Excerpt> {
        let function = self.code.functions(name).into_iter().find(|&id| self.total(id) > 0)?;
        Some(self.whole_function(function, format!("This code handles {name}:")))
    }

    fn lock(&self, place: &SourceLocation) -> Option<Excerpt> {
        let statement = self.code.at_line(&place.file, place.line)?;
        Some(self.whole_function(statement, "This code took the lock:".into()))
    }

    /// What ran in a site's function, and the outer statements of each part that did not.
    fn whole_function(&self, marked: SiteId, intro: String) -> Excerpt {
        let code = self.code;
        let mut all = code.surroundings(marked);
        all.retain(|&id| code.kind(id) != SiteKind::Test && (id == marked || !code.is_print(id)));
        all.sort_unstable();

        let is_reached = |id: SiteId| code.sites[id].parent.is_none_or(|parent| self.was_active(parent));
        all.retain(|&id| self.was_active(id) || is_reached(id));

        // A long function keeps its outer blocks, and those around the marked line.
        let around = BTreeSet::from_iter(code.outward(marked));
        all.sort_by_cached_key(|&id| {
            if around.contains(&id) {
                return 0;
            }
            code.outward(id).count() + 2 * usize::from(!self.was_active(id))
        });

        let numbers = Vec::from_iter(all.iter().take(MAX_STATEMENTS).flat_map(|&id| code.head_lines(id)));
        let others = all.iter().take(MAX_STATEMENTS).filter(|&&id| id != marked);
        let facts = Vec::from_iter(others.filter_map(|&id| self.rarely_finished(id)));
        Excerpt { intro: Some(intro), facts, ..self.excerpt(marked, &numbers) }
    }

    /// Points out a statement at which most goroutines have stopped.
    fn rarely_finished(&self, id: SiteId) -> Option<String> {
        let code = self.code;
        let site = &code.sites[id];
        let is_simple =
            site.kind == SiteKind::Statement && site.exit.is_none() && code.body(id).next().is_none();
        let next =
            code.body(site.parent?).find(|&other| other > id && code.sites[other].is_else == site.is_else)?;

        let (began, went_on) = (self.total(id), self.total(next));
        if !is_simple || began < 2 || went_on > began / 2 {
            return None;
        }
        let after = if went_on == 0 { "never did".into() } else { format!("only {}", times(went_on)) };
        Some(format!("Line {} began {}, but the statement after it {after}.", site.line, times(began)))
    }

    /// Heartbeats often have their own code, and the counts cannot tell which code has built a certain request.
    fn requests(&self, SentRpc { name, .. }: &SentRpc) -> Vec<Excerpt> {
        let Some(request_type) = self.code.request_type(name) else { return Vec::new() };

        let mut builders = self.code.sites_of(&MissingStep::Literal(request_type.into()));
        builders.retain(|&id| self.total(id) > 0);
        builders.sort_by_cached_key(|&id| u64::MAX - self.total(id));

        let intro = match builders.len() {
            1 => format!("This code fills in the {request_type}:"),
            count => format!("This is one of {count} places that filled in the {request_type}:"),
        };
        let shown = builders.into_iter().take(MAX_BUILDERS);
        shown.map(|id| Excerpt { intro: Some(intro.clone()), ..self.request(id) }).collect()
    }

    fn request(&self, builder: SiteId) -> Excerpt {
        let code = self.code;

        // Its local variables are set before it, and more of its fields may be set after it.
        let mut names = code.paths_read(builder);
        names.retain(|&name| Some(name) != code.receiver(builder));
        let mut shown = vec![builder];

        for id in BTreeSet::from_iter(code.surroundings(builder)).into_iter().rev() {
            let mut targets = code.sites[id]
                .writes
                .iter()
                .filter(|path| id < builder || path.contains('.'))
                .filter_map(|path| path.split('.').next());
            if id != builder
                && shown.len() <= MAX_DEFINITIONS
                && targets.any(|target| names.contains(&target))
            {
                shown.push(id);
                names.extend(code.paths_read(id));
            }
        }

        let blocks = shown.iter().flat_map(|&id| code.outward(id));
        let numbers = Vec::from_iter(blocks.flat_map(|id| code.head_lines(id)));
        self.excerpt(builder, &numbers)
    }

    fn inputs(&self, Excerpt { place, lines, .. }: &Excerpt) -> Vec<Excerpt> {
        let code = self.code;
        let Some(marked) = code.at_line(&place.file, place.line) else { return Vec::new() };
        let Some(receiver) = code.receiver(marked) else { return Vec::new() };

        // A part of the condition that was never evaluated has decided nothing.
        let tests = code.tests_of(marked);
        let mut paths = if tests.is_empty() { code.paths_read(marked) } else { Vec::new() };
        for &test in tests.iter().rev().filter(|&&test| self.total(test) > 0) {
            paths.extend(paths_in(&code.sites[test].text));
        }

        // The condition may get its values from a helper, or from the lines above it.
        if paths.iter().any(|path| !code.functions(path.rsplit('.').next().unwrap_or(path)).is_empty())
            && !tests.is_empty()
        {
            let helpers = code.callees(marked).into_iter().flat_map(|helper| code.statements(helper));
            paths.extend(helpers.flat_map(|id| code.paths_read(id)));
        }
        let above =
            lines.iter().rev().filter(|line| line.number < place.line as usize && line.count != Some(0));
        paths.extend(above.flat_map(|line| paths_in(&line.text)));

        let fields =
            paths.iter().filter_map(|path| path.strip_prefix(receiver)?.strip_prefix('.')?.split('.').next());

        let is_shown = |&id: &SiteId| {
            let site = &code.sites[id];
            site.file == place.file && lines.iter().any(|line| line.number == site.line as usize)
        };

        // A field that only Make sets is a setting, and `dead` comes with the lab's skeleton.
        let mut seen = BTreeSet::new();
        let changing = fields.filter(|&field| {
            let is_set_later = |&id: &SiteId| code.sites[code.outermost(id)].text != "Make";
            let writers = code.writers(field);
            let is_missing_step =
                writers.iter().any(is_shown) && writers.iter().all(|&id| self.total(id) == 0);
            seen.insert(field) && field != "dead" && writers.iter().any(is_set_later) && !is_missing_step
        });
        changing.take(MAX_INPUTS).flat_map(|field| self.assignments(field)).collect()
    }

    /// One excerpt for each file.
    fn assignments(&self, field: &str) -> Vec<Excerpt> {
        let code = self.code;
        let mut writers = code.writers(field);
        writers.retain(|&id| code.kind(id) != SiteKind::Test);
        let total = writers.len();

        writers.sort_by_cached_key(|&id| usize::from(self.total(id) == 0));
        writers.truncate(MAX_ASSIGNMENTS);
        writers.sort_unstable();

        let of_files = writers.chunk_by(|&one, &next| code.sites[one].file == code.sites[next].file);
        let mut excerpts = Vec::from_iter(of_files.map(|own| self.assignments_in_file(own)));

        if let Some(first) = excerpts.first_mut() {
            first.intro = Some(format!("These statements change {field}:"));
            if total > MAX_ASSIGNMENTS {
                first.facts.push(format!("Only {MAX_ASSIGNMENTS} of {total} are shown."));
            }
        }
        excerpts
    }

    fn assignments_in_file(&self, writers: &[SiteId]) -> Excerpt {
        let code = self.code;
        let most_frequent = writers.iter().copied().rev().max_by_key(|&id| self.total(id));
        let mut excerpt = self.excerpt(most_frequent.unwrap_or_default(), &[]);

        for &id in writers {
            let Some(mut line) = self.excerpt(id, &[code.sites[id].line]).lines.pop() else { continue };
            let function = code.place(id).function.unwrap_or_default();
            let values = self.note(id, None).map_or_default(|note| format!("; {note}"));

            // The line may begin with a condition, which has another count.
            line.count = Some(self.total(id));
            line.note = Some(format!("in {function}{values}"));
            excerpt.lines.push(line);
        }

        excerpt.lines.dedup_by_key(|line| line.number);
        excerpt
    }
}

fn contains(whole: &Excerpt, part: &Excerpt) -> bool {
    let has_line = |number: usize| whole.lines.iter().any(|line| line.number == number);
    whole.place.file == part.place.file && part.lines.iter().all(|line| has_line(line.number))
}
