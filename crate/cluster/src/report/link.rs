//! Writes version 3 of the links in `web/src/share/link.ts`, which every later page opens.

use base64::prelude::{BASE64_URL_SAFE_NO_PAD, Engine};
use miniz_oxide::deflate::compress_to_vec_zlib;
use playground_sim::json::{Json, to_json};
use playground_sim::scenario::write_action;

use crate::driver::{Driver, DriverMoment};
use crate::errors::Refused;
use crate::failed_calls::{Call, FailedCall};
use crate::panics::{Panic, place_of};

use super::json::{number, object, text};
use super::machine;

// The page refuses more: see `RUN_LIMITS` and `MAX_FRAGMENT_LENGTH`.
const MAX_ACTIONS: usize = 10_000;
const MAX_EVENTS: u64 = 2_000_000;
const MAX_BYTES: usize = 4_000_000;
const MAX_SCENARIO: usize = 1_000_000;
const MAX_FRAGMENT: usize = 64_000;

/// The page quotes fewer characters, and marks where it cuts. A failed `assert_eq!` may print a whole store.
const MAX_MESSAGE: usize = 400;

/// How many failed calls a link keeps beside the last one.
const MAX_EARLIER: usize = 20;

/// How many of a machine's entries a link shows. If that makes it too long, it shows fewer.
const MAX_ROWS: [usize; 3] = [200, 20, 2];

pub(crate) fn of(driver: &Driver, panic: Option<&Panic>) -> Result<String, Refused> {
    let fragment =
        fragment_of(driver, panic).ok_or_else(|| Refused("The run is too long for a link".into()))?;

    // There is no environment when a test runs in wasm32.
    let site = option_env!("RAFT_PLAYGROUND_SITE_URL").filter(|site| !site.is_empty());
    Ok(format!("{}{fragment}", site.unwrap_or("http://localhost:8080/")))
}

/// `None` if the run is too long.
fn fragment_of(driver: &Driver, panic: Option<&Panic>) -> Option<String> {
    let DriverMoment { now, processed, hash } = driver.moment();
    if driver.actions.borrow().len() > MAX_ACTIONS || processed > MAX_EVENTS {
        return None;
    }

    let mut actions = Vec::new();
    for action in driver.actions.borrow().iter() {
        let json = Json::parse_any_length(&write_action(&action.action)).ok()?;
        actions.push(object([("at", number(action.at.0)), ("action", json)]));
    }

    // An invariant usually breaks before any client notices, so the history would still say "Linearizable".
    let view = if driver.violated.get().is_some() { object([]) } else { object([("foot", text("history"))]) };

    let scenario = driver.scenario.write();
    let mut keys = vec![
        ("scenario", object([("text", text(&scenario)), ("name", text(&driver.scenario.title))])),
        ("seed", number(driver.scenario.seed)),
        ("actions", Json::List(actions)),
        ("moment", object([("now", number(now.0)), ("processed", number(processed)), ("hash", text(hash))])),
        ("view", view),
    ];
    keys.extend(failure_of(driver, panic).map(|failure| ("failure", failure)));

    if scenario.len() > MAX_SCENARIO {
        return None;
    }

    let Some(record) = driver.machine_record() else { return packed(keys) };
    MAX_ROWS.into_iter().find_map(|max_rows| {
        let machine = ("machine", machine::json(driver, record, max_rows));
        packed([keys.clone(), vec![machine]].concat())
    })
}

