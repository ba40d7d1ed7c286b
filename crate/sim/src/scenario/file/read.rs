//! A scenario from JSON.

use crate::json::{BadInput, Json, JsonCursor, Object, Unit, millis, prose};
use crate::raft::{self, Micros, ReadWay, Rules};
use crate::scenario::action::read::action;
use crate::scenario::captions::{captions, predicate};
use crate::scenario::limits::{self, ClusterSize, LATEST, MAX_PACKETS};
use crate::scenario::settings::{Kind, ROWS, Row, of_section};
use crate::scenario::{
    ClusterAction, Defense, Defenses, GraderVersion, Revision, Scenario, Site, TimedAction, Workload,
    layout_keys, read_action,
};

const UNEQUAL_LEASES: &str = "scenario.election_timeout_ms_of can make lease reads stale: a lease is only safe \
    if no follower has a shorter election timeout than the leader";

impl Scenario {
    /// Reads a scenario in our own format. Every key has a default.
    ///
    /// Without `revision`, it uses the newest. Only a file that an earlier release has written keeps the first.
    ///
    /// # Errors
    /// What is wrong with it, and where.
    pub fn read(text: &str) -> Result<Self, BadInput> {
        let json = Json::parse(text)?;
        super::check_new_values(&json, "scenario")?;
        Self::from_json(&json)
    }

    /// Like [`Scenario::read`], from parsed JSON, and without the limits for new values.
    #[doc(hidden)]
    pub fn from_json(json: &Json) -> Result<Self, BadInput> {
        if is_from_our_writer(json) {
            Self::from_stored_json(json)
        } else {
            Self::read_over(Self::default(), json)
        }
    }

    /// Reads a scenario whose runs may be stored, such as an exercise's. If it names no versions, it has the first ones.
    #[doc(hidden)]
    pub fn from_stored_json(json: &Json) -> Result<Self, BadInput> {
        Self::read_over(
            Self { revision: Revision::FIRST, grader: GraderVersion::V1, ..Self::default() },
            json,
        )
    }

    fn read_over(defaults: Self, json: &Json) -> Result<Self, BadInput> {
        let mut object = JsonCursor::root(json, "scenario").object()?;
        let mut scenario = read_own_keys(&mut object, defaults)?;
        if let Some(actions) = object.get("actions") {
            let size = scenario.cluster_size();
            scenario.script = in_order(
                actions.items()?.map(|cursor| read_timed_actions(cursor, size)).collect::<Result<_, _>>()?,
            );
        }
        object.set(&mut scenario.defenses, "defences_off", defenses)?;
        object.set(&mut scenario.start_with_sessions, "start_with_sessions", JsonCursor::flag)?;
        if let Some(cursor) = object.get("revision") {
            scenario.revision = Revision::numbered(cursor.whole(1, Revision::NEWEST.number().into())? as u8);
        }
        scenario.layout = layout_keys::read(&mut object, scenario.cluster_size(), &mut scenario.warnings)?;
        if let Some(cursor) = object.get("first_leader") {
            scenario.first_leader = Some(scenario.read_first_leader(cursor)?);
        }
        object.finish()?;

        // The version belongs to the CS 3700 workload, and no file has it without one.
        if let Workload::Steady { .. } = scenario.workload {
            scenario.grader = Self::default().grader;
        }
        if scenario.script.iter().any(|timed| timed.action.on_cluster().is_some()) {
            scenario.check_regions(&mut scenario.script.iter(), "scenario.actions")?;
        }
        if scenario.raft.reads == ReadWay::Lease && !scenario.layout.timeouts.is_empty() {
            scenario.warnings.push(UNEQUAL_LEASES.into());
        }
        Ok(scenario)
    }

    #[inline(never)]
    fn read_first_leader(&self, cursor: JsonCursor<'_>) -> Result<Site, BadInput> {
        let site = layout_keys::region_or_replica(cursor, self.cluster_size())?;
        layout_keys::check_site(&site, &self.layout, cursor)?;

        if self.layout.replicas_at(&site, self.roster().founders).is_empty() {
            return Err(cursor.refused("a voter, or a region that has one"));
        }
        Ok(site)
    }

