//! Situations that random faults seldom bring about. The questions are asked at the end of each script.

/// Entry 2 is committed, and after a wipe another one is.
const REPLACED: &str = "timeout n1; at 300ms isolate n3; put c1 a 1 to n1; when answered c1 1 crash n1; crash n2; \
    wipe n2; restart n2; heal; at 2s expect violation leader-completeness";

/// Entry 1 of term 1 gets to a majority, and a leader with an entry of term 2 overwrites it all the same.
const FIGURE_8: &str = "timeout n1; at 100ms partition n1 n2 | n3 n4 n5; put c1 k v to n1; at 150ms crash n1; \
    cut c1--n2; cut c1--n3; cut c1--n4; cut c1--n5; timeout n5; when leader n5 isolate n5; put c2 j w to n5; \
    when last n5 = 1 crash n5; heal n2--n3; heal n2--n4; timeout n2; when leader n2 expect leader n2; \
    when last n3 = 1 crash n2; cut c2--n3; cut c2--n4; heal n5--n1; heal n5--n3; heal n5--n4; restart n5; at 3s";

/// n3 restarts, and needs a snapshot. This is a macro so that `concat!` can continue the script.
macro_rules! behind_snapshot {
    () => {
        "timeout n1; at 200ms crash n3; put c1 a 1 to n1; when answered c1 1 put c1 b 2 to n1; \
         when answered c1 2 tell n1 compact; at 500ms restart n3"
    };
}

