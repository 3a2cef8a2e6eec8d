// Uses functions and methods of many modules, and checks what they return.
use raft_playground::check::Auditor;
use raft_playground::check::linearizability::{History, Verdict, judge};
use raft_playground::hunt::bugs::hunt_for;
use raft_playground::hunt::{Case, Shrinker};
use raft_playground::playground::{open, properties, swarm, whims};
use raft_playground::quorum::{Standing, standing_by};
use raft_playground::scenario::{Run, Scenario};
use raft_playground::settings::{COUNTS, MULTI_PAXOS, RAFT, SINGLE_SERVER, Settings};
use raft_playground::sim::{Cluster, Refused, faults, schedule};
use raft_playground::spec_trace::SpecTrace;
use raft_playground::types::{NodeId, Span, Time};

fn main() -> Result<(), Refused> {
    // Time travel.
    let mut cluster = open(&Settings::default())?;
    cluster.record();
    cluster.reach((Time::START + Span::millis(500)).into())?;
    let put = cluster.read_step("put c1 a val_1")?;
    cluster.take(put)?;
    cluster.advance(Span::secs(1))?;
    assert_eq!(cluster.judge(1_000).keys[0].verdict, "linearizable");
    let (end, steps, hash) = (cluster.exact(), cluster.steps(), cluster.hash());
    assert!(cluster.back()? && cluster.steps() < steps);
    let mark = cluster.earlier_mark().expect("an election");
    cluster.seek(mark)?;
    assert!(cluster.is_mark() && !cluster.is_broken());
    cluster.seek(0)?;
    assert!(cluster.later_mark().is_some_and(|first| first <= mark));
    cluster.seek_exact(end)?;
    assert_eq!(cluster.hash(), hash);
    assert_eq!(cluster.known(cluster.branch())?.script.len(), 1);
    cluster.cue(0, steps);
    assert_eq!(cluster.cues().len(), 1);
    cluster.adopt(open(&Settings::default())?, "other", 0)?;
    assert!(cluster.branches().iter().any(|branch| branch.name == "other"));
    let (mut fresh, mut trace) = (open(&Settings::default())?, SpecTrace::default());
    fresh.record();
    fresh.specify(&mut trace)?;
    assert!(!trace.take_lines().is_empty());
    assert!(cluster.choices().iter().any(|choice| choice.name == "pre_vote"));

    // The simulation alone.
    let mut bare = Cluster::new(Settings::default().raft()?);
    let mut auditor = Auditor::default();
    while bare.now() < Time::START + Span::secs(1) && schedule::step(&mut bare)? {
        assert!(auditor.look(&bare).is_ok());
    }
    assert!(auditor.looks().iter().any(|looks| *looks > 0));
    assert_eq!(auditor.judged().map(|judged| judged.0), Some("linearizability"));
    auditor.leave_clients();
    assert!(auditor.judged().is_none());
    assert_eq!((bare.doors().len(), NodeId(3).slot()), (5, 2));
    assert_eq!(faults::mended(3).len(), 10);
    assert_eq!(standing_by(3, 5, 3, 0), Standing::Won);
    assert!(matches!(judge(&History { requests: Vec::new() }, 10), Verdict::Linearizable { .. }));

    // Tables.
    assert_eq!(COUNTS, ["num_nodes", "num_acceptors", "num_leaders", "num_replicas", "num_servers", "num_clients"]);
    assert_eq!((RAFT[0].value, MULTI_PAXOS[2].value, SINGLE_SERVER[1].name), (5, 2, "num_clients"));
    assert!(properties("raft")?.iter().any(|property| property.name == "election-safety"));
    assert!(!whims("raft")?.is_empty() && whims("nothing").is_err());
    assert_eq!(hunt_for("forget_vote")?.protocol, "raft");

    // Random faults, a scenario, and the shrinker.
    assert!(swarm(&Settings::default(), Span::secs(5))?.is_ok_and(|passed| passed.faults > 0));
    let script = "delete c1 a\ntimeout n1\nwake c1\nsettle\nexpect violation exactly-once";
    let text = format!("num_nodes = 1\nnum_clients = 1\nbug = \"no_sessions\"\nscript = '''\n{script}\n'''");
    let scenario = Scenario::parse(&text).expect("a scenario");
    let mut run = Run::new(&scenario)?;
    assert!(run.go(&mut |_| ()).is_ok() && run.cluster().is_broken());
    assert_eq!(Scenario::of(run.cluster()).hash, Some(run.cluster().hash()));
    let shrinker = Shrinker::new(Case::of(&scenario)?)?;
    assert_eq!((shrinker.property(), shrinker.case().settings.bug.as_deref()), ("exactly-once", Some("no_sessions")));
    Ok(())
}
