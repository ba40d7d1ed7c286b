//! Writes a scenario as readable JSON: one line per setting and per action.

use std::fmt::Display;

use crate::json::{Record, list, millis, plain, to_json};
use crate::raft::Micros;
use crate::scenario::action::values::{set, write_keys};
use crate::scenario::settings::{Values, section};
use crate::scenario::{Caption, Cue, Scenario, TimedAction, Workload, layout_keys};

impl Scenario {
    /// The scenario as a file that [`Scenario::read`] accepts.
    #[must_use]
    pub fn write(&self) -> String {
        self.write_with(self.script.iter(), self.end)
    }

    /// Like `write`, with a different script and end.
    #[must_use]
    pub fn write_with<'a>(
        &self,
        script: impl Iterator<Item = &'a TimedAction>,
        end: Option<Micros>,
    ) -> String {
        let actions: Vec<_> = script.map(write_timed_action).collect();
        let mut lines = Vec::new();
        let mut line = |key: &str, json: &dyn Display| lines.push(format!("  \"{key}\": {json}"));
        line("title", &to_json(&self.title));
        line("about", &to_json(&self.about));
        if !self.section.is_empty() {
            line("section", &to_json(&self.section));
        }
        if let Some(shows) = &self.shows {
            line("shows", &to_json(shows));
        }
        line("replicas", &self.replicas);
        if let Some(voters) = self.voters {
            line("voters", &set(voters));
        }
        line("clients", &self.clients);
        line("seed", &self.seed);
        let settings = self.written_values();
        let disks: Vec<_> = self.sync_of.iter().map(|&(id, sync)| (id, Some(sync))).collect();
        line("raft", &section("raft", &settings, &[]).close());
        let off: Vec<_> = self.rules.off().map(|rule| to_json(rule.name())).collect();
        if !off.is_empty() {
            line("rules_off", &list(&off));
        }
        let off: Vec<_> = self.defenses.off().map(|defense| to_json(&defense)).collect();
        if !off.is_empty() {
            line("defences_off", &list(&off));
        }
        if self.start_with_sessions {
            line("start_with_sessions", &true);
        }
        line("revision", &self.revision.number());
        if !self.layout.is_empty() {
            for (key, json) in layout_keys::write(&self.layout) {
                line(key, &json);
            }
        }
        if let Some(site) = &self.first_leader {
            line("first_leader", &to_json(&site.to_string()));
        }
        for name in ["network", "disk", "asking"] {
            line(name, &section(name, &settings, &disks).close());
        }
        line("workload", &self.workload_record(&settings));
        if let Some(end) = end {
            line("end_ms", &millis(end));
        }
        for (key, items) in
            [("captions", self.captions.iter().map(write_caption).collect::<Vec<_>>()), ("actions", actions)]
        {
            if !items.is_empty() {
                line(key, &format!("[\n{}\n  ]", items.join(",\n")));
            }
        }
        format!("{{\n{}\n}}\n", lines.join(",\n"))
    }

    fn workload_record(&self, settings: &Values) -> String {
        match self.workload {
            Workload::Steady { .. } => section("workload", settings, &[]).close(),
            Workload::Cs3700 { requests, mix, start_wait, lifetime, max_packets } => {
                let mut record = Record::default();
                record.field("requests", &requests);
                record.field("mix", &plain(mix));
                record.field("start_wait_ms", &millis(start_wait));
                record.field("lifetime_ms", &millis(lifetime));
                record.field("max_packets", &max_packets);
                record.field("version", &self.grader.number());
                Record::of("course", &record.close())
            }
        }
    }
}

/// A caption, on a line.
fn write_caption(caption: &Caption) -> String {
    let mut record = Record::default();
    match &caption.cue {
        Cue::At(at) => record.field("at_ms", &millis(*at)),
        Cue::When(predicate) => record.text("when", predicate),
    }
    record.text("text", &caption.text);
    format!("    {}", record.close())
}

/// An action of the script, on a line.
fn write_timed_action(timed: &TimedAction) -> String {
    let mut record = Record::default();
    record.field("at_ms", &millis(timed.at));
    write_keys(&mut record, &timed.action);
    format!("    {}", record.close())
}
