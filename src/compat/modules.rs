//! Modules that have moved. The root of the crate re-exports them.

pub use crate::protocols::{multi_paxos, single_server};

#[cfg(feature = "histories")]
pub mod history {
    pub use crate::addons::history::{HistoryFile, MAX_MEGABYTES, STEPS};
}

pub mod more_protocols {
    pub use crate::protocols::{Eventual, TwoPhaseCommit, Viewstamped};
}

#[deprecated = "use `raft_playground::rng`"]
pub mod chance {
    pub use crate::rng::Purpose;

    aliases! {
        Chance = rng::Rng;
        Ratio = rng::Ratio;
        StableHasher = rng::StableHasher;
    }
}

#[deprecated = "use `raft_playground::protocol::explore`"]
pub mod explored {
    pub use crate::protocol::explore::{Explorable as Explored, TimerKind as Turn};
}

#[deprecated = "use `raft_playground::search`"]
pub mod hunt {
    use crate::playground::{Playground, Schedule};
    use crate::scenario::Scenario;
    use crate::sim::Refused;

    aliases! {
        Attempt = search::SeedRun;
        Case = search::FailingRun;
        Catch = search::Reproduction;
        Counterexample = search::Counterexample;
        Exploration = search::Exploration;
        Field = search::SwarmConfig;
        Found = search::FailedSeed;
        Hunt = search::Fuzzer;
        Innocent = search::ControlSearch;
        Limit = search::Limit;
        Outlook = search::ExploreStatus;
        Prey = search::FoundFailure;
        Progress = search::ShrinkProgress;
        Reach = search::ExploreConfig;
        Shrinker = search::Shrinker;
        Standing = search::FuzzerStatus;
        Suited = search::SuggestedBounds;
    }

    functions! {
        story_of = search::counterexample_scenario(
            cluster: &Playground, found: &Schedule, source: &str
        ) -> Result<Scenario, Refused>;
        find = search::find_bug(bug: &str, threads: usize) -> Result<Catch, Refused>;
        search_innocent = search::search_without_bug(
            bug: &str, distance: u64, threads: usize
        ) -> Result<Innocent, Refused>;
        suited = search::suggested_bounds(protocol: &str) -> Result<Vec<Suited>, Refused>;
    }

    #[deprecated = "use `raft_playground::search::ANY_INVARIANT`"]
    pub const ANY: &str = crate::search::ANY_INVARIANT;

    #[deprecated = "use `raft_playground::search::bug_recipes`"]
    pub mod bugs {
        use crate::search::bug_recipes::BugRecipe;
        use crate::sim::Refused;

        pub use crate::search::bug_recipes::{BUG_RECIPES as HUNTS, SearchMethod as How};

        aliases! {
            Hunt = search::bug_recipes::BugRecipe;
            Limits = search::bug_recipes::RecipeBounds;
        }

        pub fn hunt_for(bug: &str) -> Result<&'static BugRecipe, Refused> {
            let recipe = HUNTS.iter().find(|recipe| recipe.bug == bug);
            recipe.ok_or_else(|| Refused(format!("`HUNTS` has no bug `{bug}`: `recipe_for` knows all bugs")))
        }
    }
}

#[deprecated = "use `raft_playground::metrics`"]
pub mod meter {
    aliases! {
        Bucket = metrics::Bucket;
        Columns = metrics::TotalsOverTime;
        Distribution = metrics::Distribution;
        Histogram = metrics::Histogram;
        Meter = metrics::MetricsCollector;
        Metrics = metrics::Metrics;
        NodeMetrics = metrics::NodeMetrics;
        Reign = metrics::LeaderPeriod;
        Totals = metrics::Totals;
    }
}

#[deprecated = "use `raft_playground::protocol::view`"]
pub mod observe {
    pub use crate::protocol::view::{
        CommandTarget as Named, DescribeMessage as Show, DescribeNote as Tell, Kind, Landmark, LeadAttempt as Bid,
        RoleMark, Shape, Sign, SlotKind, Weight,
    };

    aliases! {
        Carried = protocol::view::AppliedRequest;
        Epoch = protocol::view::Epoch;
        Fact = protocol::view::Fact;
        MessageView = protocol::view::MessageView;
        MessageWord = protocol::view::MessageWord;
        NodeView = protocol::view::NodeView;
        OrderWord = protocol::view::AdminCommandWord;
        Peer = protocol::view::Peer;
        RoleWord = protocol::view::RoleWord;
        Slot = protocol::view::Slot;
        SnapshotView = protocol::view::SnapshotView;
        Tally = protocol::view::Tally;
        Told = protocol::view::EventText;
        Vocabulary = protocol::view::Vocabulary;
        Window = protocol::view::Window;
    }
}

