//! For each kind of fault that `docs/why/method.md` lists, the ways in which it does harm.
//!
//! `patterns.rs` explains the notation.

use super::symptoms::Symptom::{self, Lag, Leadership, LostWrite, Request, Unserved, Violation};

/// One way in which a healthy run goes wrong. All texts are patterns.
pub(super) struct Plot {
    pub(super) symptom: Symptom,
    /// One or two faults, each with its repair if it has one. The first is of the kind that is tested.
    pub(super) planted: &'static [&'static str],
    /// The time of the question.
    pub(super) asked: &'static str,
    pub(super) protocol: &'static str,
    /// Settings of the healthy run. An answer may name them, but that does not count as finding the cause.
    pub(super) settings: &'static str,
    /// Steps of the healthy run, for which the same holds.
    pub(super) steps: &'static str,
}

const fn plot(symptom: Symptom, planted: &'static [&'static str]) -> Plot {
    Plot { symptom, planted, asked: "{700..1600}", protocol: "raft", settings: "", steps: "" }
}

impl Plot {
    const fn asked(self, asked: &'static str) -> Plot {
        Plot { asked, ..self }
    }

    const fn protocol(self, protocol: &'static str) -> Plot {
        Plot { protocol, ..self }
    }

    const fn settings(self, settings: &'static str) -> Plot {
        Plot { settings, ..self }
    }

    const fn steps(self, steps: &'static str) -> Plot {
        Plot { steps, ..self }
    }
}

pub(super) struct FaultKind {
    pub(super) name: &'static str,
    pub(super) plots: &'static [Plot],
}

impl FaultKind {
    pub(super) fn named(name: &str) -> &'static FaultKind {
        let names: Vec<&str> = KINDS.iter().map(|kind| kind.name).collect();
        KINDS.iter().find(|kind| kind.name == name).unwrap_or_else(|| panic!("`{name}` is none of {names:?}"))
    }
}

pub(super) const KINDS: &[FaultKind] = &[
    FaultKind { name: "cut", plots: CUT_LINKS },
    FaultKind { name: "crash", plots: CRASHES },
    FaultKind { name: "pause", plots: PAUSES },
    FaultKind { name: "loss", plots: LOSS },
    FaultKind { name: "duplication", plots: DUPLICATION },
    FaultKind { name: "reordering", plots: REORDERING },
    FaultKind { name: "latency", plots: SLOW_LINKS },
    FaultKind { name: "disk", plots: SLOW_DISKS },
    FaultKind { name: "drift", plots: DRIFT },
    FaultKind { name: "option", plots: OPTIONS },
    FaultKind { name: "bug", plots: BUGS },
    FaultKind { name: "wipe", plots: WIPED_DISKS },
    FaultKind { name: "drop", plots: DROPPED_MESSAGES },
    FaultKind { name: "read", plots: CHOSEN_READS },
    FaultKind { name: "timeout", plots: FORCED_TIMEOUTS },
    FaultKind { name: "command", plots: COMMANDS },
];

const ANY: &str = "{raft|raft|raft|viewstamped|multi_paxos|two_phase_commit|single_server|eventual}";
const WITH_ELECTIONS: &str = "{raft|raft|raft|viewstamped|multi_paxos}";
const WITH_MAJORITY: &str = "{raft|raft|viewstamped}";

/// Heartbeats are frequent, so the lease of a leader is fresh when it is isolated.
const LEASES: &str = "num_nodes=3 traffic=false preset=paper reads=lease withhold_votes=true overwrite=true \
                      network.latency=1ms..3ms election=150ms..200ms heartbeat=20ms";
/// For a leader that is isolated at 300 ms: the others overwrite a value, and then it is asked for that value.
const READ_AT_OLD_LEADER: &str = "0 put c2 x old to $L; {520..560} put c2 x new to $F; {590..660} get c1 x to $L";

