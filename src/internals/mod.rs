//! What this crate's own tests, benchmarks and fuzzer need beyond the library. It is no part of the library, and any
//! release can change it.
//!
//! The modules here mirror those of the crate. To add an item, make it `pub` and re-export it from the private module
//! that defines it. In a public module that would publish it, so a function or a constant there gets a wrapper here,
//! and a private method of a public type gets a line in `methods.rs`.

#![allow(missing_docs)]

pub mod methods;

pub mod bench {
    pub use crate::bench::{
        open_and_run, plain_bounds, random_position, run_checked_events, run_events, run_exploration, run_idle_events,
        run_metered_events, run_paxos_events, small_cluster,
    };
}

pub mod check {
    pub use crate::check::invariants::{InvariantChecker, NO_PANIC};
    pub use crate::check::requests::RequestRow;
}

pub mod drive {
    pub mod explore {
        pub use crate::drive::explore::{Bounds, Search, Status};
    }

    pub mod fault_run {
        pub use crate::drive::fault_run::{Failed, Passed, run};
    }
}

#[cfg(feature = "all-protocols")]
pub mod exercise {
    pub use crate::exercise::{
        AnswerForm, AnyKind, AnyQuestion, Exercise, ExerciseKind, ExerciseNode, ExerciseQuestion, MAX_LEVEL, coexist,
        commit_index, legal_log, safe_to_apply, who_can_win,
    };

    #[cfg(not(target_arch = "wasm32"))]
    pub mod solver {
        pub use crate::exercise::solver::{check, check_any_kind, check_kind, check_later};
    }
}

#[cfg(all(fuzzing, feature = "cluster"))]
pub mod fuzz_node {
    pub fn check(target: &str, input: &[u8]) {
        crate::addons::server::tests::fuzz::check(target, input);
    }

    pub fn seeds(target: &str) -> Vec<Vec<u8>> {
        crate::addons::server::tests::fuzz::seeds(target)
    }
}

#[cfg(feature = "histories")]
pub mod history {
    pub use crate::addons::history::{HistoryFile, STEPS};
}

pub mod kv {
    use crate::kv::{Outcome, Read};

    pub const READS: [(&str, Read); 5] = Read::ALL;

    pub fn outcome_text(outcome: &Outcome) -> String {
        crate::kv::outcome_text(outcome)
    }
}

pub mod metrics {
    pub use crate::metrics::{Bucket, Metrics, Totals};
}

pub mod playground {
    pub use crate::playground::explore::AnyExplorer;
    pub use crate::playground::registry::{ProtocolCard, bugs, card, invariants, protocols};
    pub use crate::playground::submission::Submission;

    use crate::playground::settings::{Settings, SettingsError};

    pub fn validate(settings: &Settings) -> Result<(), SettingsError> {
        crate::playground::validate(settings)
    }

    pub mod explain {
        pub use crate::playground::explain::causal_past::LINKS;
    }

    pub mod timeline {
        pub use crate::playground::timeline::observed_run::ObservedRun;
        pub use crate::playground::timeline::present::Timeline;
        pub use crate::playground::timeline::strip::Strip;
    }

    #[cfg(not(target_arch = "wasm32"))]
    pub mod tla_trace {
        pub use crate::playground::tla_trace::TlaTrace;
    }

    pub mod view {
        pub use crate::playground::view::build::WINDOW;
        pub use crate::playground::view::option_card::OptionCard;
        pub use crate::playground::view::transition::{LostMessage, Message, Transition};
    }
}

pub mod protocol {
    use crate::protocol::{Effects, Protocol};

    pub fn effects_without_notes<P: Protocol>() -> Effects<P> {
        Effects::without_notes()
    }
}

pub mod protocols {
    pub mod multi_paxos {
        pub use crate::protocols::multi_paxos::ballot::Ballot;
        pub use crate::protocols::multi_paxos::config::Config;
        pub use crate::protocols::multi_paxos::disk::{Accepted, Disk, Write};
        pub use crate::protocols::multi_paxos::message::Message;
        pub use crate::protocols::multi_paxos::slots::SlotId;
        pub use crate::protocols::multi_paxos::timer::Timer;
    }
}

pub mod raft {
    pub use crate::raft::disk::Receipt;
    pub use crate::raft::show::options::OPTIONS;
}

pub mod rng {
    pub use crate::rng::generator::{Purpose, Rng};
}

pub mod scenario {
    pub use crate::scenario::action::ScriptAction;
    pub use crate::scenario::ask::{Ask, Choice, GradedQuestion};
    pub use crate::scenario::builtin::themes;
    pub use crate::scenario::condition::Condition;
    pub use crate::scenario::goal::GoalCard;
    pub use crate::scenario::interactive::ScriptPosition;
    pub use crate::scenario::line::{Line, Wait};
    pub use crate::scenario::run::StepOutcome;
    pub use crate::scenario::run_state::{ReplayCheck, SeekTarget};
    pub use crate::scenario::validate::Validator;
}

pub mod search {
    pub use crate::search::{
        FailedSeed, FailingRun, Fuzzer, Reproduction, Shrinker, SwarmConfig, find_bug, search_without_bug,
    };

    pub mod bug_recipes {
        pub use crate::search::bug_recipes::{BUG_RECIPES, BugRecipe, SearchMethod, recipes};
    }
}

pub mod sim {
    pub use crate::sim::clients::{ClientRules, LastAnswer};
    pub use crate::sim::cluster::Cluster;
    pub use crate::sim::event::{SimEvent, StepEvent};
    pub use crate::sim::flights::Flight;
    pub use crate::sim::links::{Links, LossReason, Rule};
    pub use crate::sim::payload::Payload;
    pub use crate::sim::roles::Roles;
    pub use crate::sim::setup::Setup;
    pub use crate::sim::step::{DiskOp, Step};

    pub mod faults {
        pub use crate::sim::faults::{FaultConfig, plan, plan_with, plan_without_admin};
    }

    pub mod schedule {
        pub use crate::sim::schedule::{next, run, step, step_until};
    }
}

pub mod types {
    pub use crate::types::persistent_vec::PersistentVec;

    use crate::types::Renaming;

    pub const NO_RENAMING: Renaming = Renaming::IDENTITY;
}

#[cfg(target_arch = "wasm32")]
pub mod wasm {
    pub use crate::wasm::*;
}
