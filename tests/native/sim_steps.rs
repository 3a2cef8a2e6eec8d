//! What each step does to nodes, links and messages, and the order of events that are due at the same time.

use raft_playground::internals::methods::*;
use raft_playground::internals::sim::{Cluster, Flight, LossReason, SimEvent, StepEvent, schedule};
use raft_playground::protocol::Protocol;
use raft_playground::raft::Raft;
use raft_playground::types::{MessageId, NodeId, Process, Span, Time};

use crate::common::clusters::parse_step;
use crate::common::settings::settings;

type Message = <Raft as Protocol>::Message;

/// Five Raft nodes. n5 becomes the leader at 218 ms.
struct TestCluster(Cluster<Raft>);

impl TestCluster {
    fn at(millis: u64) -> TestCluster {
        let mut cluster = TestCluster(Cluster::new(settings("").setup().expect("valid settings")));
        cluster.run_until(Time(millis * 1_000));
        cluster
    }

    fn run_until(&mut self, time: Time) {
        schedule::run(&mut self.0, time).expect("time advances");
    }

    /// Lets the next event happen.
    fn step(&mut self) -> &[StepEvent<Raft>] {
        schedule::step(&mut self.0).expect("an event that is due is possible");
        self.0.events()
    }

    fn try_apply(&mut self, step: &str) -> Result<(), String> {
        self.0.apply(&parse_step::<Raft>(step)).map_err(|refused| refused.0)
    }

    /// Applies steps that are separated by `; `.
    fn apply(&mut self, steps: &str) {
        for step in steps.split("; ") {
            self.try_apply(step).unwrap_or_else(|why| panic!("{step}: {why}"));
        }
    }

    fn flights(&self) -> Vec<Flight<Message>> {
        self.0.network().flights().cloned().collect()
    }

    /// The only message in flight on a link.
    fn flight(&self, from: u8, to: u8) -> Flight<Message> {
        let link: (Process, Process) = (NodeId(from).into(), NodeId(to).into());
        let mut flights = self.flights();
        flights.retain(|flight| (flight.id.from, flight.id.to) == link);
        assert_eq!(flights.len(), 1, "messages from n{from} to n{to}");
        flights.remove(0)
    }

    /// The ids of the messages that wait for a paused node.
    fn held(&self, node: u8) -> Vec<MessageId> {
        self.0.host(NodeId(node)).held.iter().map(|flight| flight.id).collect()
    }

    /// When the election timer of a node fires.
    fn election_due(&self, node: u8) -> Option<Time> {
        self.0.host(NodeId(node)).timers.get(0).map(|timer| timer.due)
    }

    /// When the election timers of n1 to this node fire.
    fn elections_due(&self, last: u8) -> Vec<Time> {
        (1..=last).filter_map(|node| self.election_due(node)).collect()
    }

    /// All links between nodes that are cut.
    fn cut_links(&self) -> Vec<(u8, u8)> {
        let pairs = (1..=5u8).flat_map(|from| (1..=5u8).map(move |to| (from, to)));
        let links = &self.0.network().links;
        pairs.filter(|(from, to)| links.get(NodeId(*from).into(), NodeId(*to).into()).cut).collect()
    }
}

/// A cluster in which only a heartbeat from n5 to each other node is in flight.
fn with_heartbeats() -> TestCluster {
    let mut cluster = TestCluster::at(255);
    cluster.apply("timeout n5 heartbeat");
    assert_eq!(cluster.flights().len(), 4);
    cluster
}

// ------------------------------------------------------------------------------------------------ nodes

#[test]
fn a_crash_ends_a_pause_and_loses_the_waiting_messages() {
    let mut cluster = with_heartbeats();
    cluster.apply("pause n2");
    let id = cluster.flight(5, 2).id;
    cluster.apply(&format!("deliver {id}"));
    assert_eq!(cluster.held(2), [id]);
    cluster.apply("crash n2");
    assert!(cluster.0.changed_nodes().contains(NodeId(2)));
    assert!(cluster.0.events().iter().any(|event| matches!(event, StepEvent::Lost(flight, _) if flight.id == id)));
    cluster.apply("restart n2");
    assert!(!cluster.0.host(NodeId(2)).paused && cluster.held(2).is_empty());
}

