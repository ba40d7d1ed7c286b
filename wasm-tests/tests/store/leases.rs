//! `faults()` outlasts a lease of up to five minutes with each kind of fault that can, and a fenced program still passes.

use playground_cluster::{AsyncClient, Cluster, Fault, Task, Unavailable, test};

const LONG_KINDS: [Fault; 4] = [Fault::Pause, Fault::SlowRequest, Fault::LateWrite, Fault::CutOff];

#[derive(Clone, Copy)]
struct Program {
    lease_ms: f64,
    has_fence: bool,
}

async fn take_lease(client: AsyncClient<'_>, lease_ms: f64) -> Result<String, Unavailable> {
    loop {
        let old = client.get("lease").await?;
        let is_free = old.as_ref().is_none_or(|until| until.parse::<f64>().unwrap() < client.now_ms());

        let mine = (client.now_ms() + lease_ms).to_string();
        if is_free && client.compare_and_set("lease", old.as_deref(), Some(&mine)).await? {
            return Ok(mine);
        }
        client.sleep_ms(2000).await;
    }
}

/// Adds the client's name to a key, while it holds the lease.
async fn sign(client: AsyncClient<'_>, Program { lease_ms, has_fence }: Program) -> Result<(), Unavailable> {
    let lease = take_lease(client, lease_ms).await?;
    let mut old = client.get("names").await?;

    loop {
        let new = old.clone().unwrap_or_default() + &client.name();
        if !has_fence {
            while client.put("names", &new).await.is_err() {
                client.sleep_ms(2000).await;
            }
            break;
        }
        if client.compare_and_set("names", old.as_deref(), Some(&new)).await? {
            break;
        }
        old = client.get("names").await?;
    }
    client.compare_and_set("lease", Some(&lease), None).await.map(drop)
}

/// Runs the program with one kind of fault that can last long.
fn assert_no_name_is_lost(kind: Fault, program: Program) {
    let left_out =
        LONG_KINDS.into_iter().filter(|&other| other != kind).chain([Fault::LostRequest, Fault::LostAnswer]);

    Cluster::builder().clients(2).seeds(1..=10).faults_except(left_out).test(|cluster| {
        let clients = cluster.clients::<2>();
        let tasks = clients.map(|client| client.spawn(async move |client| sign(client, program).await));
        let results = tasks.map(Task::wait);

        let names = clients[0].get("names").unwrap_or_default();
        for (name, result) in ["C1", "C2"].into_iter().zip(results) {
            assert!(result.is_err() || names.contains(name), "a name is lost");
        }
    });
}

macro_rules! is_found {
    ($($name:ident: $kind:ident, $lease_ms:literal;)+) => {$(
        #[test]
        #[should_panic(expected = "a name is lost")]
        fn $name() {
            assert_no_name_is_lost(Fault::$kind, Program { lease_ms: $lease_ms, has_fence: false });
        }
    )+};
}

is_found! {
    a_pause_outlasts_6_seconds: Pause, 6000.0;
    a_pause_outlasts_30_seconds: Pause, 30_000.0;
    a_pause_outlasts_5_minutes: Pause, 300_000.0;
    a_slow_request_outlasts_5_minutes: SlowRequest, 300_000.0;
    a_cut_outlasts_5_minutes: CutOff, 300_000.0;
}

#[test]
fn a_fenced_program_passes_although_it_waits_for_abandoned_leases() {
    for kind in LONG_KINDS {
        assert_no_name_is_lost(kind, Program { lease_ms: 300_000.0, has_fence: true });
    }
}

#[test]
#[should_panic(expected = "the cancelled order came back")]
fn a_late_write_outlasts_a_deadline_of_5_minutes() {
    Cluster::builder().seeds([1]).faults_except([Fault::SlowRequest]).test(|cluster| {
        let [ann] = cluster.clients();
        let task = ann.spawn(async |client| {
            let is_placed = client.put("order", "placed").await.is_ok();
            if !is_placed {
                client.sleep_ms(300_000).await;
                while client.delete("order").await.is_err() {}
            }
            is_placed
        });

        assert!(task.wait() || ann.get("order").is_none(), "the cancelled order came back");
    });
}

/// Holds the lease for a while. With a plain `delete`, a late holder removes its successor's lease.
async fn work_under_lease(
    client: AsyncClient<'_>,
    Program { lease_ms, has_fence }: Program,
) -> Result<(), Unavailable> {
    let lease = take_lease(client, lease_ms).await?;
    client.sleep_ms(3000).await;

    let seen = client.get("lease").await?;
    let has_ended = client.now_ms() >= lease.parse().unwrap();
    assert!(has_ended || seen.as_ref() == Some(&lease), "the lease was taken away");

    if has_fence {
        client.compare_and_set("lease", Some(&lease), None).await.map(drop)
    } else {
        client.delete("lease").await
    }
}

fn assert_no_lease_is_taken_away(program: Program) {
    Cluster::builder().clients(2).seeds([1]).faults().test(|cluster| {
        let clients = cluster.clients::<2>();
        let _ = clients
            .map(|client| client.spawn(async move |client| work_under_lease(client, program).await))
            .map(Task::wait);
    });
}

macro_rules! late_release_is_found {
    ($($name:ident: $lease_ms:literal;)+) => {$(
        #[test]
        #[should_panic(expected = "the lease was taken away")]
        fn $name() {
            assert_no_lease_is_taken_away(Program { lease_ms: $lease_ms, has_fence: false });
        }
    )+};
}

late_release_is_found! {
    a_late_release_after_10_seconds: 10_000.0;
    a_late_release_after_45_seconds: 45_000.0;
    a_late_release_after_5_minutes: 300_000.0;
}

#[test]
fn a_release_that_names_its_own_lease_passes() {
    assert_no_lease_is_taken_away(Program { lease_ms: 30_000.0, has_fence: true });
}

#[test]
fn clients_that_never_release_wait_for_each_others_leases() {
    Cluster::builder().clients(3).seeds([1]).only_fault(Fault::LostRequest, "get").test(|cluster| {
        let tasks = cluster
            .clients::<3>()
            .map(|client| client.spawn(async |client| take_lease(client, 300_000.0).await));
        let results = tasks.map(Task::wait);
        cluster.sometimes(results.iter().all(Result::is_ok), "all get the lease");
    });
}
