//! Generates the requests of clients.

use oorandom::Rand32;

use crate::grader::{NextRequest, draw, next_request};
use crate::kv::{Op, Text};
use crate::raft::Micros;
use crate::scenario::{ClientId, Workload};

use super::Clients;

const SECOND: f64 = 1_000_000.0;

/// Draws requests from the seed.
#[derive(Clone, Debug)]
pub struct Generator {
    workload: Workload,
    random: Rand32,
    /// Random sources for the operations and the keys of the CS 3700 clients.
    cs3700_random: Rand32,
    keys: Rand32,
    /// The keys of a steady workload, shared by all its requests.
    steady_keys: [Text; 6],
    /// How many requests were drawn.
    drawn: u64,
    due: Micros,
}

impl Generator {
    /// A generator at the start of a run.
    #[must_use]
    pub fn new(workload: Workload, seed: u64) -> Self {
        let mut generator = Self {
            workload,
            random: Rand32::new_inc(seed, 4_000),
            keys: Rand32::new_inc(seed, 5_000),
            cs3700_random: Rand32::new_inc(seed, 7_000),
            steady_keys: ["u", "v", "w", "x", "y", "z"].map(Text::from),
            drawn: 0,
            due: Micros::NEVER,
        };
        generator.schedule(Micros::ZERO);
        generator
    }

    /// When the next request is due.
    #[must_use]
    pub const fn deadline(&self) -> Micros {
        self.due
    }

    /// The workload.
    #[must_use]
    pub const fn workload(&self) -> &Workload {
        &self.workload
    }

    /// Changes the workload from now on.
    pub fn set_workload(&mut self, workload: Workload, now: Micros) {
        self.workload = workload;
        self.schedule(now);
    }

    fn schedule(&mut self, now: Micros) {
        self.due = match self.workload {
            // Gaps vary by half around their mean, so that requests do not fall into step with heartbeats.
            Workload::Steady { rate, .. } if rate > 0.0 => {
                let gap = SECOND / rate * (0.5 + f64::from(self.random.rand_float()));
                now.after(Micros((gap as u64).max(1)))
            }
            Workload::Cs3700 { requests, start_wait, lifetime, .. } if self.drawn < requests => {
                Micros(start_wait.0 + lifetime.0 * self.drawn / requests)
            }
            Workload::Steady { .. } | Workload::Cs3700 { .. } => Micros::NEVER,
        };
    }

    /// Draws the request that is due now, and the client that sends it.
    pub fn draw(&mut self, now: Micros, clients: &Clients) -> Option<(ClientId, NextRequest)> {
        let count = u32::try_from(clients.count()).ok().filter(|&count| count > 0);
        let source = match self.workload {
            Workload::Steady { .. } => &mut self.random,
            Workload::Cs3700 { .. } => &mut self.cs3700_random,
        };
        let client = count.map(|count| ClientId(source.rand_range(0..count) as u8));

        self.drawn += 1;
        let drawn = client.map(|client| match self.workload {
            Workload::Steady { gets, .. } => {
                NextRequest { op: self.draw_steady_op(gets), in_place_of_get: false }
            }
            Workload::Cs3700 { mix, .. } => next_request(
                &mut self.cs3700_random,
                &mut self.keys,
                mix,
                clients.beliefs().acknowledged(client),
            ),
        });

        self.schedule(now);
        client.zip(drawn)
    }

    /// How many gets and puts of the CS 3700 workload are still to come. The CS 3700 grader draws all requests before
    /// a run, so they count as generated even if the run ends early.
    #[must_use]
    pub fn remaining_requests(&self, clients: &Clients) -> (u64, u64) {
        let Workload::Cs3700 { requests, mix, .. } = self.workload else { return (0, 0) };
        let Ok(client_count @ 1..) = u32::try_from(clients.count()) else { return (0, 0) };

        // Draw the same numbers as `draw` will, from a copy of the generator: first the client, then the operation.
        let mut random = self.cs3700_random;
        let remaining = requests.saturating_sub(self.drawn);
        let mut gets = 0;
        for _ in 0..remaining {
            random.rand_range(0..client_count);
            let (is_get, ..) = draw(&mut random, mix);
            gets += u64::from(is_get);
        }

        (gets, remaining - gets)
    }

    fn draw_steady_op(&mut self, gets: f64) -> Op {
        let key = self.steady_keys[self.random.rand_range(0..6) as usize].clone();

        if self.chance(gets) {
            Op::Get { key }
        } else {
            Op::Put { key, value: self.drawn.to_string().as_str().into() }
        }
    }

    fn chance(&mut self, probability: f64) -> bool {
        f64::from(self.random.rand_float()) < probability
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const CS3700: Workload = Workload::Cs3700 {
        requests: 500,
        mix: 0.2,
        start_wait: Micros(5_000_000),
        lifetime: Micros(30_000_000),
        max_packets: 20_000,
    };

    fn run(generator: &mut Generator, clients: &Clients) -> Vec<(Micros, Op)> {
        std::iter::from_fn(|| {
            let due = generator.deadline();
            (due < Micros::NEVER)
                .then(|| generator.draw(due, clients).map(|(_, request)| (due, request.op)))?
        })
        .take(1_000)
        .collect()
    }

    #[test]
    fn cs3700_spreads_its_requests_evenly_over_the_lifetime() {
        let drawn = run(
            &mut Generator::new(CS3700, 1),
            &Clients::new(8, 1, crate::scenario::Revision::FIRST.behavior()),
        );
        assert_eq!(drawn.len(), 500);
        assert!(drawn.iter().zip(0..).all(|((at, _), nth)| at.0 == 5_000_000 + 60_000 * nth));
    }

    #[test]
    fn the_remaining_requests_are_known_in_advance() {
        let clients = Clients::new(8, 1, crate::scenario::Revision::FIRST.behavior());
        let mut generator = Generator::new(CS3700, 1);
        let (gets, puts) = generator.remaining_requests(&clients);
        assert!(gets + puts == 500 && (70..130).contains(&gets), "{gets} gets");
        let mut drawn = 0;
        for left in (0..500).rev() {
            let (_, request) = generator.draw(generator.deadline(), &clients).expect("there are clients");
            drawn += u64::from(request.in_place_of_get);
            assert_eq!(generator.remaining_requests(&clients), (gets - drawn, left + drawn - gets));
        }
    }

    #[test]
    fn a_steady_workload_keeps_its_rate_and_its_share_of_gets() {
        let mut generator = Generator::new(Workload::Steady { rate: 100.0, gets: 0.25 }, 3);
        let drawn = run(&mut generator, &Clients::new(1, 3, crate::scenario::Revision::FIRST.behavior()));
        let gets = drawn.iter().filter(|(_, op)| matches!(op, Op::Get { .. })).count();
        assert!((200..300).contains(&gets), "{gets} gets of 1,000");
        let last = drawn.last().expect("a thousand requests were drawn").0;
        assert!((9_000_000..11_000_000).contains(&last.0), "1,000 requests took until {last} ms");
    }

    #[test]
    fn without_a_rate_or_clients_there_are_no_requests() {
        let idle = Generator::new(Workload::Steady { rate: 0.0, gets: 0.5 }, 1);
        assert_eq!(idle.deadline(), Micros::NEVER);
        let mut generator = Generator::new(Workload::Steady { rate: 1.0, gets: 0.5 }, 1);
        assert_eq!(
            generator.draw(Micros(0), &Clients::new(0, 1, crate::scenario::Revision::FIRST.behavior())),
            None
        );
    }
}