#[test]
fn a_paused_node_handles_the_waiting_messages_in_order_when_it_resumes() {
    let mut cluster = TestCluster::at(255);
    // The network would lose this heartbeat, but it is delivered by hand.
    cluster.apply("loss all 100%; timeout n5 heartbeat; loss all 0%; pause n2");
    let flight = cluster.flight(5, 2);
    assert!(flight.lost.is_some());
    cluster.apply(&format!("deliver {}", flight.id));
    cluster.run_until(Time(350_000));
    let held = cluster.held(2);
    assert!(held.len() > 1 && held[0] == flight.id, "{held:?}");
    // The messages have arrived, so cut links do not affect them.
    cluster.apply("cut all; resume n2");
    for id in held {
        let is_handled = matches!(cluster.step()[0], StepEvent::Delivered(Flight { id: next, .. }) if next == id);
        assert!(is_handled, "{id} is next");
        assert_eq!(cluster.0.now(), Time(350_000), "no time passes");
    }
}

#[test]
fn a_message_that_waits_for_a_paused_node_can_only_be_dropped() {
    let mut cluster = with_heartbeats();
    let id = cluster.flight(5, 2).id;
    cluster.apply(&format!("duplicate {id}; pause n2; deliver {id}.2"));
    for step in [format!("deliver {id}.2"), format!("delay {id}.2 5ms"), format!("duplicate {id}.2")] {
        assert_eq!(cluster.try_apply(&step), Err(format!("{id}.2 has arrived, and waits for n2 to go on")));
    }
    // While it waits, no other copy gets its id.
    cluster.apply(&format!("duplicate {id}; deliver {id}.3; drop {id}.2"));
    assert_eq!(cluster.held(2), [MessageId { copy: 3, ..id }]);
}

#[test]
fn a_paused_node_does_not_write_to_disk_and_its_timers_do_not_fire() {
    let mut cluster = TestCluster::at(255);
    cluster.apply("disk all 5ms; put c1 a 1 to n5");
    while cluster.0.host(NodeId(5)).disk.unflushed() == 0 {
        cluster.step();
    }
    cluster.apply("pause n5");
    for step in ["flush n5", "timeout n5 heartbeat"] {
        assert_eq!(cluster.try_apply(step), Err("n5 is paused: expected a node that runs".to_string()));
    }
    cluster.run_until(cluster.0.now() + Span::millis(100));
    assert_eq!(cluster.0.host(NodeId(5)).disk.unflushed(), 1);
    cluster.apply("resume n5; flush n5");
}

#[test]
fn a_disk_step_for_all_nodes_replaces_those_for_single_nodes() {
    let mut cluster = TestCluster::at(0);
    let flush_times = |cluster: &TestCluster| {
        (1..=5).map(|id| cluster.0.host(NodeId(id)).disk.flush_time.to_string()).collect::<Vec<_>>()
    };
    cluster.apply("disk n2 1ms; disk all 3ms..4ms");
    assert_eq!(flush_times(&cluster), ["3ms..4ms"; 5]);
    cluster.apply("disk n2 1ms");
    assert_eq!(flush_times(&cluster), ["3ms..4ms", "1ms", "3ms..4ms", "3ms..4ms", "3ms..4ms"]);
}

// ------------------------------------------------------------------------------------------------ timers

#[test]
fn an_event_says_whether_a_timer_was_forced() {
    let is_forced = |events: &[StepEvent<Raft>]| {
        let forced = events.iter().find_map(|event| match event {
            StepEvent::Sim(SimEvent::TimerFired { forced, .. }) => Some(*forced),
            _ => None,
        });
        forced.expect("a timer has fired")
    };
    let mut cluster = TestCluster::at(100);
    cluster.apply("timeout n2");
    assert!(is_forced(cluster.0.events()));
    assert!(!is_forced(TestCluster::at(100).step()));
}

#[test]
fn align_makes_election_timers_fire_together_and_spread_one_after_another() {
    let mut cluster = TestCluster::at(100);
    let first = cluster.elections_due(5).into_iter().min().expect("the timers run");
    cluster.apply("pause n5");
    let paused = cluster.election_due(5);
    let first_running = cluster.elections_due(4).into_iter().min().expect("the timers run");
    assert!(paused == Some(first) && first < first_running, "the timer of n5 would be the first");
    cluster.apply("align");
    assert_eq!(cluster.elections_due(4), [first_running; 4]);
    assert_eq!(cluster.election_due(5), paused, "the clock of a paused node stands still");
    cluster.apply("spread");
    let mut due = cluster.elections_due(4);
    due.sort_unstable();
    // A message and its answer take at most 40 ms.
    let expected: Vec<Time> = (0..4).map(|index| first_running + Span::millis(50 * index)).collect();
    assert_eq!(due, expected);
    assert_eq!(cluster.election_due(5), paused);
}