const CUT_LINKS: &[Plot] = &[
    plot(Leadership, &["0 isolate @L"]).protocol(WITH_ELECTIONS).asked("{400..1500}"),
    plot(Request, &["0 cut {c1->$L|$L->c1|c1--$L}; {400..2500} heal"]).protocol(ANY),
    plot(Lag, &["0 {isolate @F|cut $L->$F}"]).settings("pre_vote=true"),
    plot(Request, &["0 isolate $F"]).protocol("eventual").steps("50 put c2 x 1 to $L; {300..600} get c1 x to $F"),
    plot(Leadership, &["0 isolate @F; {350..650} heal"]).settings("preset=paper"),
    plot(Request, &["0 partition $F $G | $REST; {500..2500} heal"]).protocol(WITH_MAJORITY).settings("num_nodes={3|4}"),
    plot(Unserved, &["0 cut $F->$L", "{0..200} cut $G->$L"]).settings("num_nodes=3 preset=paper"),
    plot(Lag, &["0 partition $F $G | $REST"]).protocol(WITH_MAJORITY).settings("num_nodes=5"),
];

const CRASHES: &[Plot] = &[
    plot(Leadership, &["0 crash @L"]).protocol(WITH_ELECTIONS).asked("{{20..140}|{20..1200}}"),
    plot(Request, &["0 crash $L; {400..2500} restart $L"]).protocol(ANY),
    plot(Lag, &["0 crash @F"]).protocol(WITH_MAJORITY),
    plot(Leadership, &["0 crash @F", "{0..400} crash @L"]).protocol(WITH_MAJORITY).settings("num_nodes={3|4}"),
    plot(Request, &["0 crash $F; {500..2500} restart $F", "0 crash $G"]).settings("num_nodes={3|4}"),
    plot(Unserved, &["0 crash @F", "{0..300} crash $G"]).settings("num_nodes={3|4} preset=paper"),
];

const PAUSES: &[Plot] = &[
    plot(Leadership, &["0 pause @L; {400..2500} resume $L"]).protocol(WITH_ELECTIONS).asked("{50..1400}"),
    plot(Request, &["0 pause {$L|$L|$F}; {400..2500} resume"]).protocol(ANY),
    plot(Lag, &["0 pause @F"]).protocol(WITH_MAJORITY),
    plot(Request, &["0 pause $F; {500..2500} resume $F", "0 {pause|crash} $G"]).settings("num_nodes={3|4}"),
    plot(Leadership, &["0 pause @F", "{0..300} pause $G"]).settings("num_nodes={3|4} preset=practice"),
];

const LOSS: &[Plot] = &[
    plot(Leadership, &["{0|0|start} loss all {60..100}%"]).protocol(WITH_ELECTIONS),
    plot(Request, &["0 loss {c1--$L|c1->$L|$L->c1} {60..100}%"]).protocol(ANY),
    plot(Lag, &["0 loss @L->$F {95..100}%"]).settings("pre_vote=true"),
    plot(Request, &["0 loss all {30..80}%; {300..2500} loss all 0%"]).protocol(ANY),
    plot(Leadership, &["0 loss $L->@F {80..100}%"]).settings("preset=paper"),
];

const DUPLICATION: &[Plot] = &[
    plot(Violation, &["{0|start} duplication all {30..100}%"]).settings("bug=no_sessions traffic=true"),
    // The error of the second run can overtake the answer of the first.
    plot(Request, &["0 duplication {all|c1->$L} {70..100}%"])
        .settings("sessions=false network.reordering=80%")
        .steps("{20..200} put c1 x 1 to $L"),
    plot(Violation, &["0 duplication {all|$G->$F} {70..100}%", "0 partition $F $G | $REST"])
        .settings("num_nodes=5 preset=paper bug=count_duplicate_votes")
        .steps("10 put c1 x 1 to $L"),
    plot(Request, &["0 duplication all {70..100}%", "0 reordering all {50..100}%"])
        .protocol("single_server")
        .steps("{20..200} put c1 x 1"),
];

const REORDERING: &[Plot] = &[
    plot(Violation, &["{0|start} reordering all {30..100}%"]).settings("bug=commit_falls traffic=true"),
    plot(Request, &["0 reordering {all|$L->c1} {70..100}%", "0 duplication all 100%"])
        .settings("sessions=false")
        .steps("{20..200} put c1 x 1 to $L"),
    plot(Violation, &["0 reordering {all|$L->$F} {50..100}%"])
        .settings("bug=always_truncate traffic=true num_clients=3 network.latency=2ms..40ms"),
    plot(Request, &["0 reordering all {70..100}%"])
        .protocol("single_server")
        .settings("network.duplication=100%")
        .steps("{20..200} put c1 x 1"),
];

