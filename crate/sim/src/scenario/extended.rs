//! A scenario with the actions and settings that were added after [`Scenario`] and [`Action`] were released.
//!
//! The file format is the same. A file that uses nothing new is read and written exactly as by [`Scenario`].

use crate::raft::{Micros, NodeId};
use crate::sim::action::Action;
use crate::sim::faults::{Defence, Defences, HostFault};

use super::arguments::{Keys, Value};
use super::read::{read_own_keys, script};
use super::read_action::refuse_name;
use super::read_limits::moment;
use super::write::{Record, action, list, millis};
use super::{BadInput, Cast, Item, Json, Object, Scenario, Timed, written};

/// Everything that determines a run, except for what users do to it. Unlike [`Scenario`], it may get further fields.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct ExtendedScenario {
    /// The cluster and its settings. Its own `script` is empty and is not read: `script` takes its place.
    pub base: Scenario,
    /// The actions in the order of time.
    pub script: Vec<Scripted>,
    /// What hosts do against their faults.
    pub defences: Defences,
}

/// An action of any kind, and its time.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
#[allow(clippy::large_enum_variant, reason = "most actions are of the large kind")]
pub enum Scripted {
    /// An action that a [`Scenario`] can hold too.
    Base(Timed),
    /// A fault of a replica's host.
    Host {
        /// When it happens.
        at: Micros,
        /// The replica.
        replica: NodeId,
        /// What happens.
        fault: HostFault,
    },
}

impl From<Scenario> for ExtendedScenario {
    fn from(mut base: Scenario) -> Self {
        let script = std::mem::take(&mut base.script).into_iter().map(Scripted::Base).collect();
        Self { base, script, defences: Defences::default() }
    }
}

impl ExtendedScenario {
    /// Reads a scenario in our own format. Every key has a default.
    ///
    /// # Errors
    /// What is wrong with it, and where.
    pub fn read(text: &str) -> Result<Self, BadInput> {
        Self::from_json(&Json::parse(text)?)
    }

    /// Like [`ExtendedScenario::read`], from parsed JSON.
    ///
    /// # Errors
    /// What is wrong with it, and where.
    pub fn from_json(json: &Json) -> Result<Self, BadInput> {
        let mut object = Item::root(json, "scenario").object()?;
        let base = read_own_keys(&mut object)?;
        let mut scenario = Self { base, script: Vec::new(), defences: Defences::default() };
        if let Some(actions) = object.get("actions") {
            scenario.script = script(actions, scenario.base.cast(), Scripted::read_timed, Scripted::at)?;
        }
        object.set(&mut scenario.defences, "defences_off", defences)?;
        object.finish()?;
        Ok(scenario)
    }

    /// The scenario as a file that [`ExtendedScenario::read`] accepts.
    #[must_use]
    pub fn write(&self) -> String {
        self.write_with(self.script.iter(), self.base.end)
    }

    /// Like `write`, with a different script and end.
    #[must_use]
    pub fn write_with<'a>(&self, script: impl Iterator<Item = &'a Scripted>, end: Option<Micros>) -> String {
        let off: Vec<_> = self.defences.off().map(|defence| written(&defence)).collect();
        let further = (!off.is_empty()).then(|| ("defences_off", list(&off)));
        self.base.write_lines(further.as_slice(), script.map(Scripted::line).collect(), end)
    }

    /// The scenario without everything that a [`Scenario`] cannot hold.
    #[must_use]
    pub fn into_base(self) -> Scenario {
        Scenario { script: self.script.iter().filter_map(Scripted::base).cloned().collect(), ..self.base }
    }
}

/// All defences except the named ones.
fn defences(off: Item<'_>) -> Result<Defences, BadInput> {
    off.items()?.try_fold(Defences::default(), |all, item| Ok(all.without(item.derived::<Defence>()?)))
}

/// A [`Scripted`] without its time. Our other crates can match it exhaustively, so they cannot miss a new variant.
#[doc(hidden)]
pub enum Untimed<'a> {
    Base(&'a Action),
    Host(NodeId, HostFault),
}

impl Scripted {
    #[doc(hidden)]
    pub fn untimed(&self) -> Untimed<'_> {
        match *self {
            Self::Base(ref timed) => Untimed::Base(&timed.action),
            Self::Host { replica, fault, .. } => Untimed::Host(replica, fault),
        }
    }

    /// When it happens.
    #[must_use]
    pub const fn at(&self) -> Micros {
        let (Self::Base(Timed { at, .. }) | Self::Host { at, .. }) = self;
        *at
    }

    /// Gives it another time.
    pub const fn move_to(&mut self, time: Micros) {
        let (Self::Base(Timed { at, .. }) | Self::Host { at, .. }) = self;
        *at = time;
    }

    /// The action, if a [`Scenario`] can hold it.
    #[must_use]
    pub const fn base(&self) -> Option<&Timed> {
        if let Self::Base(timed) = self { Some(timed) } else { None }
    }

    /// Reads an action without a time, and gives it the time `at`.
    ///
    /// # Errors
    /// What is wrong with it, and where.
    pub fn read(text: &str, at: Micros, cast: Cast) -> Result<Self, BadInput> {
        Self::of_object(Item::root(&Json::parse(text)?, "action").object()?, at, cast)
    }

    #[doc(hidden)]
    pub fn read_timed(item: Item<'_>, cast: Cast) -> Result<Self, BadInput> {
        let mut object = item.object()?;
        let at = moment(object.need("at_ms")?)?;
        Self::of_object(object, at, cast)
    }

    fn of_object(mut object: Object<'_>, at: Micros, cast: Cast) -> Result<Self, BadInput> {
        let name = object.need("do")?;
        let keys = &mut Keys { object: &mut object, cast };
        let scripted = match Action::read(name.word().unwrap_or_default(), keys)? {
            Some(action) => Self::Base(Timed { at, action }),
            None => Self::of_host(name, keys, at)?,
        };
        object.finish()?;
        Ok(scripted)
    }

    // A separate function, to keep it out of the page's first load.
    #[inline(never)]
    fn of_host(name: Item<'_>, keys: &mut Keys<'_, '_>, at: Micros) -> Result<Self, BadInput> {
        match HostFault::read(name.word().unwrap_or_default(), keys)? {
            None => Err(refuse_name(name, HostFault::NAMES)),
            Some(HostFault::Clock { rate: None, jump: None }) => {
                Err(name.complaint("\"clock\" needs \"rate\" or \"jump_ms\"".into()))
            }
            Some(fault) => Ok(Self::Host { at, replica: keys.need("replica")?, fault }),
        }
    }

    fn line(&self) -> String {
        let mut record = Record::default();
        record.field("at_ms", &millis(self.at()));
        match self {
            Self::Base(timed) => action(&mut record, &timed.action),
            Self::Host { replica, fault, .. } => host_fault(&mut record, *replica, *fault),
        }
        format!("    {}", record.close())
    }
}

#[inline(never)]
fn host_fault(record: &mut Record, replica: NodeId, fault: HostFault) {
    record.text("do", fault.name());
    replica.write("replica", record);
    for (key, value) in fault.arguments() {
        value.write(key, record);
    }
}

/// A fault in the form that [`Scripted::read`] accepts.
#[doc(hidden)]
pub fn write_host_fault(replica: NodeId, fault: HostFault) -> String {
    let mut record = Record::default();
    host_fault(&mut record, replica, fault);
    record.close()
}