#[test]
fn align_makes_overdue_timers_fire_now() {
    let mut cluster = TestCluster::at(100);
    cluster.apply("pause n1; pause n2; pause n3; pause n4; pause n5");
    cluster.run_until(Time(900_000));
    cluster.apply("resume; align");
    assert_eq!(cluster.elections_due(5), [Time(900_000); 5]);
}

// ------------------------------------------------------------------------------------------------ links

#[test]
fn a_node_is_isolated_only_while_all_its_links_are_cut_in_both_directions() {
    let mut cluster = TestCluster::at(0);
    let is_isolated = |cluster: &TestCluster| cluster.0.network().links.is_isolated(NodeId(1));
    cluster.apply("isolate n1");
    assert_eq!(cluster.cut_links(), [(1, 2), (1, 3), (1, 4), (1, 5), (2, 1), (3, 1), (4, 1), (5, 1)]);
    assert!(is_isolated(&cluster));
    cluster.apply("heal n1->n4");
    assert!(!is_isolated(&cluster), "it can send");
    cluster.apply("cut n1->n4; heal n3->n1");
    assert!(!is_isolated(&cluster), "it can receive");
}

#[test]
fn a_partition_cuts_links_between_groups_and_heals_links_within_them() {
    let mut cluster = TestCluster::at(0);
    cluster.apply("isolate n1; partition n2 n3 | n4");
    // n1 and n5 are not in a group, so they form another one.
    let between = [(1, 2), (1, 3), (1, 4), (2, 4), (2, 5), (3, 4), (3, 5), (4, 5)];
    let mut expected: Vec<(u8, u8)> = between.iter().flat_map(|&(a, b)| [(a, b), (b, a)]).collect();
    expected.sort_unstable();
    assert_eq!(cluster.cut_links(), expected);
}

#[test]
fn a_message_sent_over_a_cut_link_is_lost_half_way_even_if_the_link_heals() {
    let mut cluster = TestCluster::at(255);
    cluster.apply("cut n5->n1; timeout n5 heartbeat; heal");
    let flight = cluster.flight(5, 1);
    let half_way = Time((flight.arrives.0 + flight.sent.0) / 2);
    assert_eq!(flight.lost, Some((half_way, LossReason::Cut)));
    assert_eq!(cluster.flight(5, 2).lost, None);
    cluster.run_until(half_way);
    assert!(cluster.flights().iter().all(|other| other.id != flight.id));
}

#[test]
fn a_message_is_lost_if_its_link_is_cut_when_it_arrives() {
    let mut cluster = with_heartbeats();
    let flight = cluster.flight(5, 1);
    cluster.apply("cut n5->n1");
    while cluster.0.now() < flight.arrives {
        let is_lost =
            cluster.step().iter().any(|event| matches!(event, StepEvent::Lost(lost, _) if lost.id == flight.id));
        assert_eq!(is_lost, cluster.0.now() == flight.arrives);
        if is_lost {
            return;
        }
    }
    panic!("{} was not lost", flight.id);
}

// ------------------------------------------------------------------------------------------------ messages

#[test]
fn each_copy_of_a_message_has_its_own_id_and_arrives_later() {
    let mut cluster = with_heartbeats();
    let original = cluster.flight(5, 2);
    for _ in 0..3 {
        cluster.apply(&format!("duplicate {}", original.id));
    }
    cluster.apply(&format!("duplicate {}", MessageId { copy: 3, ..original.id }));
    let mut copies = cluster.flights();
    copies.retain(|flight| flight.id.to == original.id.to && flight.id.copy > 0);
    let mut numbers: Vec<u8> = copies.iter().map(|flight| flight.id.copy).collect();
    numbers.sort_unstable();
    assert_eq!(numbers, [2, 3, 4, 5]);
    // The delay is half of the shortest latency. A copy of a copy has it twice.
    let delays: Vec<u64> = copies.iter().map(|flight| flight.arrives.since(original.arrives).0).collect();
    assert_eq!(delays, [5_000, 5_000, 5_000, 10_000]);
}