#[deprecated = "use `raft_playground::playground::settings`"]
pub mod settings {
    use crate::playground::settings::CLIENTS;
    use crate::protocol::{FromSizes, ProcessKind};
    use crate::protocols::{multi_paxos, single_server};
    use crate::raft;

    aliases! {
        Count = protocol::ProcessKind;
        Settings = playground::settings::Settings;
        World = playground::settings::Environment;
    }

    const fn sizes<C: FromSizes>(index: usize) -> ProcessKind {
        C::PROCESSES[index]
    }

    pub const RAFT: &[ProcessKind] = &[sizes::<raft::Config>(0), CLIENTS];
    pub const MULTI_PAXOS: &[ProcessKind] =
        &[sizes::<multi_paxos::Config>(0), sizes::<multi_paxos::Config>(1), sizes::<multi_paxos::Config>(2), CLIENTS];
    pub const SINGLE_SERVER: &[ProcessKind] = &[sizes::<single_server::Config>(0), CLIENTS];
    pub const COUNTS: [&str; 6] = [
        RAFT[0].name,
        MULTI_PAXOS[0].name,
        MULTI_PAXOS[1].name,
        MULTI_PAXOS[2].name,
        SINGLE_SERVER[0].name,
        CLIENTS.name,
    ];
}

#[cfg(not(target_arch = "wasm32"))]
#[deprecated = "use `raft_playground::playground::tla_trace`"]
pub mod spec_trace {
    pub use crate::playground::tla_trace::{Event, Line, Message};

    aliases! {
        Action = playground::tla_trace::Action;
        Entry = playground::tla_trace::Entry;
        SpecTrace = playground::tla_trace::TlaTrace;
        State = playground::tla_trace::State;
    }
}

#[deprecated = "use `raft_playground::playground::timeline`"]
pub mod timeline {
    pub use crate::playground::timeline::RunState as Moment;

    aliases! {
        BranchCard = playground::timeline::BranchCard;
        Cue = playground::timeline::PlayedLine;
        EventLine = playground::timeline::EventLine;
        Known<'a> = playground::timeline::BranchScript;
        Parting = playground::timeline::NextStep;
        Present<P> = playground::timeline::ObservedRun;
        RequestRow = playground::timeline::RequestRow;
        Stretch = playground::timeline::EpochSpan;
        Strip = playground::timeline::Strip;
        StripMark = playground::timeline::KeyEventGroup;
        Timed = playground::timeline::RecordedStep;
        Timeline<M> = playground::timeline::Timeline;
        When = playground::timeline::Moment;
    }
}

#[deprecated = "use `raft_playground::playground::view`"]
pub mod view {
    aliases! {
        Answered = playground::view::AnsweredRequest;
        CheckCard = playground::view::CheckCard;
        ChoiceCard = playground::view::OptionCard;
        ClientCard = playground::view::ClientCard;
        Contrast = playground::view::NodeDifference;
        Difference = playground::view::Difference;
        Flight = playground::view::MessageCard;
        LinkCard = playground::view::LinkCard;
        LinkWords = playground::view::LinkProperties;
        Lost = playground::view::LostMessage;
        Message = playground::view::Message;
        MessageDetails = playground::view::MessageDetails;
        NodeCard = playground::view::NodeCard;
        Past = playground::view::TimelineStatus;
        Persisted = playground::view::Persisted;
        Running = playground::view::RunningRequest;
        TimerCard = playground::view::TimerCard;
        Transition = playground::view::Transition;
        View = playground::view::View;
        ViolationCard = playground::view::ViolationCard;
    }

    #[deprecated = "use `raft_playground::playground::view::WINDOW`"]
    pub const WINDOW: u64 = crate::playground::view::WINDOW;

    // One alias for both modules, so that a program can import all of both.
    pub use super::timeline::EventLine;
}

#[deprecated = "use `raft_playground::playground::explain`"]
pub mod why {
    pub use crate::playground::explain::{ExplainSource as Asked, Question};

    aliases! {
        Answer = playground::explain::Answer;
        ChainLink = playground::explain::ChainLink;
        Past = playground::explain::CausalPast;
        Record = playground::explain::Record;
    }

    functions! {
        answer = playground::explain::answer(
            run: &dyn Asked, record: &Record, question: &Question
        ) -> Result<Answer, String>;
    }

    #[deprecated = "use `raft_playground::playground::explain::LINKS`"]
    pub const LINKS: usize = crate::playground::explain::LINKS;
}
