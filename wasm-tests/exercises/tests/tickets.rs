//! Three clients draw two tickets each.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

use playground_cluster::{AsyncClient, Cluster, test};
use store_exercises::tickets::next_ticket;

/// Who has drawn which ticket. All tasks share this.
type Owners = Rc<RefCell<BTreeMap<u32, String>>>;

async fn draw_two(client: AsyncClient<'_>, owners: Owners) {
    let name = client.name();

    for _ in 0..2 {
        let ticket =
            next_ticket(client).await.expect("next_ticket returned an error, although nothing crashed");
        assert!((1..=6).contains(&ticket), "{name} drew ticket {ticket}, but six tickets must be 1 to 6");

        let earlier_owner = owners.borrow_mut().insert(ticket, name.clone());
        if let Some(owner) = earlier_owner {
            panic!("{name} drew ticket {ticket}, which {owner} had already drawn");
        }
    }
}

#[test]
fn each_ticket_is_drawn_once() {
    Cluster::builder().clients(3).seeds(1..=200).test(|cluster| {
        let owners = Owners::default();
        cluster.leader();

        let mut tasks = Vec::new();
        for client in cluster.clients::<3>() {
            // With the first seeds, the clients start together. With later ones, they start further apart.
            cluster.sleep_ms(cluster.random_below(cluster.seed() * 5));

            let owners = Rc::clone(&owners);
            tasks.push(client.spawn(async move |client| draw_two(client, owners).await));
        }

        for task in tasks {
            task.wait();
        }
    });
}
