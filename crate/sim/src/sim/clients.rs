//! The clients: whom they ask, how they react to answers, and the history of their operations.

use std::rc::Rc;

use oorandom::Rand32;

use crate::kv::{Mark, Op};
use crate::raft::{Chunks, LogIndex, Micros, NodeId, NodeSet, ReadWay};

use super::action::{MessageId, Target};
use super::address::{Address, ClientId};
use super::envelope::{Body, Reply, RequestId};
use super::inbox::Inbox;
use super::open_requests::OpenRequests;
use super::post::Post;
use super::retry_timers::RetryTimers;
use super::seats::{Seat, SessionPlace};
use crate::grader::Beliefs;
use crate::scenario::GraderVersion;
use crate::trace::record::{Answered, Record, What};

/// One operation of a client, from the first request to the last answer.
#[derive(Clone, Debug)]
pub struct Exchange {
    /// The client.
    pub client: ClientId,
    /// The operation.
    pub op: Rc<Op>,
    /// When it was requested.
    pub asked: Micros,
    /// The log entry that carried it out, known once the client has the answer. Zero if it did not go through the log.
    pub entry: LogIndex,
    /// The final answer, with its time and sender. `None` if there is none yet.
    pub answer: Option<(Micros, NodeId, Reply)>,
    /// The target. An operation for "the leader" is retried elsewhere after a redirect or a timeout.
    to: Target,
    way: Option<ReadWay>,
    /// Its place in the client's session. Boxed, because few runs have sessions and histories are long.
    in_session: Option<Box<SessionPlace>>,
    /// The last request that was sent for it, with its receiver and message.
    last: (RequestId, NodeId, MessageId),
    /// How many of its requests timed out.
    silences: u8,
}

impl Exchange {
    /// Whether the client retries elsewhere after a redirect or a timeout.
    #[must_use]
    pub fn asks_again(&self) -> bool {
        self.to == Target::Leader
    }

    /// The last request that was sent for it, and its receiver. `None` while it waits for a session.
    #[must_use]
    pub fn last_request(&self) -> Option<(RequestId, NodeId)> {
        let (id, to, _) = self.last;
        (id > RequestId::default()).then_some((id, to))
    }

    /// The message that carried the last request.
    #[must_use]
    pub const fn last_message(&self) -> MessageId {
        self.last.2
    }
}

/// All clients of a cluster. They behave like the course's clients: the first answer to a request counts, and redirects
/// are followed at once. Requests without an answer are only retried if a retry timeout is set, or if they open a
/// session.
#[derive(Clone, Debug)]
pub struct Clients {
    /// The leader that each client believes in, and its acknowledged puts.
    beliefs: Beliefs,
    /// The pending operations and the last answer of each client.
    inboxes: Vec<Inbox>,
    /// The session of each client.
    seats: Vec<Seat>,
    /// Whether they open sessions.
    sessions: bool,
    retry_timers: RetryTimers,
    open: OpenRequests,
    history: Chunks<Exchange>,
    requests: u64,
    random: Rand32,
}

/// What clients need to act during an event.
#[derive(Debug)]
pub struct Counter<'a> {
    /// The time.
    pub now: Micros,
    /// The replicas worth asking: those that are up, and are in the configuration or know the leader.
    pub helpful: NodeSet,
    /// Where requests go.
    pub post: &'a mut Post,
    /// Where events are recorded.
    pub records: &'a mut Vec<Record>,
}

impl Clients {
    /// New clients, which know nothing yet.
    #[must_use]
    pub fn new(count: u8, seed: u64) -> Self {
        Self {
            beliefs: Beliefs::new(count),
            inboxes: vec![Inbox::default(); usize::from(count)],
            seats: vec![Seat::default(); usize::from(count)],
            sessions: false,
            retry_timers: RetryTimers::default(),
            open: OpenRequests::default(),
            history: Chunks::default(),
            requests: 0,
            random: Rand32::new_inc(seed, 3_000),
        }
    }