#[test]
fn a_message_that_the_network_would_lose_arrives_if_it_is_delayed_or_copied() {
    let mut cluster = TestCluster::at(255);
    cluster.apply("loss all 100%; timeout n5 heartbeat");
    let (to_2, to_3) = (cluster.flight(5, 2), cluster.flight(5, 3));
    assert!(to_2.lost.is_some() && to_3.lost.is_some());
    cluster.apply(&format!("delay {} 7ms; duplicate {}", to_2.id, to_3.id));
    let delayed = cluster.flight(5, 2);
    assert_eq!((delayed.lost, delayed.arrives), (None, to_2.arrives + Span::millis(7)));
    let copy = cluster.flights().into_iter().find(|flight| flight.id == MessageId { copy: 2, ..to_3.id });
    assert_eq!(copy.map(|flight| flight.lost), Some(None));
}

#[test]
fn copies_made_by_the_network_have_their_own_latency() {
    let mut cluster = TestCluster::at(255);
    cluster.apply("duplication all 100%; timeout n5 heartbeat");
    let flights = cluster.flights();
    assert_eq!(flights.len(), 8, "four heartbeats and their copies");
    let arrives = |to: u8, copy: u8| {
        let flight = flights.iter().find(|flight| flight.id.to == NodeId(to).into() && flight.id.copy == copy);
        flight.map(|flight| flight.arrives)
    };
    assert!((1..=4).any(|to| arrives(to, 0) != arrives(to, 2)));
}

#[test]
fn a_client_sends_its_next_request_after_the_answer_to_the_last_one() {
    let mut cluster = TestCluster::at(255);
    cluster.apply("put c1 a 1 to n5; put c1 b 2 to n5; get c1 a");
    let ids = cluster.flights().into_iter().map(|flight| flight.id);
    let requests: Vec<MessageId> = ids.filter(|id| matches!(id.from, Process::Client(_))).collect();
    assert_eq!(requests.len(), 1, "{requests:?}");
    cluster.run_until(Time(1_000_000));
    assert_eq!(cluster.0.clients()[0].answered, 3);
}

// ------------------------------------------------------------------------------------------------ order

#[test]
fn messages_that_arrive_at_the_same_time_are_in_the_order_of_their_ids() {
    let mut cluster = TestCluster::at(100);
    cluster.apply("latency all 10ms; timeout n5; timeout n4");
    let ids: Vec<String> = cluster.flights().iter().map(|flight| flight.id.to_string()).collect();
    let expected = ["n4->n1#1", "n4->n2#1", "n4->n3#1", "n4->n5#1", "n5->n1#1", "n5->n2#1", "n5->n3#1", "n5->n4#1"];
    assert_eq!(ids, expected);
}

/// Runs until a time, and returns the steps.
fn steps_until(cluster: &mut TestCluster, time: Time) -> Vec<String> {
    let mut steps = Vec::new();
    while let Some((_, step)) = schedule::next(&cluster.0).filter(|(due, _)| *due <= time) {
        steps.push(step.to_string());
        cluster.step();
    }
    steps
}

#[test]
fn messages_arrive_before_timers_fire_at_the_same_time() {
    let mut cluster = TestCluster::at(100);
    cluster.apply("align; latency all 10ms");
    let due = cluster.election_due(1).expect("the timer runs");
    cluster.run_until(Time(due.0 - 10_000));
    // The vote requests of n5 arrive when the other timers are due. Each node that votes restarts its timer.
    cluster.apply("timeout n5");
    let expected = ["deliver n5->n1#1", "deliver n5->n2#1", "deliver n5->n3#1", "deliver n5->n4#1"];
    assert_eq!(steps_until(&mut cluster, due), expected);
}

#[test]
fn disk_writes_finish_before_messages_arrive_at_the_same_time() {
    let mut cluster = TestCluster::at(100);
    // The vote request of n5 arrives when n1 has written its vote for itself.
    cluster.apply("latency all 10ms; disk n1 10ms; timeout n1; timeout n5");
    let steps = steps_until(&mut cluster, Time(110_000));
    assert_eq!(steps[..2], ["flush n1", "deliver n5->n1#1"], "{steps:?}");
}
