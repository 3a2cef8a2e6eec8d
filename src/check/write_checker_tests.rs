//! The count of acknowledged and lost writes, in runs whose outcome is known.

use crate::scenario::{Run, Scenario};

const ONE_WRITE: &str = "timeout n1\nsettle\nput c1 x 1 to n1\nsettle";
/// Only n1 and n2 get y=2, which is enough to acknowledge it.
const WRITE_WITHOUT_N3: &str = "put c2 y 2 to n1\ndeliver c2->n1 request\ndrop all n1->n3\nsettle";

/// How many writes are acknowledged and how many are lost at the end of a script.
fn count(settings: &str, lines: &[&str]) -> [u64; 2] {
    let script = lines.join("\n");
    let text = format!("num_nodes = 3\nnum_clients = 3\n{settings}\nscript = '''\n{script}\n'''");
    let mut run = Run::new(&Scenario::parse(&text).expect("a scenario")).expect("valid settings");
    run.play(&mut |_| ()).expect("the script holds");
    let count = run.cluster().count_writes();
    [count.acknowledged, count.lost]
}

#[test]
fn only_successful_puts_and_deletes_whose_answer_has_arrived_are_acknowledged() {
    assert_eq!(count("", &[ONE_WRITE]), [1, 0]);
    assert_eq!(count("", &[ONE_WRITE, "get c1 x\nsettle\nput c1 x 2\nsettle\ndelete c1 y\nsettle"]), [1, 0]);
    assert_eq!(count("", &[ONE_WRITE, "delete c1 x\nsettle"]), [2, 0]);
    assert_eq!(count("", &[ONE_WRITE, "put c2 y 2 to n1\ncut n1->c2\nsettle\nexpect kv n1 y = 2"]), [1, 0]);
}

#[test]
fn crashes_snapshots_and_discarded_entries_lose_no_acknowledged_write() {
    assert_eq!(count("", &[ONE_WRITE, "crash n1\ncrash n2\ncrash n3"]), [1, 0]);
    let compact = "timeout n1 heartbeat\nsettle\ntell n1 compact\ntell n2 compact\ntell n3 compact\nsettle";
    assert_eq!(count("", &[ONE_WRITE, compact]), [1, 0]);
    let discard = "isolate n1\nput c2 y 2 to n1\nsettle\ntimeout n2\nsettle\nheal\ntimeout n2 heartbeat\nsettle";
    assert_eq!(count("", &[ONE_WRITE, discard, "expect log n1 = 1 1 2"]), [1, 0]);
}

#[test]
fn a_write_is_lost_once_another_entry_is_committed_in_its_place() {
    let settings = "bug = \"skip_up_to_date\"\nnoop = false";
    let elect_n3 = "crash n1\ntimeout n3\nsettle\nexpect violation leader-completeness";
    assert_eq!(count(settings, &[ONE_WRITE, WRITE_WITHOUT_N3, elect_n3]), [2, 0], "it may still survive");
    assert_eq!(count(settings, &[ONE_WRITE, WRITE_WITHOUT_N3, elect_n3, "put c3 z 3 to n3\nsettle"]), [3, 1]);
}

#[test]
fn a_write_is_lost_once_no_disk_has_it() {
    let wipe = "crash n1\ncrash n2\nwipe n1\nwipe n2";
    assert_eq!(count("", &[ONE_WRITE, WRITE_WITHOUT_N3, wipe]), [2, 1]);
}