    /// Lets a client request an operation. If it asks "the leader", it follows redirects. If it asks a certain replica,
    /// it wants the answer of that one.
    pub fn ask(
        &mut self,
        client: ClientId,
        to: Target,
        op: Op,
        way: Option<ReadWay>,
        counter: &mut Counter<'_>,
    ) {
        counter.post.counters.requests += 1;
        let last = (RequestId::default(), NodeId(0), MessageId(0));
        // Opening a session is not in the inbox: it serves an operation that is.
        if !matches!(op, Op::OpenSession { .. }) {
            self.inboxes[client.index()].ask(self.history.len());
        }
        let (op, asked) = (Rc::new(op), counter.now);
        let (entry, in_session, answer, silences) = (LogIndex::ZERO, None, None, 0);
        self.history.push(Exchange { client, op, asked, entry, answer, to, way, in_session, last, silences });
        self.send_first(self.history.len() - 1, counter);
    }

    /// Sends an operation for the first time. If clients use sessions and this one has none, it opens one first.
    fn send_first(&mut self, place: usize, counter: &mut Counter<'_>) {
        let Some(exchange) = self.history.get_mut(place) else { return };
        let (client, to) = (exchange.client, exchange.to);
        if self.sessions && !matches!(*exchange.op, Op::OpenSession { .. }) {
            let seat = &mut self.seats[client.index()];
            exchange.in_session = seat.next_place().map(Box::new);
            if exchange.in_session.is_none() {
                if seat.wait(place) {
                    let op = Op::OpenSession { client: client.0 };
                    self.ask(client, Target::Leader, op, None, counter);
                }
                return;
            }
        }
        let to = match to {
            Target::Replica(to) => to,
            Target::Leader => self.beliefs.whom_to_ask(client, counter.helpful, &mut self.random),
        };
        self.send(place, to, counter);
    }

    /// The session mark for a command that is sent now.
    fn mark(&self, exchange: &Exchange) -> Option<Mark> {
        let SessionPlace { session, sequence } = *exchange.in_session.as_deref()?;
        let unanswered = self.seats[exchange.client.index()].lowest_unanswered(session).unwrap_or(sequence);
        Some(Mark { session, sequence, unanswered })
    }

    fn send(&mut self, place: usize, to: NodeId, counter: &mut Counter<'_>) {
        self.requests += 1;
        let id = RequestId(self.requests);
        self.open.add(id, place, is_pending(&self.history));
        let Some(exchange) = self.history.get_mut(place) else { return };
        // The network does not duplicate requests, so this message gets the next id.
        exchange.last = (id, to, MessageId(counter.post.last_id().0 + 1));
        if exchange.asks_again() {
            self.retry_timers.begin(id, &exchange.op, exchange.silences, counter.now);
        }
        let Some(exchange) = self.history.get(place) else { return };
        let from = Address::Client(exchange.client);
        // A client that asks a specific replica wants that replica's answer, leader or not.
        let leader = self.beliefs.leader(exchange.client).filter(|_| exchange.asks_again());
        let names_the_dead = counter.post.grader.version == GraderVersion::V1;
        let leader = leader.filter(|&leader| names_the_dead || counter.helpful.contains(leader));
        let (op, mark, way) = (Rc::clone(&exchange.op), self.mark(exchange), exchange.way);
        counter.records.push(Record {
            at: counter.now,
            subject: Some(from),
            what: What::Asked { to, id },
            message: None,
        });
        if let Some(counters) = &mut counter.post.grader.books {
            counters.ask(exchange.client, id, &op, counter.now);
        }
        counter.post.send(counter.now, from, to.into(), leader, Body::Request { id, op, mark, way });
    }

    /// Retries operations that timed out at another replica: at the leader, if the client has learnt of one meanwhile.
    /// The first answer to any of the requests counts.
    pub fn retry_overdue(&mut self, counter: &mut Counter<'_>) {
        while let Some(id) = self.retry_timers.next_over(counter.now) {
            let Some(place) = self.place(id) else { continue };
            let Some(exchange) = self.history.get_mut(place) else { continue };
            exchange.silences = exchange.silences.saturating_add(1);
            let (asked, subject) = (exchange.last.1, Some(exchange.client.into()));
            let leader = self.beliefs.leader(exchange.client);
            let what = What::OutOfPatience { id };
            counter.records.push(Record { at: counter.now, subject, what, message: None });
            let others: NodeSet = counter.helpful.iter().filter(|&other| other != asked).collect();
            let leader = leader.filter(|&leader| others.contains(leader));
            let to = leader.or_else(|| others.drawn(&mut self.random)).unwrap_or(asked);
            self.send(place, to, counter);
        }
    }