/// `None` if it is too long.
fn packed(keys: Vec<(&'static str, Json)>) -> Option<String> {
    let json = to_json(&object(keys));
    if json.len() > MAX_BYTES {
        return None;
    }

    let fragment = format!("#3.{}", BASE64_URL_SAFE_NO_PAD.encode(compress_to_vec_zlib(json.as_bytes(), 6)));
    (fragment.len() <= MAX_FRAGMENT).then_some(fragment)
}

/// The key `failure`, which `web/src/share/failure.ts` reads. `None` if nothing failed.
fn failure_of(driver: &Driver, panic: Option<&Panic>) -> Option<Json> {
    let (last, earlier) = (driver.failed_calls.last(), driver.failed_calls.earlier());
    if last.is_none() && earlier.is_empty() && panic.is_none() {
        return None;
    }

    let mut keys = vec![("hash", text(driver.moment().hash))];
    if let Some(last) = &last {
        keys.push(("call", call_json(last)));
    }
    if !earlier.is_empty() {
        let kept = &earlier[earlier.len().saturating_sub(MAX_EARLIER)..];
        keys.push(("earlier", Json::List(kept.iter().map(call_json).collect())));
        keys.push(("earlierCount", number(earlier.len() as u64)));
    }
    if let Some(panic) = panic {
        keys.push(("panic", panic_json(driver, panic)));
        keys.extend(faults_json(driver).map(|faults| ("faults", faults)));
    }
    Some(object(keys))
}

fn faults_json(driver: &Driver) -> Option<Json> {
    let mut keys = vec![("sentence", text(driver.fault_sentence()?))];
    keys.extend(driver.faults.first_at().map(|at| ("firstAt", number(at.0))));
    Some(object(keys))
}

fn call_json(FailedCall { call, at, .. }: &FailedCall) -> Json {
    let at = ("at", number(at.0));

    match call {
        Call::Request(request) => {
            object([("kind", text("request")), ("request", number(*request as u64)), at])
        }
        Call::Configure { voters, from } => {
            let voters = Json::List(voters.iter().map(text).collect());
            object([("kind", text("configure")), ("voters", voters), ("from", number(from.0)), at])
        }
        Call::Wait(message) => object([("kind", text("wait")), ("text", text(message)), at]),
    }
}

fn panic_json(driver: &Driver, panic: &Panic) -> Json {
    // An invariant can break during a wait on the line of an earlier one.
    let is_of_call = driver.violated.get().is_none()
        && driver.failed_calls.last().is_some_and(|failed| failed.has_caused(panic));

    // Another task's request can succeed between a failure and the panic that prints its error.
    let is_of_program = !is_of_call && !panic.is_of_crate() && !panic.prints_a_requests_error();

    let mut keys = vec![("message", Json::Text(panic.message.chars().take(MAX_MESSAGE).collect()))];
    let spawn_place = || Some(place_of(driver.executor.stuck_name()?.spawned_at));
    let place = panic.own_place().map(str::to_owned).or_else(spawn_place);
    keys.extend(place.map(|place| ("place", text(place))));
    keys.push(("isOfCall", Json::Flag(is_of_call)));
    if is_of_program {
        keys.push(("isOfProgram", Json::Flag(true)));
    }
    object(keys)
}

#[cfg(test)]
mod tests {
    use std::future::pending;
    use std::panic::{AssertUnwindSafe, catch_unwind};

    use miniz_oxide::inflate::decompress_to_vec_zlib;
    use playground_sim::scenario::Scenario;

    use super::*;
    use crate::{Cluster, Task, panics};

    fn json_of(driver: &Driver, panic: Option<&Panic>) -> String {
        let fragment = fragment_of(driver, panic).unwrap();
        let packed = BASE64_URL_SAFE_NO_PAD.decode(fragment.trim_start_matches("#3.")).unwrap();
        String::from_utf8(decompress_to_vec_zlib(&packed).unwrap()).unwrap()
    }

    fn opens_history(driver: &Driver) -> bool {
        json_of(driver, None).contains(r#""foot":"history""#)
    }

    /// What the link says has failed, after this body has run on a cluster whose replicas are all down.
    fn failure_after(body: impl Fn(&Cluster)) -> String {
        let mut json = String::new();
        Cluster::test(|cluster| {
            for replica in cluster.replicas() {
                cluster.crash(replica);
            }
            let _ = catch_unwind(AssertUnwindSafe(|| body(cluster)));
            json = json_of(&cluster.driver, panics::last().as_ref());
        });
        json.split_once(r#""failure":"#).map_or_default(|(_, failure)| failure.to_owned())
    }

    fn time_out(cluster: &Cluster) -> Result<(), crate::Unavailable> {
        cluster.clients::<1>()[0].start_put("x", "1").wait_ms(250)
    }

    #[test]
    fn a_failed_call_is_the_last_one_until_another_request_ends() {
        let recover = |cluster: &Cluster| {
            assert!(time_out(cluster).is_err());
            for replica in cluster.replicas() {
                cluster.restart(replica);
            }
            cluster.leader();
        };

        let failure = failure_after(recover);
        assert!(failure.contains(r#""call":{"kind":"request","request":0,"at":250005}"#), "{failure}");
        assert!(!failure.contains("panic"), "{failure}");

        let failure = failure_after(|cluster| {
            recover(cluster);
            cluster.clients::<1>()[0].get("x");
        });
        let earlier = r#""earlier":[{"kind":"request","request":0,"at":250005}],"earlierCount":1}"#;
        assert!(failure.contains(earlier) && !failure.contains(r#""call""#), "{failure}");
    }

    #[test]
    fn a_request_is_no_failure_once_a_later_wait_gets_its_answer() {
        let failure = failure_after(|cluster| {
            let put = cluster.clients::<1>()[0].start_put("x", "1");
            assert!(put.wait_ms(10).is_err() && put.wait_ms(10).is_err());
            for replica in cluster.replicas() {
                cluster.restart(replica);
            }
            cluster.clients::<1>()[0].get("x");
            put.wait().unwrap();
        });
        assert_eq!(failure, "");
    }

    #[test]
    fn a_link_keeps_the_last_twenty_failures_of_tasks_and_counts_all_even_after_a_failed_wait() {
        let failure = failure_after(|cluster| {
            let task = cluster.clients::<1>()[0].spawn(async |client| {
                for _ in 0..25 {
                    assert!(client.timeout_ms(10).get("x").await.is_err());
                }
            });
            task.wait();
            cluster.leader();
        });

        assert_eq!(failure.matches(r#""kind":"request""#).count(), 20, "{failure}");
        for part in [r#""call":{"kind":"wait""#, r#"[{"kind":"request","request":5,"#, r#""earlierCount":25"#]
        {
            assert!(failure.contains(part), "{failure}");
        }
    }

    #[test]
    fn only_the_tests_own_panic_is_said_to_be_of_its_program() {
        let is_of_program = |body: fn(&Cluster)| failure_after(body).contains(r#""isOfProgram":true"#);

        assert!(is_of_program(|cluster| assert_eq!(cluster.seed(), 2)));
        assert!(!is_of_program(|cluster| cluster.crash("S9")));
        assert!(!is_of_program(|cluster| time_out(cluster).unwrap()));
        assert!(!is_of_program(|cluster| {
            let result = time_out(cluster);
            for replica in cluster.replicas() {
                cluster.restart(replica);
            }
            cluster.clients::<1>()[0].get("x");
            assert_eq!(result, Ok(()));
        }));
    }

    #[test]
    fn a_link_says_whether_the_failed_call_caused_the_panic() {
        let of_call = [
            (failure_after(|cluster| cluster.clients::<1>()[0].put("x", "1")), r#""kind":"request""#),
            (failure_after(|cluster| time_out(cluster).unwrap()), r#""kind":"request""#),
            (
                failure_after(|cluster| cluster.configure(&["S2"])),
                r#""voters":["S2"],"from":4,"at":10000004"#,
            ),
            (
                failure_after(|cluster| cluster.wait_until(|| false)),
                r#""text":"the condition is still false"#,
            ),
            (failure_after(|cluster| assert_eq!(cluster.leader(), "S1")), r#""text":"no leader after"#),
        ];
        for (failure, call) in of_call {
            assert!(failure.contains(call) && failure.contains(r#""isOfCall":true"#), "{failure}");
        }

        let failure =
            failure_after(|cluster| assert!(time_out(cluster).is_ok(), "a \"{}", "é".repeat(99_999)));
        let place = format!(r#""place":{}"#, to_json(&format!("{}:{}", file!(), line!() - 1)));
        assert!(failure.contains(r#""message":"a \"éé"#) && failure.contains(&place), "{failure}");
        assert!(
            failure.contains(r#""kind":"request""#) && failure.contains(r#""isOfCall":false"#),
            "{failure}"
        );
    }

    #[test]
    fn an_unfinished_task_is_a_failed_wait_only_if_the_cluster_does_not_answer() {
        let spin = |cluster: &Cluster| {
            let task = cluster.clients::<1>()[0].spawn(async |client| {
                while client.compare_and_set("lock", Some("free"), None).await != Ok(true) {}
            });
            task.finish_within_ms(3000);
        };

        let failure = failure_after(spin);
        assert!(failure.contains(r#""kind":"wait""#) && failure.contains(r#""isOfCall":true"#), "{failure}");

        let failure = failure_after(|cluster| {
            for replica in cluster.replicas() {
                cluster.restart(replica);
            }
            spin(cluster);
        });
        assert!(failure.contains("has not finished") && !failure.contains(r#""call""#), "{failure}");
    }

    #[test]
    fn a_link_names_the_line_of_the_spawn_instead_of_one_of_the_standard_library() {
        let failure = failure_after(|cluster| {
            let tasks = cluster.clients::<1>().map(|client| client.spawn(async |_| pending::<()>().await));
            let _ = tasks.map(Task::wait);
        });
        let place = format!(r#""place":{}"#, to_json(&format!("{}:{}", file!(), line!() - 3)));
        assert!(failure.contains("has not finished") && failure.contains(&place), "{failure}");
    }

    #[test]
    fn a_link_opens_the_history_until_an_invariant_breaks() {
        let scenario = include_str!("../../../scenarios/rules/read-after-own-commit.json");
        let driver = Driver::new(Scenario::read(scenario).unwrap());
        assert!(opens_history(&driver));

        let run = AssertUnwindSafe(|| driver.wait(driver.after(1000), || None::<()>));
        assert!(catch_unwind(run).is_err());
        assert!(!opens_history(&driver));
    }
}