const SLOW_LINKS: &[Plot] = &[
    plot(Leadership, &["{0|0|start} latency all {200..500}ms"]).protocol(WITH_ELECTIONS),
    plot(Request, &["0 latency c1--$L {160..600}ms"]).protocol(ANY),
    plot(Lag, &["0 latency @L--$F {600..900}ms"]).settings("pre_vote=true traffic=true"),
    plot(Request, &["0 latency all {80..140}ms; {400..2500} latency all 10ms..20ms"]).protocol(ANY),
    plot(Lag, &["0 latency $L--$F {60..110}ms"])
        .settings("pre_vote=true traffic=true window=1 batch=1")
        .asked("{1200..2500}"),
    plot(Leadership, &["0 latency $L->@F {300..900}ms"]).settings("preset=paper"),
];

const SLOW_DISKS: &[Plot] = &[
    plot(Request, &["0 disk all {{350..900}ms|{2..20}s}"]).protocol(ANY),
    plot(Leadership, &["{0|start} disk all {{400..900}ms|{2..20}s}"]).settings("traffic=true"),
    plot(Lag, &["0 disk @F {2..20}s"]).settings("traffic=true pre_vote=true"),
    plot(Request, &["0 disk $L {350..900}ms; {100..2000} disk $L 0ms"]).protocol(ANY),
    plot(Leadership, &["0 disk $F {500..900}ms", "10 tell @L transfer $F"]).settings("preset=practice"),
    plot(Request, &["0 disk $F {400..900}ms", "0 crash $G"]).settings("num_nodes=3"),
];

/// A clock is off by at most 50%, so the lease of the old leader ends only a little after the new write.
const READ_BY_SLOW_LEASE: &str = "0 put c2 x old to $L; {480..510} put c2 x new to $F; {525..560} get c1 x to $L";

const DRIFT: &[Plot] = &[
    plot(Violation, &["100 drift @L -{45..50}%", "300 isolate $L"]).settings(LEASES).steps(READ_BY_SLOW_LEASE),
    plot(Leadership, &["0 drift @L -{35..50}%"]).settings("preset=paper traffic=false heartbeat={100..130}ms"),
    plot(Request, &["100 drift @L -{45..50}%", "300 isolate $L"]).settings(LEASES).steps(READ_BY_SLOW_LEASE),
    plot(Leadership, &["0 drift @F +{30..50}%"]).settings("preset=paper traffic=false heartbeat={120..135}ms"),
];

const OPTIONS: &[Plot] = &[
    plot(Leadership, &["{0|start} set heartbeat {350..900}ms"]).settings("traffic=false"),
    plot(Request, &["{0|start} set sessions false", "21 drop $L->c1"]).steps("20 put c1 x 1 to $L"),
    plot(Violation, &["100 set election 2s..3s $L", "300 isolate $L"]).settings(LEASES).steps(READ_AT_OLD_LEADER),
    plot(Request, &["{0|start} set reads local"])
        .settings("traffic=false")
        .steps("0 latency $L->$F 100ms; 10 put c2 x 1 to $L; {90..130} get c1 x to $F"),
    plot(Leadership, &["0 set election {15..25}ms..{30..45}ms{| $F}"]).settings("preset=paper"),
    plot(Lag, &["0 set window 1", "0 set batch 1"])
        .settings("pre_vote=true traffic=true")
        .steps("0 latency $L--$F {60..100}ms")
        .asked("{1200..2500}"),
    plot(Request, &["0 set uncommitted_bytes {1..20}"]).settings("traffic=true num_clients=5"),
];

const BUGS: &[Plot] = &[
    plot(Violation, &["{0|start} set bug half_quorum"])
        .settings("num_nodes=4 traffic=true")
        .steps("10 partition $F $G | $REST"),
    plot(Violation, &["{0|start} set bug skip_up_to_date"])
        .settings("preset=paper")
        .steps("10 isolate $F; 20 put c1 x 1 to $L; {130..400} heal; 401 timeout $F"),
    plot(Request, &["{0|start} set bug no_sessions", "21 drop $L->c1"]).steps("20 put c1 x 1 to $L"),
    plot(Violation, &["{0|start} set bug local_read", "100 isolate $L"])
        .settings("preset=paper reads=index overwrite=true traffic=false")
        .steps(READ_AT_OLD_LEADER),
    plot(Violation, &["{0|start} set bug ignore_voted_for"])
        .settings("preset=paper")
        .steps("10 timeout $F; 10 timeout $G"),
    plot(Violation, &["{0|start} set bug match_is_leader_last"]).settings("traffic=true"),
];