    /// The name of [`Self::retry_overdue`] in earlier releases.
    pub fn run_out_of_patience(&mut self, counter: &mut Counter<'_>) {
        self.retry_overdue(counter);
    }

    /// The index in the history of an unanswered request.
    fn place(&self, id: RequestId) -> Option<usize> {
        self.open.get(id, is_pending(&self.history))
    }

    /// When the client will retry this request, if it will.
    #[must_use]
    pub fn asks_again_at(&self, id: RequestId) -> Option<Micros> {
        self.retry_timers.over(id)
    }

    /// When the next request times out.
    #[must_use]
    pub fn deadline(&self) -> Micros {
        self.retry_timers.deadline()
    }

    /// Changes how clients ask from now on. `None` leaves a setting as it is.
    pub fn tune(&mut self, retry: Option<Micros>, sessions: Option<bool>) {
        self.sessions = sessions.unwrap_or(self.sessions);
        if let Some(retry) = retry {
            self.retry_timers.set_length(retry);
        }
    }

    /// The retry timeout; zero for none.
    #[must_use]
    pub const fn retry(&self) -> Micros {
        self.retry_timers.length()
    }

    /// Whether clients open sessions.
    #[must_use]
    pub const fn have_sessions(&self) -> bool {
        self.sessions
    }

    /// Notes which log entry carried out a request, as its answer says.
    pub fn learn_entry(&mut self, id: RequestId, entry: Option<LogIndex>) {
        if let Some(entry) = entry
            && let Some(place) = self.place(id)
            && let Some(exchange) = self.history.get_mut(place)
        {
            exchange.entry = entry;
        }
    }

    /// A client receives an answer, which names `leader` as the leader.
    pub fn receive(
        &mut self,
        client: ClientId,
        by: NodeId,
        leader: Option<NodeId>,
        (id, reply): (RequestId, Reply),
        counter: &mut Counter<'_>,
    ) {
        let place = self.open.close(id, is_pending(&self.history));
        if let Some(counters) = &mut counter.post.grader.books {
            let asked = place.and_then(|place| self.history.get(place));
            let right = asked.is_none_or(|asked| self.beliefs.allow(client, &asked.op, &reply));
            counters.answer(id, &reply, right, counter.now);
        }
        let how = match (&reply, place) {
            (_, None) => Answered::Again,
            (Reply::Ok(_) | Reply::Opened(_), _) => Answered::Ok,
            (Reply::SessionExpired, _) => Answered::Expired,
            (Reply::Fail, _) => Answered::Fail,
            (Reply::Redirect, _) => Answered::Redirect,
        };
        let subject = Some(Address::Client(client));
        let what = What::Answered { by, id, how };
        counter.records.push(Record { at: counter.now, subject, what, message: None });
        let Some(place) = place else { return };
        self.beliefs.hear(client, leader);
        let figures = &mut counter.post.counters;
        match how {
            Answered::Ok => figures.ok += 1,
            Answered::Fail | Answered::Expired => figures.failed += 1,
            Answered::Redirect | Answered::Again => figures.redirected += 1,
        }
        self.settle(client, place, by, (id, reply), counter);
        self.retry_timers.forget(|id| self.open.get(id, is_pending(&self.history)).is_none());
    }

