//! Seeded programs in which several clients run tasks, while the test injects faults.
//!
//! Each line of `tasks.jsonl` has a program's steps and their results. `web/tests/cli/tasks-in-rust.test.ts` runs the
//! same steps as async functions in JavaScript.
//!
//! The two agree unless two tasks, or a task and the test, wake at the same moment. Rust then runs the tasks before the
//! test looks at its condition, while JavaScript's order depends on how many promises each of them awaits. Among the
//! first 4,000 seeds, 286 programs have such a tie, and 97 of those differ from it on. So a larger sample than ours
//! fails in JavaScript, first with seed 32.

use std::cell::RefCell;
use std::rc::Rc;

use oorandom::Rand32;
use playground_cluster::{AsyncClient, Cluster, Task, Unavailable, test};
use serde_json::{Value, json};

use super::{SETTINGS, check_recorded, outcome_of};

const CLIENTS: usize = 3;

/// A sleep and a request end together, although their deadlines are a microsecond apart.
const SEEDS_THAT_DIFFERED: [u64; 1] = [320];

/// Who finished which step with which result, and when, in the order in which that happened.
type Results = Rc<RefCell<Vec<Value>>>;

struct Generator(Rand32);

impl Generator {
    fn pick<T: Copy>(&mut self, choices: &[T]) -> T {
        choices[self.0.rand_range(0..choices.len() as u32) as usize]
    }

    /// Half of the durations are round, so that waits often end together.
    fn duration(&mut self) -> u32 {
        let (round, any) = (self.pick(&[0, 50, 100, 200]), self.0.rand_range(1..400));
        self.pick(&[round, any])
    }

    fn task(&mut self) -> Value {
        let count = self.0.rand_range(2..6);
        (0..count).map(|_| self.task_step()).collect()
    }

    fn task_step(&mut self) -> Value {
        let (duration, name) =
            (self.duration(), self.pick(&["sleep", "increment", "both", "getFrom", "delete"]));
        match name {
            "sleep" => json!([name, duration]),
            _ => json!([name, self.pick(&[duration, 2000])]),
        }
    }

    fn test(&mut self) -> Vec<Value> {
        let mut steps = Vec::new();
        for client in 0..CLIENTS {
            steps.push(json!(["spawn", client, self.task()]));
            for _ in 0..self.0.rand_range(0..4) {
                steps.push(self.test_step());
            }
        }
        steps
    }

    /// At most two of five replicas are faulty, so every wait ends.
    fn test_step(&mut self) -> Value {
        let waits = self.pick(&["sleep", "sleep", "leader", "put", "waitFor", "join"]);
        let fault = self.pick(&["crash", "restart", "partition", "heal"]);

        match self.pick(&[waits, waits, fault]) {
            name @ ("sleep" | "put") => json!([name, self.duration()]),
            name => json!([name]),
        }
    }
}

async fn run_task_step(client: AsyncClient<'_>, name: &str, ms: u64) -> Result<Value, Unavailable> {
    let client = client.timeout_ms(ms);
    match name {
        "sleep" => client.sleep_ms(ms).await,
        "delete" => client.delete("count").await?,
        "getFrom" => return Ok(client.to("S3").get("count").await?.into()),
        "both" => {
            let (put, get) = (client.put("last", &client.name()), client.get("last"));
            let (put, get) = (put.await, get.await);
            return put.and(get).map(Value::from);
        }
        _ => {
            let old = client.get("count").await?;
            let new = format!("{}+", old.as_deref().unwrap_or_default());
            return client.compare_and_set("count", old.as_deref(), Some(&new)).await.map(Value::from);
        }
    }
    Ok(Value::Null)
}

async fn run_task(client: AsyncClient<'_>, steps: Value, results: Results) {
    for step in steps.as_array().unwrap() {
        let name = step[0].as_str().unwrap();
        let result = outcome_of(run_task_step(client, name, step[1].as_u64().unwrap()).await);
        results.borrow_mut().push(json!([client.name(), name, result, client.now_ms()]));
    }
}

fn run_test(cluster: &Cluster, steps: &[Value]) -> Vec<Value> {
    let clients = cluster.clients::<CLIENTS>();
    let results = Results::default();
    let mut tasks = Vec::new();

    for step in steps {
        let (name, number) = (step[0].as_str().unwrap(), step[1].as_u64().unwrap_or_default());
        let mut result = Value::Null;
        match name {
            "spawn" => {
                let (steps, results) = (step[2].clone(), Rc::clone(&results));
                tasks.push(
                    clients[number as usize]
                        .spawn(async move |client| run_task(client, steps, results).await),
                );
            }
            "sleep" => cluster.sleep_ms(number),
            "waitFor" => cluster.wait_for("C1.open < 2"),
            "join" => tasks.drain(..).for_each(Task::wait),
            "leader" => result = cluster.leader().into(),
            "put" => result = outcome_of(clients[0].start_put("last", "test").wait_ms(number)),
            "crash" => cluster.crash("S4"),
            "restart" => cluster.restart("S4"),
            "partition" => cluster.partition(&["S1"]),
            _ => cluster.heal(),
        }
        results.borrow_mut().push(json!(["test", name, result, cluster.now_ms()]));
    }

    for task in tasks {
        task.wait();
    }
    results.take()
}

fn line_of(seed: u64) -> String {
    let settings = SETTINGS[seed as usize % SETTINGS.len()];
    let scenario = format!(r#"{{ "seed": {seed}, "revision": 6, "clients": {CLIENTS}, {settings} }}"#);
    let steps = Generator(Rand32::new(seed)).test();

    let mut line = Value::Null;
    Cluster::builder().scenario(&scenario).test(|cluster| {
        let results = run_test(cluster, &steps);
        line = json!({
            "scenario": scenario,
            "steps": steps,
            "results": results,
            "hash": cluster.hash(),
            "fragment": super::fragment_of(cluster),
        });
    });
    line.to_string()
}

#[test]
fn seeded_tasks_give_the_recorded_runs() {
    check_recorded("tasks.jsonl", include_str!("tasks.jsonl"), &SEEDS_THAT_DIFFERED, line_of);
}
