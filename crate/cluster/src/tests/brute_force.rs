//! The search's promise: whatever a single fault of any duration can make of a small program, a complete search sees.
//!
//! A deadline is no step, because only the program knows it. So with a deadline, the search must see each client meet it
//! and miss it, but not with every order of the requests. The guide says so.
//!
//! The brute force shares the simulation with the search, but nothing of its steps or its plan.

use std::collections::BTreeMap;
use std::rc::Rc;

use crate::driver::Driver;
use crate::faults::{Choice, Kind, Placed};
use crate::random::Random;
use crate::sample::sample_size;
use crate::{AsyncClient, Builder, Cluster, Task};

/// All times are multiples of one unit. With the longer unit, faults pass through several stages.
const UNITS_MS: [u64; 2] = [1, 25];
const LATENCY: u64 = 30;
const LONGEST: u64 = 1500;

#[derive(Clone, Copy, Debug)]
enum Instruction {
    Get(&'static str),
    Put(&'static str),
    /// Expects what the client has read last.
    CompareAndSet(&'static str),
    Sleep(u64),
    /// Gives up if the time is later than this.
    Deadline(u64),
}

#[derive(Clone, Debug)]
struct Program {
    clients: [Vec<Instruction>; 2],
    unit_ms: u64,
}

/// What a test could assert.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Outcome {
    /// Each client's results, and the store at the end.
    All([Vec<String>; 2], [Option<String>; 2]),
    /// How many requests this client has sent before its deadline.
    Sent { client: usize, count: usize },
}

/// In these programs, only a rare order of requests gives some outcome.
const HARD_SEEDS: [u64; 13] = [11, 17, 18, 28, 51, 52, 53, 76, 79, 85, 92, 114, 124];

fn program_of(seed: u64) -> Program {
    let random = Random::new(seed, 0);
    let key = || if random.below(3) == 0 { "y" } else { "x" };

    let request = || match random.below(3) {
        0 => Instruction::Get(key()),
        1 => Instruction::Put(key()),
        _ => Instruction::CompareAndSet(key()),
    };
    let client = || {
        let mut instructions = vec![request(), request(), request()];
        if random.below(2) == 0 {
            instructions.insert(random.below(3) as usize, Instruction::Sleep(50 + random.below(500)));
        }
        if random.below(2) == 0 {
            instructions.insert(1 + random.below(2) as usize, Instruction::Deadline(300 + random.below(700)));
        }
        instructions
    };

    Program { clients: [client(), client()], unit_ms: UNITS_MS[random.below(2) as usize] }
}

impl Instruction {
    const fn is_deadline(self) -> bool {
        matches!(self, Self::Deadline(_))
    }
}

async fn execute(client: AsyncClient<'_>, instructions: &[Instruction], unit_ms: u64) -> Vec<String> {
    let (mut results, mut last_read) = (Vec::new(), None);

    for (nth, &instruction) in instructions.iter().enumerate() {
        let value = format!("{} line {}", client.name(), char::from(b'a' + nth as u8));

        match instruction {
            Instruction::Get(key) => {
                let result = client.get(key).await;
                results.push(format!("{result:?}"));
                last_read = result.unwrap_or_default();
            }
            Instruction::Put(key) => results.push(format!("{:?}", client.put(key, &value).await)),
            Instruction::CompareAndSet(key) => {
                results.push(format!(
                    "{:?}",
                    client.compare_and_set(key, last_read.as_deref(), Some(&value)).await
                ));
            }
            Instruction::Sleep(units) => client.sleep_ms(units * unit_ms).await,
            Instruction::Deadline(units) if client.now_ms() > (units * unit_ms) as f64 => break,
            Instruction::Deadline(_) => {}
        }
    }
    results
}

impl Program {
    /// With a fixed latency, a run depends only on its fault. Seeds would otherwise give the brute force more races.
    fn builder(&self) -> Builder {
        let latency_ms = LATENCY * self.unit_ms;
        let builder = Cluster::builder().replicas(1).first_leader("S1").clients(2).retry_ms(0);
        builder.latency_ms(latency_ms..=latency_ms).seeds([1])
    }

    fn without_deadlines(&self) -> Self {
        let mut program = self.clone();
        for instructions in &mut program.clients {
            instructions.retain(|instruction| !instruction.is_deadline());
        }
        program
    }

    fn has_deadline(&self) -> bool {
        self.clients.iter().flatten().any(|instruction| instruction.is_deadline())
    }

    fn outcomes(&self, cluster: &Cluster) -> Vec<Outcome> {
        let clients = cluster.clients::<2>();
        let tasks = [0, 1].map(|nth| {
            // Two requests that arrive in the same millisecond cannot be told apart by a fault's end.
            cluster.sleep_ms(7 * self.unit_ms);

            let (instructions, unit_ms) = (self.clients[nth].clone(), self.unit_ms);
            clients[nth].spawn_restarting(async move |client| execute(client, &instructions, unit_ms).await)
        });

        let results = tasks.map(Task::wait);
        if self.has_deadline() {
            return [0, 1].map(|client| Outcome::Sent { client, count: results[client].len() }).into();
        }
        vec![Outcome::All(results, ["x", "y"].map(|key| clients[0].get(key)))]
    }

    fn run_with(&self, faults: Vec<Placed>) -> (Vec<Outcome>, Rc<Driver>) {
        let cluster = Cluster::new(Rc::new(Driver::new(self.builder().read_scenario())));
        cluster.driver.faults.start(Choice::Exactly(faults));

        let outcomes = self.outcomes(&cluster);
        cluster.driver.executor.close();
        (outcomes, cluster.driver)
    }

    /// Each outcome, with the words for a fault that gives it.
    fn brute_force(&self) -> BTreeMap<Outcome, String> {
        let mut outcomes = BTreeMap::new();

        for sent in self.run_with(Vec::new()).1.targets() {
            for kind in Kind::ALL.into_iter().filter(|kind| !kind.hits_replica() && kind.fits(sent)) {
                let durations =
                    (1..LONGEST).step_by(sample_size(13, 39) as usize).map(|units| units * self.unit_ms);

                for ms in durations.filter(|&ms| ms <= kind.longest_ms(sent)) {
                    let (seen, driver) = self.run_with(vec![Placed { place: sent.place, kind, ms }]);
                    for outcome in seen {
                        outcomes.entry(outcome).or_insert_with(|| driver.fault_texts().concat());
                    }
                }
            }
        }
        outcomes
    }

    /// The outcomes of the brute force that no run of the search with at most one fault has.
    fn missed_by_search(&self) -> BTreeMap<Outcome, String> {
        let mut missed = self.brute_force();
        assert!(missed.len() > 1, "faults change nothing in {self:?}");

        self.builder().faults().test(|cluster| {
            let seen = self.outcomes(cluster);
            if cluster.driver.faults.hits.borrow().len() <= 1 {
                missed.retain(|outcome, _| !seen.contains(outcome));
            }
        });
        missed
    }
}

#[test]
fn a_complete_search_sees_every_outcome_that_brute_force_sees() {
    for seed in HARD_SEEDS.into_iter().chain(130..130 + sample_size(30, 2)) {
        let whole = program_of(seed);

        for program in [whole.without_deadlines()].into_iter().chain(whole.has_deadline().then_some(whole)) {
            assert_eq!(program.missed_by_search(), BTreeMap::new(), "seed {seed}: {program:?}");
        }
    }
}