    fn settle(
        &mut self,
        client: ClientId,
        place: usize,
        by: NodeId,
        (id, reply): (RequestId, Reply),
        counter: &mut Counter<'_>,
    ) {
        let Some(exchange) = self.history.get_mut(place) else { return };
        let follows = exchange.asks_again();
        // A failed compare-and-set was executed, so it is final. Anything else that fails was not executed.
        let final_fail = matches!(*exchange.op, Op::CompareAndSet { .. });
        let again = match reply {
            Reply::Ok(_) | Reply::Opened(_) | Reply::SessionExpired => false,
            Reply::Fail => follows && !final_fail,
            Reply::Redirect => follows,
        };
        if again {
            // A newer request for the same operation is still unanswered.
            if exchange.last.0 != id {
                return;
            }
            let to = self.beliefs.whom_to_ask(client, counter.helpful, &mut self.random);
            self.send(place, to, counter);
            return;
        }
        if let (Reply::Ok(_), Op::Put { key, value }) = (&reply, &*exchange.op) {
            self.beliefs.acknowledge(client, key, value);
        }
        let (opened, expired) = match reply {
            Reply::Opened(session) => (Some(session), false),
            Reply::SessionExpired => (None, true),
            _ => (None, false),
        };
        exchange.answer = Some((counter.now, by, reply));
        if opened.is_none() {
            self.inboxes[client.index()].hear(place);
        }

        let seat = &mut self.seats[client.index()];
        if let Some(&in_session) = exchange.in_session.as_deref() {
            seat.answered(in_session);
            if expired {
                seat.leave(in_session.session);
            }
        }
        if let Some(session) = opened {
            for place in seat.take(session) {
                self.send_first(place, counter);
            }
        }
    }

    /// What the clients believe.
    #[must_use]
    pub const fn beliefs(&self) -> &Beliefs {
        &self.beliefs
    }

    /// What a client waits for, and its last answer.
    #[must_use]
    pub fn inbox(&self, client: ClientId) -> Option<&Inbox> {
        self.inboxes.get(client.index())
    }

    /// Makes the clients forget who leads.
    pub fn forget_leader(&mut self) {
        self.beliefs.forget_leaders();
    }

    /// How many clients there are.
    #[must_use]
    pub const fn count(&self) -> usize {
        self.beliefs.clients()
    }

    /// All operations in the order in which they were requested.
    #[must_use]
    pub const fn history(&self) -> &Chunks<Exchange> {
        &self.history
    }
}

