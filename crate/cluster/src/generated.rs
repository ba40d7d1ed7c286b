//! Tests whose inputs a strategy of proptest generates. `search/inputs.rs` decides which ones to try.

use proptest::strategy::{Strategy, ValueTree};
use proptest::test_runner::{Config, RngAlgorithm, TestRng, TestRunner};

use crate::builder::Builder;
use crate::cluster::Cluster;
use crate::machine::Replicated;
use crate::panics::fail;
use crate::search::Move;

impl<M: Replicated> Builder<M> {
    /// Runs the test with another input for each seed. If it fails, prints the smallest input that it can find.
    ///
    /// By default, it tries up to 1,000 seeds, or fewer if its runs are long. This needs the crate's feature `proptest`.
    ///
    /// ```should_panic
    /// use playground_cluster::Cluster;
    /// use playground_cluster::proptest::collection::vec;
    ///
    /// Cluster::builder().test_with(vec(0..10_u32, 0..20), |cluster, numbers| {
    ///     let [client] = cluster.clients();
    ///     for number in numbers {
    ///         assert!(client.compare_and_set(&format!("key {number}"), None, Some("taken")));
    ///     }
    /// });
    /// ```
    #[track_caller]
    pub fn test_with<S: Strategy>(self, strategy: S, mut body: impl FnMut(&Cluster<M>, S::Value)) {
        let describe = |seed, moves: &[Move]| Some(format!("{:?}", input_of(&strategy, seed, moves)?));

        self.run(Some(&describe), |cluster, moves| {
            let Some(input) = input_of(&strategy, cluster.seed(), moves) else {
                fail!("test_with: the strategy gives different inputs for the same seed");
            };
            body(cluster, input);
        });
    }
}

/// `None` if the strategy refuses one of the moves.
fn input_of<S: Strategy>(strategy: &S, seed: u64, moves: &[Move]) -> Option<S::Value> {
    let mut key = [0; 32];
    key[..8].copy_from_slice(&seed.to_le_bytes());

    let config = Config { failure_persistence: None, ..Config::default() };
    let mut runner = TestRunner::new_with_rng(config, TestRng::from_seed(RngAlgorithm::ChaCha, &key));
    let mut tree = match strategy.new_tree(&mut runner) {
        Ok(tree) => tree,
        Err(reason) => fail!("test_with: the strategy gives no input: {reason}"),
    };

    let is_accepted = |one: &Move| match one {
        Move::Simplify => tree.simplify(),
        Move::Complicate => tree.complicate(),
    };
    moves.iter().all(is_accepted).then(|| tree.current())
}