    /// Refuses an action whose region is neither in the scenario nor in an earlier `layout` action of `script`.
    #[inline(never)]
    pub fn check_regions<'a>(
        &'a self,
        script: &mut dyn Iterator<Item = &'a TimedAction>,
        place: &str,
    ) -> Result<(), BadInput> {
        let mut known: Vec<&str> = self.layout.region_names().collect();

        for timed in script {
            let Some(action) = timed.action.on_cluster() else { continue };
            if let ClusterAction::Layout(layout) = action {
                known.retain(|&name| layout.region_names().all(|new| new != name));
                known.extend(layout.region_names());
            }

            for name in action.regions() {
                if let Err(message) = layout_keys::check_region(name, &known) {
                    let message = format!("{} at {} ms: {message}", timed.action.name(), millis(timed.at));
                    return Err(BadInput::new(place.into(), message));
                }
            }
        }
        Ok(())
    }
}

/// Whether a scenario spells out every setting that our writer has always written. People write only what they change.
pub(super) fn is_from_our_writer(json: &Json) -> bool {
    const RAFT: &str = "election_timeout_ms heartbeat_ms max_batch window resend_ms thrifty commit_at_once no_op \
        pre_vote check_quorum snapshot_threshold snapshot_chunk";
    const SECTIONS: [(&str, &str); 4] = [
        ("raft", RAFT),
        ("network", "latency_ms loss duplication"),
        ("disk", "sync_ms"),
        ("asking", "retry_ms sessions sessions_kept"),
    ];

    let has_all = |object: &Json, keys: &str| keys.split(' ').all(|key| object.get(key).is_some());
    SECTIONS.iter().all(|(name, keys)| json.get(name).is_some_and(|section| has_all(section, keys)))
}

/// All defenses except the named ones.
fn defenses(off: JsonCursor<'_>) -> Result<Defenses, BadInput> {
    off.items()?.try_fold(Defenses::default(), |all, cursor| Ok(all.without(cursor.derived::<Defense>()?)))
}

/// Reads the texts, the members and the settings.
fn read_own_keys(object: &mut Object<'_>, mut scenario: Scenario) -> Result<Scenario, BadInput> {
    object.set(&mut scenario.title, "title", |cursor| prose(cursor, 200))?;
    object.set(&mut scenario.about, "about", |cursor| prose(cursor, 2_000))?;
    object.set(&mut scenario.section, "section", |cursor| prose(cursor, 60))?;
    scenario.shows = object.read("shows", predicate)?;
    object.set(&mut scenario.captions, "captions", captions)?;
    object.read("view", check_view)?;
    // Only editors use this key.
    object.get("$schema");
    object.set(&mut scenario.replicas, "replicas", limits::replicas)?;
    if let Some(cursor) = object.get("voters").filter(|cursor| !cursor.is_null()) {
        scenario.voters = Some(limits::voters(cursor, scenario.replicas)?);
    }
    object.set(&mut scenario.clients, "clients", limits::clients)?;
    object.set(&mut scenario.seed, "seed", limits::seed)?;
    read_settings(object, &mut scenario)?;
    // The page writes "never" as null.
    if let Some(cursor) = object.get("end_ms").filter(|cursor| !cursor.is_null()) {
        scenario.end = Some(limits::moment(cursor)?);
    }
    scenario.warnings.extend(slow_heartbeat(&scenario.raft));
    Ok(scenario)
}

/// The view does not affect the run, so no [`Scenario`] holds it. The page reads it from the file.
fn check_view(cursor: JsonCursor<'_>) -> Result<(), BadInput> {
    match cursor.word().unwrap_or_default() {
        "ring" | "table" => Ok(()),
        _ => Err(cursor.refused("\"ring\" or \"table\"")),
    }
}

fn read_settings(object: &mut Object<'_>, scenario: &mut Scenario) -> Result<(), BadInput> {
    read_section(object, "raft", scenario)?;
    object.set(&mut scenario.rules, "rules_off", rules)?;
    for section in ["network", "asking", "disk", "workload"] {
        read_section(object, section, scenario)?;
    }
    Ok(())
}

/// All rules except the named ones.
fn rules(off: JsonCursor<'_>) -> Result<Rules, BadInput> {
    off.items()?.try_fold(Rules::default(), |rules, cursor| Ok(rules.without(limits::rule(cursor)?)))
}