/// Tells whether the operation at an index of the history still lacks its final answer.
fn is_pending(history: &Chunks<Exchange>) -> impl Fn(usize) -> bool {
    |index| history.get(index).is_some_and(|exchange| exchange.answer.is_none())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kv::Sequence;
    use crate::raft::LogIndex;
    use crate::sim::network::Network;
    use crate::sim::{Address, Counters, Scenario};

    /// One client of three replicas, and everything that it sends.
    struct Counterpart {
        clients: Clients,
        post: Post,
        records: Vec<Record>,
        now: Micros,
    }

    impl Counterpart {
        fn new(retry: Micros, sessions: bool) -> Self {
            let mut clients = Clients::new(1, 1);
            clients.tune(Some(retry), Some(sessions));
            let post = Post::new(Network::new(Scenario::default().network, 1), 1);
            Self { clients, post, records: Vec::new(), now: Micros::ZERO }
        }

        /// Lets the client act, and returns the requests that it sends: id, receiver and mark.
        fn sends(
            &mut self,
            work: impl FnOnce(&mut Clients, &mut Counter<'_>),
        ) -> Vec<(RequestId, NodeId, Option<Mark>)> {
            let helpful = NodeSet::first(3);
            let (post, records) = (&mut self.post, &mut self.records);
            work(&mut self.clients, &mut Counter { now: self.now, helpful, post, records });
            let sent = self.post.fresh().filter_map(|(_, envelope)| match (&envelope.body, envelope.to) {
                (&Body::Request { id, mark, .. }, Address::Replica(to)) => Some((id, to, mark)),
                _ => None,
            });
            let sent = sent.collect();
            self.post.clear_fresh();
            sent
        }

        fn asks(&mut self) -> Vec<(RequestId, NodeId, Option<Mark>)> {
            let op = Op::Put { key: "x".into(), value: "1".into() };
            self.sends(|clients, counter| clients.ask(ClientId(0), Target::Leader, op, None, counter))
        }

        fn hears(&mut self, id: RequestId, reply: Reply) -> Vec<(RequestId, NodeId, Option<Mark>)> {
            let (client, by) = (ClientId(0), NodeId(0));
            self.sends(|clients, counter| clients.receive(client, by, None, (id, reply), counter))
        }

        fn waits(&mut self) -> Vec<(RequestId, NodeId, Option<Mark>)> {
            self.now = self.clients.deadline();
            self.sends(Clients::retry_overdue)
        }

        fn figures(&self) -> Counters {
            self.post.counters
        }
    }

    #[test]
    fn each_retry_goes_to_another_replica_and_waits_twice_as_long() {
        let mut client = Counterpart::new(Micros(100), false);
        let mut asked = client.asks()[0].1;
        for over in [100, 300, 700, 1_500] {
            let again = client.waits();
            assert_eq!((client.now, again.len()), (Micros(over), 1));
            assert_ne!(again[0].1, asked);
            asked = again[0].1;
        }
    }

    #[test]
    fn a_retry_goes_to_a_leader_that_the_client_has_learnt_of() {
        for nth in 0..2 {
            let mut client = Counterpart::new(Micros(100), false);
            let (_, silent, _) = client.asks()[0];
            let answered = client.asks()[0].0;
            let leader =
                NodeSet::first(3).iter().filter(|&other| other != silent).nth(nth).expect("there are two");
            client.sends(|clients, counter| {
                clients.receive(ClientId(0), leader, Some(leader), (answered, Reply::Ok(None)), counter);
            });
            assert_eq!(client.waits()[0].1, leader);
            assert_ne!(client.waits()[0].1, leader, "if it is silent too, another may lead by now");
        }
    }

    #[test]
    fn an_answered_operation_is_not_retried() {
        let mut client = Counterpart::new(Micros(100), false);
        let first = client.asks()[0].0;
        assert_eq!(client.hears(first, Reply::Ok(None)), []);
        assert_eq!(client.clients.deadline(), Micros::NEVER);
    }

    #[test]
    fn the_first_answer_counts_and_only_the_last_request_follows_redirects() {
        let mut client = Counterpart::new(Micros(100), false);
        let first = client.asks()[0].0;
        let second = client.waits()[0].0;
        assert_eq!(client.hears(first, Reply::Redirect), [], "the second is still to be answered");
        let third = client.hears(second, Reply::Redirect)[0].0;
        client.hears(third, Reply::Ok(None));
        assert_eq!((client.figures().ok, client.figures().requests), (1, 1));

        let first = client.asks()[0].0;
        let second = client.waits()[0].0;
        client.hears(first, Reply::Ok(None));
        client.hears(second, Reply::Ok(None));
        assert_eq!(
            (client.figures().ok, client.figures().requests),
            (2, 2),
            "the second answer is of no use"
        );
    }

    #[test]
    fn a_retry_keeps_its_sequence_number_and_names_the_lowest_unanswered_one() {
        let mut client = Counterpart::new(Micros(1_000), true);
        let opening = client.asks();
        assert_eq!((opening.len(), opening[0].2), (1, None), "first it opens a session");
        assert_eq!(client.asks(), [], "what comes meanwhile waits for it");
        let session = LogIndex(4);
        let mark = |sequence, unanswered| {
            Some(Mark { session, sequence: Sequence(sequence), unanswered: Sequence(unanswered) })
        };
        let sent = client.hears(opening[0].0, Reply::Opened(session));
        assert_eq!(sent.iter().map(|sent| sent.2).collect::<Vec<_>>(), [mark(1, 1), mark(2, 1)]);
        assert_eq!(client.hears(sent[1].0, Reply::Redirect)[0].2, mark(2, 1));
        client.hears(sent[0].0, Reply::Ok(None));
        assert_eq!(client.waits()[0].2, mark(2, 2), "the first is answered");
    }

    #[test]
    fn opening_a_session_is_retried_even_without_a_retry_timeout() {
        let mut client = Counterpart::new(Micros::ZERO, true);
        client.asks();
        assert_eq!(client.waits().len(), 1);
        assert_eq!(client.now, Micros::from_millis(1_000));
    }

    #[test]
    fn the_wait_for_a_session_stops_doubling_at_a_second() {
        for (retry, over) in [(400, [400, 1_200, 2_200, 3_200]), (1_500, [1_500, 3_000, 4_500, 6_000])] {
            let mut client = Counterpart::new(Micros::from_millis(retry), true);
            client.asks();
            for over in over {
                assert_eq!((client.waits().len(), client.now), (1, Micros::from_millis(over)));
            }
        }
    }
}
