//! Suggests bounds with which an exploration from the middle of a run soon shows an injected bug. They come from
//! [`crate::search::bug_recipes`], whose explorations start with a new cluster.

use serde::Serialize;

use crate::playground::bugs;
use crate::protocol::Need;
use crate::search::bug_recipes::{BUG_RECIPES, BugRecipe, RecipeBounds, SearchMethod};
use crate::sim::Refused;

/// The bounds and settings that show an injected bug.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct SuggestedBounds {
    /// The name of the bug.
    pub bug: &'static str,
    /// Names and values for [`crate::search::ExploreConfig::set`].
    pub bounds: Vec<(&'static str, String)>,
    /// Names and values of settings to change in the run, in addition to those that the bug itself needs.
    pub with: Vec<(&'static str, &'static str)>,
}

/// The bugs that need two new epochs.
const NEED_TWO_NEW_EPOCHS: [&str; 1] = ["count_votes_of_old_term"];

/// The bounds for each bug of a protocol that an exploration from the middle of a run can show.
///
/// # Errors
///
/// If the protocol does not exist.
pub(crate) fn suggested_bounds(protocol: &str) -> Result<Vec<SuggestedBounds>, Refused> {
    let known = bugs(protocol)?;
    let suggest = |recipe: &BugRecipe| {
        // Recipes without late messages need so many states that the history of a run makes them too large.
        let SearchMethod::Explore(bounds @ RecipeBounds { late: true, .. }) = recipe.method else { return None };
        let bug = known.iter().find(|bug| bug.name == recipe.bug)?;
        let RecipeBounds { terms, log, requests, crashes, duplicates, beats, .. } = bounds;
        // Late messages are most of what can happen, and few bugs need them. With one term there are few.
        let late = terms == 1 || bug.needs.contains(&Need::Reorder);
        // The run already has a leader, whose epoch the recipe has to start first.
        let epochs = if NEED_TWO_NEW_EPOCHS.contains(&recipe.bug) { terms } else { terms - 1 };
        let bounds = vec![
            ("epochs", epochs.max(1).to_string()),
            ("slots", log.to_string()),
            ("requests", requests.max(1).to_string()),
            ("crashes", crashes.to_string()),
            ("duplicates", duplicates.to_string()),
            ("beats", beats.to_string()),
            ("late", late.to_string()),
            ("invariant", recipe.invariant.to_string()),
        ];
        // The size of a running cluster cannot change.
        let can_change = |setting: &&(&str, &str)| !setting.0.starts_with("num_");
        Some(SuggestedBounds { bug: recipe.bug, bounds, with: recipe.set.iter().filter(can_change).copied().collect() })
    };
    Ok(BUG_RECIPES.iter().filter(|recipe| recipe.protocol == protocol).filter_map(suggest).collect())
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::*;
    use crate::scenario::{Run, Scenario};
    use crate::search::{Exploration, ExploreConfig};
    use crate::types::Span;

    /// A run that has a leader and an entry, and from then on the bug.
    fn run_with_bug(SuggestedBounds { bug, with, .. }: &SuggestedBounds) -> Scenario {
        let text = "num_nodes = 3\nscript = '''\nat 900ms put c1 a x\n'''";
        let mut run = Run::new(&Scenario::parse(text).expect("a scenario")).expect("valid settings");
        run.advance(Span::millis(1_300)).expect("the run continues");
        assert!(run.cluster().view(None).last_slot > 1, "there is a leader, and it has an entry");
        for (name, value) in with.iter().chain(&[("bug", *bug)]) {
            let verb = if name.contains('.') { "" } else { "set " };
            run.cluster_mut().apply(&format!("{verb}{} {value}", name.replace('.', " "))).expect("a step");
        }
        run.saved()
    }

    #[test]
    fn the_suggested_bounds_show_each_bug_in_the_middle_of_a_run() {
        let all = suggested_bounds("raft").expect("the bugs of Raft");
        assert!(all.len() > 10 && suggested_bounds("zab").is_err());
        for suggested in &all {
            let mut config = ExploreConfig::default();
            for (name, value) in &suggested.bounds {
                config.set(name, value).expect("a bound");
            }
            let mut exploration = Exploration::new(&run_with_bug(suggested), &config).expect("it can be explored");
            while exploration.advance(50_000).expect("the exploration continues") {}
            let bug = suggested.bug;
            let status = exploration.status();
            println!("{bug}: {} in {} states", status.status, status.states);
            let found = status.found.map(|found| ("invariant", found.invariant.to_string()));
            assert!(found.is_some_and(|found| suggested.bounds.contains(&found)), "{bug} is not shown");
        }
    }
}