/// Reads an object that holds settings, if it is there.
fn read_section(
    object: &mut Object<'_>,
    section: &'static str,
    scenario: &mut Scenario,
) -> Result<(), BadInput> {
    let Some(mut inner) = object.object(section)? else { return Ok(()) };
    if section == "workload"
        && let Some(cs3700) = inner.object("course")?
    {
        (scenario.workload, scenario.grader) = cs3700_workload(cs3700, scenario.grader)?;
    } else {
        read_each(&mut inner, section, scenario)?;
    }
    inner.finish()
}

fn read_each(object: &mut Object<'_>, section: &str, scenario: &mut Scenario) -> Result<(), BadInput> {
    for nth in of_section(section) {
        let Row { key, kind, .. } = ROWS[nth];
        if let Kind::Disks = kind {
            read_disks(object, scenario)?;
        } else if let Some(cursor) = object.get(key) {
            scenario.places()[nth].put(kind.read(cursor)?);
        }
    }
    Ok(())
}

fn read_disks(object: &mut Object<'_>, scenario: &mut Scenario) -> Result<(), BadInput> {
    scenario.sync_of = limits::sync_of(object, scenario.cluster_size(), limits::sync)?;
    Ok(())
}

/// Reads timing and batching from a scenario's "raft" key.
///
/// # Errors
/// What is wrong with them, and where.
pub fn read_raft(mut object: Object<'_>, raft: &mut raft::Settings) -> Result<(), BadInput> {
    let mut scenario = Scenario { raft: raft.clone(), ..Scenario::default() };
    read_each(&mut object, "raft", &mut scenario)?;
    *raft = scenario.raft;
    object.finish()
}

fn cs3700_workload(
    mut object: Object<'_>,
    default_version: GraderVersion,
) -> Result<(Workload, GraderVersion), BadInput> {
    let max_packets = object.need("max_packets")?.whole(0, MAX_PACKETS)?;
    let workload = Workload::Cs3700 {
        requests: object.need("requests")?.whole(0, max_packets)?,
        mix: limits::share(object.need("mix")?)?,
        start_wait: limits::moment(object.need("start_wait_ms")?)?,
        lifetime: object.need("lifetime_ms")?.time(Unit::MS, Micros(1), LATEST)?,
        max_packets,
    };
    let version = object.read("version", grader_version)?.unwrap_or(default_version);
    object.finish()?;
    Ok((workload, version))
}

/// The version of the CS 3700 grader.
pub fn grader_version(cursor: JsonCursor<'_>) -> Result<GraderVersion, BadInput> {
    Ok(if cursor.whole(1, 2)? == 1 { GraderVersion::V1 } else { GraderVersion::V2 })
}

/// An action with its time.
///
/// # Errors
/// What is wrong with it, and where.
pub fn read_timed_actions(cursor: JsonCursor<'_>, size: ClusterSize) -> Result<TimedAction, BadInput> {
    let mut object = cursor.object()?;
    let at = limits::moment(object.need("at_ms")?)?;
    let timed = TimedAction { at, action: action(&mut object, size)? };
    object.finish()?;
    Ok(timed)
}

impl TimedAction {
    /// Reads an action without a time, and gives it the time `at`.
    ///
    /// # Errors
    /// What is wrong with it, and where.
    pub fn read(text: &str, at: Micros, size: ClusterSize) -> Result<Self, BadInput> {
        Ok(Self { at, action: read_action(text, size.replicas, size.clients)? })
    }
}

/// Sorts actions by time. The sort is stable.
pub fn in_order(mut script: Vec<TimedAction>) -> Vec<TimedAction> {
    sort_by_time(&mut script);
    script
}

/// Like [`in_order`], but in place.
pub(crate) fn sort_by_time(script: &mut [TimedAction]) {
    script.sort_by_cached_key(|timed| timed.at);
}

fn slow_heartbeat(raft: &raft::Settings) -> Option<String> {
    (raft.heartbeat >= raft.election_timeout_least).then(|| {
        "scenario.raft.heartbeat_ms is not below the minimum election timeout: followers can start \
         elections whenever the leader is idle (§5.6)"
            .into()
    })
}
