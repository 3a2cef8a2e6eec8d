//! Reads the values of claims.

use std::str::FromStr;

use raft_playground::playground::explain::Claim;

pub(super) trait ClaimValues {
    /// Empty if the claim has no such value.
    fn text_of(&self, name: &str) -> String;

    fn has(&self, name: &str) -> bool {
        !self.text_of(name).is_empty()
    }

    fn is_set(&self, name: &str) -> bool {
        self.text_of(name) == "true"
    }

    /// Panics if the claim has no such value.
    fn value<T: FromStr>(&self, name: &str) -> T;

    fn is_cause(&self) -> bool;

    /// All faults that it names, whether or not its own experiment undoes them.
    fn named_faults(&self) -> Vec<&Claim>;

    /// Whether its experiment changes the past. Any other runs on from the moment of the question.
    fn is_replay(&self) -> bool;

    /// The steps that it says its experiment has taken.
    fn described_steps(&self) -> Vec<String>;
}

impl ClaimValues for Claim {
    fn text_of(&self, name: &str) -> String {
        self.values.get(name).map(ToString::to_string).unwrap_or_default()
    }

    fn value<T: FromStr>(&self, name: &str) -> T {
        self.text_of(name).parse().unwrap_or_else(|_| panic!("`{name}` is missing or has another type in {self:?}"))
    }

    fn is_cause(&self) -> bool {
        self.kind.starts_with("cause-")
    }

    fn named_faults(&self) -> Vec<&Claim> {
        self.experiment.iter().flat_map(|experiment| experiment.faults.iter().chain(&experiment.other_faults)).collect()
    }

    fn is_replay(&self) -> bool {
        self.kind == "cause-replayed" || self.is_set("replayed")
    }

    fn described_steps(&self) -> Vec<String> {
        let command = |verb: &str| format!("tell {} {verb} {}", self.text_of("leader"), self.text_of("node"));
        match self.kind {
            "cause-undone" => self.text_of("steps").split(", ").map(String::from).collect(),
            "option-helps" => vec![format!("set {} {}", self.text_of("option"), self.text_of("value"))],
            "repair" => vec![command("remove"), command("add")],
            "add-helps" => vec![command("add")],
            _ => Vec::new(),
        }
    }
}
