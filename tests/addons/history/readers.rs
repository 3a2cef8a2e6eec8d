//! What must hold for any text that `check` reads. `fuzz/parsers.rs` has a target for each reader with these seeds.

use raft_playground::check::linearizability::Judgement;
use raft_playground::internals::history::HistoryFile;

/// The first inputs of a fuzz target; none if it is not the target of a reader of histories.
pub(crate) fn seeds(target: &str) -> Option<Vec<String>> {
    let pattern = match target {
        "requests" => return Some(REQUESTS.map(String::from).into()),
        "edn" => "{:index 1, :time 2, :process P, :type :T, :f :F, :value V, :error #e {:a \"b\"}}\n",
        "json" => "{\"index\":1,\"time\":2,\"process\":P,\"type\":\"T\",\"f\":\"F\",\"value\":V}\n",
        "jepsenlog" => "a jepsen.util - P\t:T\t:F\tV\na jepsen.util - :nemesis\t:info\t:start\tnil\n",
        _ => return None,
    };
    let seed = |requests: &[[&str; 3]]| -> String {
        let event = |kind: &str, (process, [f, value, _]): (usize, &[&str; 3])| {
            pattern.replace('P', &process.to_string()).replace('T', kind).replace('F', f).replace('V', value)
        };
        let invocations = requests.iter().enumerate().map(|request| event("invoke", request));
        invocations.chain(requests.iter().enumerate().map(|request| event(request.1[2], request))).collect()
    };
    Some(vec![
        seed(&[["write", "1", "ok"], ["cas", "[1,2]", "fail"], ["read", "\"1\"", "ok"], ["write", "3", "info"]]),
        seed(&[["put", "[7,\"a\"]", "ok"], ["append", "[7,\"b\"]", "ok"], ["get", "[7,\"ab\"]", "ok"]]),
    ])
}

const REQUESTS: [&str; 2] = [
    r#"{"client":1,"op":"put","key":"x","value":"1","call":1,"return":2,"result":{"ok":true},"format":2,"overwrite":true}
{"client":1,"op":"get","key":"x","call":2,"return":2.5,"result":{"ok":true,"value":1},"format":2,"overwrite":true}"#,
    r#"[{"client":"a","op":"cas","from":null,"value":1,"call":"2026-01-31T10:00:00Z"}, // no answer
{"client":2,"op":"read","call":"2026-01-31T10:00:01Z","return":"2026-01-31T10:00:02Z","result":{"error":"timeout"}}]"#,
];

/// The reader does not panic, no request returns before its call, and an order has every answered request once. Returns
/// whether the text is a history.
pub(crate) fn check(text: &str) -> bool {
    let Ok(file) = HistoryFile::parse("h", text, None) else { return false };
    let answered =
        || file.operations.iter().enumerate().filter_map(|(place, it)| Some((place, it.call, it.returned.as_ref()?.0)));
    assert!(answered().all(|(_, call, end)| call <= end), "{text:?} has a request that returns before its call");
    if let Judgement::Linearizable { orders } = file.judge(10_000) {
        let count = |place: usize| orders.iter().flat_map(|(_, order)| order).filter(|it| **it == place).count();
        assert!(answered().all(|(place, ..)| count(place) == 1), "the orders of {text:?} lack a request");
    }
    true
}