const WIPED_DISKS: &[Plot] = &[
    plot(Violation, &["210 wipe $F"]).steps("0 put c2 z 1; 200 crash $F; {220..300} restart $F"),
    plot(Violation, &["210 wipe $F"])
        .settings("num_nodes=3")
        .steps("0 isolate $G; 10 put c1 x 1 to $L; 200 crash $F; 220 crash $L; 230 restart $F; 240 heal"),
    plot(LostWrite, &["210 wipe $L"])
        .protocol("single_server")
        .steps("0 put c1 x 1; 200 crash $L; {220..400} restart $L"),
    plot(LostWrite, &["210 wipe $F"])
        .protocol("eventual")
        .steps("0 isolate $F; 10 put c1 x 1 to $F; 200 crash $F; 220 restart $F; {230..400} heal"),
    plot(Request, &["210 wipe $L"])
        .protocol("single_server")
        .steps("0 put c2 x 1; 200 crash $L; 220 restart $L; {300..600} get c1 x"),
];

const DROPPED_MESSAGES: &[Plot] = &[
    plot(Request, &["1 drop {c1->$L|$L->c1}"]).protocol(ANY).steps("0 put c1 x 1 to $L"),
    plot(Request, &["1 drop $F->$L ReadIndex"]).settings("reads=follower").steps("0 get c1 x to $F"),
    plot(Leadership, &["0 drop $L->$F"]).settings("preset=paper traffic=false heartbeat=120ms"),
    plot(Request, &["1 drop $L->c1"]).settings("sessions=false").steps("0 put c1 x 1 to $L"),
    plot(Request, &["0 drop {c1->$L|$L->c1}"]).protocol(WITH_MAJORITY).settings("traffic=true"),
];

const CHOSEN_READS: &[Plot] = &[
    plot(Violation, &["{150..500} get c1 x to $F by local"]).steps("0 isolate $F; 10 put c2 x 1 to $L"),
    plot(Request, &["{90..130} get c1 x to $F by local"])
        .settings("traffic=false")
        .steps("0 latency $L->$F 100ms; 10 put c2 x 1 to $L"),
    plot(Request, &["{20..200} get c1 x to $L by log"])
        .settings("preset=practice traffic=false")
        .steps("0 disk all {350..600}ms"),
    plot(Violation, &["{600..700} get c1 x to $L by local"])
        .settings("preset=paper")
        .steps("0 isolate $L; {400..450} put c2 x 1 to $F"),
    plot(Request, &["{20..100} get c1 x to $F by follower"]).settings("preset=paper").steps("0 cut $F->$L"),
];

const FORCED_TIMEOUTS: &[Plot] = &[
    plot(Leadership, &["0 timeout @F"]).settings("preset=paper").asked("{20..1400}"),
    plot(Request, &["{10..40} timeout @F"]).settings("preset=paper"),
    plot(Leadership, &["0 timeout $F", "{0..10} timeout $G"]).protocol(WITH_MAJORITY).asked("{20..1400}"),
    plot(Leadership, &["0 timeout $L quorum; 1 timeout $L quorum"]).settings("preset=practice").asked("{20..1400}"),
];

const COMMANDS: &[Plot] = &[
    plot(Leadership, &["0 tell {@L transfer $F|@F campaign|@L remove $L}"]).asked("{100..1400}"),
    plot(Lag, &["0 tell @L remove $F"]).settings("traffic=true").asked("{900..1800}"),
    // The new member is down, so the larger cluster has no majority.
    plot(Request, &["100 tell @L add $N"])
        .settings("num_nodes=3")
        .steps("0 start $N; 0 crash $N; 0 crash $F; {200..300} put c1 x 1 to $L"),
    plot(Violation, &["{200..400} tell $F force-new-cluster"]).steps("0 isolate $F; 10 put c1 x 1 to $L"),
    plot(Request, &["0 tell @L {transfer $F|remove $L}"]),
];
