//! Tests which status values count as established. `tests/addons/tester/dialects.rs` has the tests with real processes.

use super::statuses::compare;
use crate::addons::tester::checker::{Dialect, Flags, Kind};

/// The established values with their meanings, and the suggestion.
fn infer(groups: &[&[&str]], rejections: &[&str]) -> (Vec<String>, Option<String>) {
    let flags = |bodies: &[&str]| -> Vec<Flags> {
        bodies.iter().map(|body| Flags::of(&serde_json::from_str(body).unwrap(), &Dialect::default())).collect()
    };
    let groups: Vec<Vec<Flags>> = groups.iter().map(|group| flags(group)).collect();
    let found = compare(Kind::Vote, &groups, &flags(rejections));
    let established = found.established.iter().map(|status| format!("{status} {}", status.is_yes)).collect();
    (established, found.suggestion.map(|status| status.to_string()))
}

#[test]
fn a_value_is_established_if_every_yes_has_it_and_no_rejection() {
    let split_vote: &[&str] = &[r#"{"type":"r","Status":3}"#, r#"{"type":"r","Status":2}"#];
    let (established, _) = infer(&[split_vote, &[r#"{"type":"r","Status":2}"#]], &[r#"{"type":"r","Status":1}"#]);
    assert_eq!(established, ["Status=2 true", "Status=1 false"], "3 was not seen in a certain rejection");
}

#[test]
fn a_yes_may_be_an_omitted_field_or_a_type_of_its_own() {
    assert_eq!(infer(&[&["{}"]], &[r#"{"reject":true}"#]).0, ["reject=null true", "reject=true false"]);
    assert_eq!(infer(&[&[r#"{"type":"yea"}"#]], &[r#"{"type":"nay"}"#]).0, ["type=yea true", "type=nay false"]);
}

#[test]
fn a_yes_must_also_match_the_flags_that_may_mark_other_rejections() {
    let (established, _) = infer(&[&[r#"{"Behind":false,"Stale":false}"#]], &[r#"{"Behind":true,"Stale":false}"#]);
    assert_eq!(established, ["Behind=false true", "Stale=false true", "Behind=true false"]);
}

#[test]
fn a_field_beside_a_status_is_incidental() {
    let yes = r#"{"Status":"YEA","Role":"follower"}"#;
    let (established, _) = infer(&[&[yes]], &[r#"{"Status":"NAY","Role":"follower"}"#]);
    assert_eq!(established, ["Status=YEA true", "Status=NAY false"]);
}

#[test]
fn a_value_that_was_not_seen_to_differ_is_only_suggested() {
    let yes = r#"{"Status":2}"#;
    for rejections in [&[][..], &[yes], &[r#"{"Status":1}"#, yes]] {
        assert_eq!(infer(&[&[yes]], rejections), (Vec::new(), Some("Status=2".to_string())));
    }
}

#[test]
fn indexes_and_names_of_nodes_are_never_taken_for_a_status() {
    let yes = r#"{"XLen":0,"VotedFor":1,"by":"n2","ResultIndex":4}"#;
    let no = r#"{"XLen":3,"VotedFor":-1,"by":"n3","ResultIndex":0}"#;
    assert_eq!(infer(&[&[yes]], &[no]), (Vec::new(), None));
}
