//! Jobs are added, taken, given back and finished. The cluster itself tries a snapshot after each command.

use playground_cluster::{Cluster, test};
use store_exercises::save_everything::{Command, Queue};

#[test]
fn a_snapshot_has_the_whole_queue() {
    Cluster::builder().machine(Queue::default).test(|cluster| {
        let [client] = cluster.clients();
        assert_eq!(client.call(Command::Add), Some(1));
        assert_eq!(client.call(Command::Add), Some(2));

        assert_eq!(client.call(Command::Take(7)), Some(1));
        assert_eq!(client.call(Command::GiveBack(1)), Some(7));

        assert_eq!(client.call(Command::Take(8)), Some(2));
        assert_eq!(client.call(Command::Finish(2)), Some(8));
        assert_eq!(client.call(Command::Add), Some(3));
    });
}
