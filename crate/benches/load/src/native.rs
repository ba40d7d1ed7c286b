//! `SIDE KIND KEYS BATCH_LEN VALUE_LEN COMMANDS`: prints a run's processor time in seconds, and the hash of its pairs.

use cpu_time::ProcessTime;

use crate::{NewCluster, Run};

pub fn main(new_cluster: NewCluster) {
    let numbers: Vec<u32> = std::env::args().skip(1).map(|word| word.parse().expect("a number")).collect();
    let mut run = Run::new(new_cluster, numbers.try_into().expect("five numbers"));

    let start = ProcessTime::now();
    run.apply_all(|| ());
    let seconds = start.elapsed().as_secs_f64();

    println!("{seconds} {}", run.hash_of_pairs());

    // Freeing every pair would only make the bench longer.
    std::process::exit(0);
}