/// The settings and the script. In a script, `;` separates the lines.
pub(super) const SITUATIONS: &[(&str, &str)] = &[
    // A voter withholds its vote after a restart, a follower was down for most of a term, and a wiped participant
    // applies a request in the wrong slot.
    (
        "num_nodes=3 reads=lease withhold_votes=true",
        "timeout n1; at 500ms crash n3; at 1s crash n1; at 2s restart n3; timeout n2; at 2.05s",
    ),
    ("num_nodes=3 pre_vote=true", "timeout n1; at 200ms crash n3; at 1.5s restart n3; at 2s"),
    (
        "protocol=two_phase_commit num_nodes=3",
        "put c1 a 1 to n1; at 200ms crash n3; wipe n3; restart n3; at 300ms put c2 b 2 to n1; \
         at 1s expect violation agreement",
    ),
    // A write and a follower read wait for a snapshot, and a read goes to a leader whose lease has expired.
    ("num_nodes=3 chunk=8", concat!(behind_snapshot!(), "; crash n2; put c2 c 3 to n1; at 750ms")),
    ("num_nodes=3 chunk=8", concat!(behind_snapshot!(), "; crash n2; put c2 c 3 to n1; at 1s")),
    ("num_nodes=3 chunk=8 reads=follower", concat!(behind_snapshot!(), "; at 560ms get c2 a to n3; at 700ms")),
    (
        "num_nodes=3 reads=lease withhold_votes=true",
        "timeout n1; at 400ms isolate n1; at 560ms get c2 a to n1; at 800ms get c1 a to n1; at 1s",
    ),
    // Only one link is lossy, and a replica lacks the writes of all keys.
    ("num_nodes=3", "timeout n1; at 100ms loss c1->n1 100%; put c1 k v to n1; at 200ms"),
    (
        "protocol=eventual num_nodes=3",
        "isolate n3; put c1 a 1 to n1; at 100ms put c1 b 2 to n1; at 200ms put c1 c 3 to n1; \
         at 300ms put c1 d 4 to n1; at 400ms get c2 a to n3; at 1s",
    ),
    // With half a quorum, an election needs no round trip.
    ("num_nodes=3 bug=half_quorum", "latency all 90ms; crash n2; at 2s expect violation committed-on-quorum"),
    ("num_nodes=3", "timeout n2; at 100ms cut n2->n1; cut n3->n1; at 2s"),
    ("num_nodes=3", "loss all 100%; put c1 k v; at 1s"),
    ("num_nodes=3", "timeout n2; at 100ms loss n1->n2 100%; loss n3--n2 30%; put c1 k v to n2; at 200ms"),
    ("num_nodes=3", "disk all 250ms; at 2s"),
    ("num_nodes=3 election=150ms", "at 1s"),
    ("num_nodes=6", "crash n5; crash n6; timeout n1; timeout n3"),
    ("num_nodes=3", "timeout n1; at 100ms disk n3 400ms; put c1 k v to n1; at 160ms"),
    ("num_nodes=3", "timeout n1; at 100ms disk n1 110ms; put c1 k v to n1; at 300ms"),
    ("num_nodes=3", "timeout n1; at 100ms crash n1; crash n2; at 800ms restart n2; at 1500ms"),
    ("num_nodes=4", "timeout n1; timeout n2; deliver n1->n3; deliver n3->n1"),
    ("num_nodes=3", "timeout n2; deliver n2->n1; deliver n2->n3; crash n3; restart n3; pause n3"),
    ("num_nodes=3", "timeout n2; at 100ms pause n2; at 500ms"),
    ("num_nodes=4", "timeout n1; at 100ms isolate n4; tell n1 remove n4; at 300ms crash n1"),
    ("num_nodes=3", "timeout n2; at 100ms isolate n2; tell n2 remove n1; crash n2"),
    ("num_nodes=3", "timeout n2; at 100ms start n4; start n5; isolate n2; tell n2 members n2 n4 n5; crash n2"),
    ("num_nodes=3", "timeout n2; at 100ms start n4; start n5; isolate n2; tell n2 members n2 n4 n5; at 150ms"),
    ("num_nodes=3", "start n4; crash n1; crash n2; crash n3"),
    (
        "num_nodes=4",
        "timeout n2; at 100ms cut n2->n1; put c1 k v to n2; when answered c1 1 cut n2--n3; cut n2--n4; cut n3--n4; \
         crash n2; heal n2->n1; restart n2",
    ),
    ("num_nodes=3", "timeout n2; at 100ms crash n1; tell n2 transfer n1; put c1 k v to n2; at 160ms"),
    ("num_nodes=3 reads=follower", "timeout n2; at 100ms cut n1->n2; get c1 k to n1; at 160ms"),
    (
        "num_nodes=3 reads=follower",
        "timeout n2; at 100ms cut n2->n1; put c2 k v to n2; at 200ms heal; get c1 k to n1; at 275ms",
    ),
    ("num_nodes=3 reads=index", "timeout n2; when leader n2 isolate n2; get c1 k to n2; at 150ms"),
    ("num_nodes=3 reads=index", "timeout n2; at 100ms isolate n2; get c1 k to n2; at 150ms"),
    (
        "num_nodes=3 forwarding=true uncommitted_bytes=1",
        "timeout n3; at 100ms cut n1--n3; disk n2 2s; put c1 k v to n3; at 130ms put c2 j w to n2; at 220ms",
    ),
    (
        "num_nodes=3 sessions=false",
        "timeout n2; at 100ms cut n2->c1; put c1 k v to n2; at 300ms heal; when answered c1 1 expect answered c1 1",
    ),
    (
        "num_nodes=3 reads=lease withhold_votes=true election=300ms..320ms",
        "latency all 2ms; drift n2 -50%; timeout n2; at 50ms put c1 k v to n2; at 300ms isolate n2; \
         when two leaders delete c1 k to leader; when answered c1 2 get c2 k to n2; when answered c2 1 expect violation fresh-reads",
    ),
    (
        "num_nodes=3",
        "timeout n2; at 100ms put c1 k v to n2; at 300ms crash n1; wipe n1; restart n1; at 400ms expect violation progress",
    ),
    ("num_nodes=3", "timeout n2; at 100ms crash n1; crash n2; crash n3; wipe n1; wipe n2; wipe n3"),
    ("num_nodes=3", "timeout n2; at 100ms tell n1 force-new-cluster"),
    ("num_nodes=3 session_timeout=100ms", "timeout n2; at 100ms cut n2->c1; put c1 k v to n2; at 300ms heal; at 1s"),
    (
        "num_nodes=3 snapshot_every=2 chunk=16 keep_needed_entries=false",
        "timeout n2; at 100ms crash n1; traffic on; at 1s restart n1; at 3s",
    ),
    ("num_nodes=3", "set own_term_only false"),
    (
        "num_nodes=3",
        "set bug commit_stops_at_old_term; timeout n1; at 100ms put c1 k v to n1; when last n2 = 2 crash n1; at 1s",
    ),
    (
        "num_nodes=3 uncommitted_bytes=1",
        "latency all 10ms; timeout n2; at 100ms isolate n2; put c1 k v to n2; at 120ms put c2 j w to n2; at 145ms",
    ),
    ("num_nodes=2", "timeout n2; at 100ms pause n1; put c1 k v to n1; at 450ms crash n2; resume n1; at 500ms"),
    ("num_nodes=3", "set heartbeat 400ms; at 1900ms"),
    ("num_nodes=3", "loss all 60%; at 4s"),
    ("num_nodes=3", "timeout n2; at 100ms disk n2 1s; put c1 k v to n2; at 130ms"),
    ("num_nodes=3", "timeout n2; at 100ms isolate n2; put c1 k v to n2; timeout n1; at 250ms"),
    ("num_nodes=3", "timeout n2; at 100ms isolate n2; put c1 k v to n2; timeout n1; when leader n1 isolate n1"),
    ("num_nodes=3 noop=false", "timeout n2; at 100ms isolate n2; put c1 k v to n2; timeout n1; at 200ms"),
    ("num_nodes=5", "timeout n1; at 200ms tell n1 members n1 n2 learners n3 n4 n5; at 600ms crash n2; crash n1; at 1s"),
    ("num_nodes=3 reads=lease", "timeout n1; at 300ms get c1 a to n1; at 600ms"),
    ("num_nodes=3 withhold_votes=true", "timeout n1; at 200ms isolate n3; at 600ms heal n1->n3; at 2s"),
    ("num_nodes=3 preset=practice", "timeout n1; at 300ms disk n3 1s; tell n1 transfer n3; at 2s"),
    ("num_nodes=3 preset=practice", "timeout n1; at 300ms disk all 20s; put c1 k v to n1; at 1s"),
    (
        "num_nodes=3 reads=follower",
        "timeout n1; at 200ms get c1 k to n3; deliver c1->n3; drop n3->n1 ReadIndex; at 220ms",
    ),
    (
        "num_nodes=3 reads=local",
        "timeout n1; at 100ms isolate n3; put c1 k v to n1; at 220ms get c2 k to n3; at 270ms expect violation fresh-reads",
    ),
    ("num_nodes=3", "timeout n1; at 200ms crash n2; crash n3; put c1 k v to n1; at 1s restart n2; at 1500ms"),
    ("num_nodes=3", "timeout n2; at 100ms isolate n2; put c1 k v to n2; timeout n1; at 250ms crash n2"),
    (
        "num_nodes=3",
        "timeout n2; at 100ms isolate n2; put c1 k v to n2; at 130ms crash n2; restart n2; timeout n1; \
         when leader n1 isolate n1",
    ),
    ("num_nodes=3", "timeout n1; at 200ms crash n1; put c1 k v to n2; at 1500ms"),
    ("num_nodes=5", "timeout n1; at 1s partition n1 n2 | n3 n4 n5; put c1 k v to n1; at 3s"),
    ("num_nodes=3", "timeout n1; at 500ms isolate n3; at 1s tell n3 force-new-cluster"),
    ("num_nodes=3", "timeout n1; at 300ms crash n1; tell n2 campaign; at 600ms"),
    ("num_nodes=4", "timeout n1; timeout n2; deliver n1->n3; deliver n2->n4; settle"),
    ("num_nodes=3 election=1s..2s", "timeout n1; at 1s crash n3; tell n1 transfer n3; put c1 k v to n1; at 4s"),
    ("num_nodes=3", REPLACED),
    ("num_nodes=5", "timeout n1; at 200ms crash n1; timeout n2; timeout n3; deliver n2->n4; deliver n3->n5; at 1s"),
    ("num_nodes=3", "timeout n1; at 200ms crash n1; crash n2; crash n3; resume; at 1s"),
    (
        "num_nodes=3 noop=false",
        "timeout n1; at 100ms put c1 k v to n1; at 200ms crash n1; crash n2; crash n3; resume; at 1s",
    ),
    (
        "num_nodes=5",
        "timeout n1; at 200ms put c1 k v to n1; when last n1 = 2 drop n1->n2; drop n1->n3; drop n1->n4; crash n1; at 230ms",
    ),
    ("num_nodes=3 noop=false", "timeout n1; at 200ms isolate n1; put c1 k v to n1; timeout n2; at 1s heal; at 1200ms"),
    (
        "num_nodes=5 noop=false",
        "timeout n1; at 200ms put c1 k v to n1; when last n1 = 1 drop n1->n2; drop n1->n3; drop n1->n4; \
         crash n1; at 250ms timeout n5; at 2s",
    ),
    ("num_nodes=3", "timeout n1; at 200ms put c1 k v to n1; when committed 2 drop n1->c1; at 1s"),
    (
        "num_nodes=3",
        "timeout n1; at 200ms put c1 k v to n1; when last n1 = 2 duplicate n1->n2; delay n1->n2 200ms; \
         put c2 j w to n1; at 500ms",
    ),
    ("num_nodes=3", "timeout n1; at 200ms crash n3; put c1 k v to n1; at 500ms restart n3; at 800ms"),
    ("num_nodes=3 pre_vote=true", "timeout n1; at 200ms isolate n3; at 800ms heal; at 1s"),
    (
        "num_nodes=3 reads=local",
        "timeout n1; at 200ms isolate n1; timeout n2; at 300ms put c1 k v to n2; at 400ms get c2 k to n1; \
         at 450ms expect violation fresh-reads",
    ),
    ("num_nodes=5", "timeout n1; at 200ms tell n1 remove n1; at 600ms"),
    ("num_nodes=3", "timeout n1; at 200ms put c1 k v to n1; duplicate c1->n1; at 300ms"),
    ("num_nodes=5", "timeout n2; at 400ms latency n2->n5 130ms..140ms; at 700ms put c1 k v to n2; at 800ms"),
    ("num_nodes=5 noop=false", FIGURE_8),
    // More steps than an answer examines.
    ("num_nodes=3 heartbeat=1ms", "timeout n2; at 100ms put c1 k v to n2; at 5s"),
    ("protocol=multi_paxos", "at 800ms cut n2->n4; cut n3->n4; cut n4->n1; put c1 k v to n4; at 900ms"),
    ("protocol=multi_paxos", "at 800ms crash n1; crash n2; put c1 k v to n4; when answered c1 1 crash n4"),
    (
        "protocol=multi_paxos",
        "latency all 5ms; at 800ms isolate n4; put c1 k v to n4; at 815ms heal; put c2 j w to n4; at 835ms",
    ),
    (
        "protocol=multi_paxos num_leaders=2",
        "latency all 5ms; at 800ms isolate n4; put c1 k v to n4; timeout n5; at 820ms put c2 j w to n5; \
         when committed 1 heal n5->n4; deliver n5->n4 Commit",
    ),
    ("protocol=multi_paxos num_leaders=2", "at 800ms crash n4"),
    ("protocol=multi_paxos", "isolate n4; at 1s"),
    ("protocol=multi_paxos num_leaders=2", "at 500ms cut n4--n5; at 5s"),
    (
        "protocol=multi_paxos num_leaders=2 seed=43",
        "at 1s cut n4->n2; cut n4->n3; put c1 x 1 to n4; at 1100ms crash n4; at 3s",
    ),
    (
        "protocol=multi_paxos num_leaders=2 num_replicas=1",
        "at 500ms cut n4->n2; cut n4->n3; put c1 x 1 to n4; at 550ms crash n4; crash n1; at 1080ms put c2 z 3 to n5; \
         at 2s",
    ),
    (
        "protocol=two_phase_commit num_nodes=3",
        "put c1 k v to n1; when last n2 = 1 crash n1; at 300ms restart n1; at 3s",
    ),
    ("protocol=viewstamped", "at 500ms crash n2; at 1s crash n1; at 3s"),
    (
        "protocol=eventual num_nodes=3",
        "partition n1 | n2 n3; put c2 x b to n3; at 300ms put c1 x a to n1; at 600ms heal; at 1s get c1 x to n1; at 2s",
    ),
    ("protocol=two_phase_commit num_nodes=3", "put c1 k v to n1; when last n2 = 1 crash n1; at 1s"),
    ("protocol=two_phase_commit num_nodes=3", "cut n3->n1; put c1 k v to n1; at 50ms put c2 j w to n1; at 150ms"),
    ("num_nodes=3", "timeout n1; at 300ms tell n1 transfer n3; drop n1->n3 TimeoutNow; at 1s"),
    ("num_nodes=3", "timeout n1; at 300ms pause n3; tell n1 transfer n3; put c1 k v to n1; at 1s"),
    ("num_nodes=3", "timeout n1; at 300ms crash n2; start n4; crash n4; tell n1 add n4; at 1s"),
    (
        "num_nodes=3",
        "timeout n1; at 300ms crash n2; put c1 k v to n1; set election 3s..4s n3; at 500ms crash n1; restart n2; at 2s",
    ),
    (
        "num_nodes=3 keep_vote=false",
        "timeout n2; timeout n3; deliver n2->n1; crash n1; restart n1; deliver n3->n1; expect violation vote-once",
    ),
    ("protocol=single_server", "crash n1; put c1 k v to n1; at 1s restart n1; at 2s"),
    ("protocol=two_phase_commit num_nodes=3", "crash n3; put c1 k v to n1; at 280ms"),
    (
        "protocol=viewstamped num_nodes=3",
        "at 100ms isolate n1; cut c1--n2; cut c1--n3; put c1 k old to n1; when leader n2 put c2 j new to n2; at 3s",
    ),
];

/// Two logs with different entries of the same term.
pub(super) const IMPOSSIBLE_START: &str = "num_nodes = 3\nscript = 'expect violation log-matching'\n\
    [given.n1]\nterm = 1\nlog = '1 put k v'\n[given.n2]\nterm = 1\nlog = '1 put k w'\n";

/// n2 and n3 have elected the leader of term 8, but start without their votes. A bug can make them accept n1's log.
pub(super) const VOTES_NOT_GIVEN: &str = "num_nodes = 3\n[given]\nn1.log = '5 6 7'\nn2.log = '5 8'\nn3.log = '5 8 8'\n";
