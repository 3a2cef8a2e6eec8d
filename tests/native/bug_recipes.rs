//! Every injected bug breaks the invariant that it claims to break. The recipe of each bug finds such a run and shrinks
//! it, and the same search without the bug finds nothing. A bug without a recipe of its own is searched with random
//! faults. If they do not find it, add a recipe in `src/search/bug_recipes.rs`.
//!
//! `cargo test --test native bug_recipes:: -- --nocapture` prints how much was searched.

use raft_playground::internals::drive::explore::{Search, Status};
use raft_playground::internals::methods::*;
use raft_playground::internals::playground::{AnyExplorer, bugs};
use raft_playground::internals::search::bug_recipes::{BUG_RECIPES, BugRecipe, SearchMethod, recipes};
use raft_playground::internals::search::{Reproduction, find_bug, search_without_bug};
use raft_playground::playground::Playground;
use raft_playground::test_cluster::Bounds;

use crate::common::clusters::{play, scenario, shipped_scenario};

const THREADS: usize = 2;

fn check_recipe(recipe: &BugRecipe) {
    let BugRecipe { bug, .. } = *recipe;
    let Reproduction { invariant, method, searched, distance, steps, scenario: shrunk, .. } =
        find_bug(bug, THREADS).expect(bug);
    let unit = if method == "explored" { "states" } else { "events" };
    println!("{bug}: {invariant} is broken in {steps} steps; {method}, {searched} {unit}");
    assert_eq!(invariant, recipe.invariant, "{bug}");
    assert!(shrunk.title.contains(recipe.invariant) && shrunk.settings.bug.as_deref() == Some(bug), "{shrunk}");
    let parsed = scenario(&shrunk.to_string());
    assert_eq!(parsed, shrunk, "{bug}");
    play(&parsed);
    let control = search_without_bug(bug, distance, THREADS).unwrap_or_else(|why| panic!("{why}"));
    println!("{bug}, control without the bug: {} {unit}, nothing found", control.searched);
    assert!(control.searched > 0, "{bug}");
}

/// Checks the recipes that use a certain method. There must be at least `least`.
fn check_recipes(least: usize, has_method: impl Fn(&SearchMethod) -> bool) {
    let mut recipes = recipes();
    recipes.retain(|recipe| has_method(&recipe.method));
    assert!(recipes.len() >= least, "only {} recipes", recipes.len());
    recipes.iter().for_each(check_recipe);
}

#[test]
fn an_exploration_with_small_bounds_finds_most_bugs() {
    check_recipes(20, |method| matches!(method, SearchMethod::Explore(_)));
}

#[test]
fn random_faults_find_the_bugs_that_depend_on_time() {
    check_recipes(3, |method| matches!(method, SearchMethod::Swarm { .. }));
}

fn explore_to_the_end(explorer: &mut dyn AnyExplorer) -> Status {
    while explorer.advance_with(100_000, THREADS) == Status::Running {}
    explorer.status()
}

/// The recipe of `commit_old_term` starts from a new cluster. This exploration starts from state (b) of the figure.
#[test]
fn figure_8_of_the_raft_paper_is_found_from_its_state_b() {
    let state_b = |bug: &str| -> Playground {
        let mut scenario = shipped_scenario("figure_8_b");
        scenario.settings.set("bug", bug).expect("a valid setting");
        play(&scenario).into_cluster()
    };
    let bounds = Bounds { epochs: 5, requests: 0, late: false, ..Bounds::default() };
    let mut cluster = state_b("commit_old_term");
    let one_invariant = Bounds { invariants: vec!["leader-completeness".to_string()], ..bounds.clone() };
    let mut explorer = cluster.explore(one_invariant, Search::Breadth).expect("it can be explored");
    explore_to_the_end(&mut *explorer);
    let schedule = explorer.found().expect("n5 can still win an election");
    println!("{} after {} moves, {} states", schedule.text, schedule.moves, explorer.progress().states);
    for step in &schedule.steps {
        cluster.apply(step).expect("a step of the schedule is possible");
    }
    assert!(cluster.view(None).broken.contains(&"leader-completeness"));
    let mut explorer = state_b("none").explore(bounds, Search::Breadth).expect("it can be explored");
    assert_eq!(explore_to_the_end(&mut *explorer), Status::Exhausted);
    println!("without the bug: {} states", explorer.progress().states);
}

#[test]
fn every_recipe_belongs_to_a_bug_and_has_the_invariant_that_it_breaks() {
    for BugRecipe { bug, protocol, invariant, .. } in BUG_RECIPES {
        let known = bugs(protocol).expect("a protocol").iter().find(|known| known.name == *bug);
        assert_eq!(known.map(|known| known.breaks), Some(*invariant), "{bug}");
    }
}
