//! The three calls that drive a cluster from a small front end: `step`, `tick` and `submit`.

use wasm_bindgen::JsValue;
use wasm_bindgen_test::wasm_bindgen_test;

use super::js::{call, eval, get_path, number, playground, seek, text, try_call, try_open_at_start, view};

fn step(cluster: &JsValue) -> bool {
    call(cluster, "step", &[]).as_bool().expect("a boolean")
}

fn tick(cluster: &JsValue, micros: f64) -> f64 {
    call(cluster, "tick", &[micros.into()]).as_f64().expect("a number")
}

fn now(cluster: &JsValue) -> f64 {
    number(&view(cluster), "now")
}

#[wasm_bindgen_test]
fn steps_and_ticks_of_any_length_give_the_same_run() {
    let [by_steps, by_frames, at_once] = [(); 3].map(|()| playground("{ seed: 3, traffic: true }"));
    let mut events = 0.0;
    while number(&view(&by_steps), "due") <= 1_000_000.0 {
        let due = number(&view(&by_steps), "due");
        assert!(step(&by_steps));
        assert_eq!(now(&by_steps), due);
        events += 1.0;
    }
    assert_eq!(tick(&at_once, 1_000_000.0), events);
    assert_eq!((0..100).map(|_| tick(&by_frames, 10_000.9)).sum::<f64>(), events);
    for cluster in [&by_frames, &at_once] {
        assert_eq!((now(cluster), text(&view(cluster), "hash")), (1_000_000.0, text(&view(&by_steps), "hash")));
    }
}

#[wasm_bindgen_test]
fn a_submitted_request_is_answered_after_some_steps() {
    let cluster = playground("{ protocol: 'single_server' }");
    assert!(!step(&cluster), "nothing will ever happen");
    for (arguments, answer) in [(&["c1", "put", "a", "1"][..], "OK"), (&["c1", "get", "a"], "\"1\"")] {
        let arguments: Vec<JsValue> = arguments.iter().map(|each| JsValue::from(*each)).collect();
        assert!(call(&cluster, "submit", &arguments).is_undefined());
        while step(&cluster) {}
        assert_eq!(text(&view(&cluster), "clients.0.last.answer"), answer);
    }
}

#[wasm_bindgen_test]
fn a_request_can_name_its_node_and_its_way_to_read() {
    let cluster = playground("{ seed: 1 }");
    call(&cluster, "submit", &["c2".into(), "get".into(), "a".into(), JsValue::UNDEFINED, "n4".into(), "local".into()]);
    assert_eq!(text(&view(&cluster), "clients.1.running.to"), "n4");
    tick(&cluster, 100_000.0);
    assert_eq!(text(&view(&cluster), "clients.1.last.answer"), "key not found: a", "without waiting for a leader");
}

#[wasm_bindgen_test]
fn tick_refuses_what_is_not_a_length_of_time_and_more_than_an_hour() {
    let cluster = playground("{ protocol: 'single_server' }");
    for (micros, shown) in [("-1", "-1"), ("undefined", "NaN"), ("Infinity", "Infinity"), ("1e300", "1e+300")] {
        let why = format!("`{shown}` is not a length of time: expected microseconds, 0 or more");
        assert_eq!(try_call(&cluster, "tick", &[eval(micros)]), Err(why));
    }
    let why = "3600.000001s at once would freeze the page: expected at most 3600s";
    assert_eq!(try_call(&cluster, "tick", &[3_600_000_001.0.into()]), Err(why.to_string()));
    assert_eq!((tick(&cluster, 0.0), now(&cluster)), (0.0, 0.0));
    assert_eq!((tick(&cluster, 3_600_000_000.0), now(&cluster)), (0.0, 3_600_000_000.0));
}

#[wasm_bindgen_test]
fn tick_stops_when_a_guarantee_breaks() {
    let cluster = playground("{ num_nodes: 4, bug: 'half_quorum' }");
    call(&cluster, "apply", &["partition n1 n2 | n3 n4".into()]);
    tick(&cluster, 1_000_000.0);
    assert_eq!(now(&cluster), number(&view(&cluster), "violation.at"));
}

#[wasm_bindgen_test]
fn tick_stops_before_a_line_that_waits_for_the_user_and_step_plays_it() {
    let cluster = try_open_at_start("[['script', 'at 50ms crash n1\\ncrash n2', true]]").expect("a scenario");
    let is_up = || get_path(&view(&cluster), "nodes.1.up").is_truthy();
    assert_eq!((tick(&cluster, 1_000_000.0), now(&cluster), is_up()), (1.0, 50_000.0, true));
    assert_eq!((step(&cluster), now(&cluster), is_up()), (true, 50_000.0, false));
}

#[wasm_bindgen_test]
fn a_scenario_goes_on_from_the_moment_at_which_it_opens_unless_a_seek_has_replaced_that() {
    let open = || try_open_at_start("[['opens_at', '2s', true]]").expect("a scenario");
    let (ticked, stepped, moved) = (open(), open(), open());
    seek(&moved, "time", 500.0);
    for (cluster, start) in [(&ticked, 2_000_000.0), (&moved, 500.0)] {
        tick(cluster, 1_000.0);
        tick(cluster, 1_000.0);
        assert_eq!(now(cluster), start + 2_000.0);
    }
    step(&stepped);
    assert!(now(&stepped) > 2_000_000.0);
}
