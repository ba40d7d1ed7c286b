//! Two clients draw three tickets each, while faults hit their calls.

use playground_cluster::{AsyncClient, Cluster, Task, test};
use store_exercises::draw_once::{Draw, Tickets};

/// Repeats each draw until it is answered.
async fn draw_three(client: AsyncClient<'_, Tickets>) -> Vec<u32> {
    let mut tickets = Vec::new();

    while tickets.len() < 3 {
        let draw = Draw { client: client.name(), number: tickets.len() as u32 + 1 };
        if let Ok(ticket) = client.call(draw).await {
            tickets.push(ticket);
        }
    }
    tickets
}

#[test]
fn each_draw_takes_one_ticket() {
    Cluster::builder().replicas(3).clients(2).machine(Tickets::default).faults().test(|cluster| {
        let [ann, bob] = cluster.clients();
        let mut tickets = [ann.spawn(draw_three), bob.spawn(draw_three)].map(Task::wait).concat();

        // This shows whether a late copy has taken a ticket.
        tickets.push(ann.call(Draw { client: "last".into(), number: 1 }));

        tickets.sort_unstable();
        assert_eq!(tickets, [1, 2, 3, 4, 5, 6, 7], "seven draws must give the tickets 1 to 7");
    });
}
