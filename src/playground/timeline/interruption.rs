//! Steps that interrupt a future which was simulated ahead of time.
//!
//! The stage simulates a whole scene before it shows it. So when a person acts in the middle of a scene, the step lies
//! in the past of its branch, although to the person it is the present. An ordinary fork would list a branch that nobody
//! has seen, and undoing the step would leave the run in the middle of a script line, from which it cannot go on.

use std::sync::Arc;

use crate::playground::timeline::branch::{Continuation, Position};
use crate::playground::timeline::{Future, RunState, Timeline};

impl<M: RunState> Timeline<M> {
    /// Makes steps that are applied in the past interruptions, or with `None` ordinary forks again. Undoing an
    /// interruption brings the discarded future back.
    #[cfg(any(test, target_arch = "wasm32"))]
    pub(crate) fn set_interruption(&mut self, future: Option<Future>) {
        self.interruption = future;
    }

    /// Like [`Timeline::fork_at`], but the new branch remembers how the old one went on.
    pub(super) fn interrupt_at(&mut self, position: Position, future: Future) {
        let old_index = self.current;
        let continuation = Continuation { after: position.steps, branch: Arc::new(self.branch().copy()) };
        self.fork_at(position);
        self.branch_mut().continuations.push(continuation);
        if future == Future::Unseen {
            self.take_place_of(old_index);
        }
    }

    /// Removes a branch, and gives its name and its place in the tree to the current one, which must be the newest.
    /// That keeps its own id, because the page caches steps by the id of their branch.
    fn take_place_of(&mut self, index: usize) {
        let old = self.branches.swap_remove(index);
        self.current = index;
        let branch = self.branch_mut();
        branch.name = old.name;
        branch.parent = old.parent;
        branch.fork = old.fork;
        let id = branch.id;
        for child in self.branches.iter_mut().filter(|branch| branch.parent == Some(old.id)) {
            child.parent = Some(id);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::Future;
    use crate::scenario::{Run, Scenario};

    /// A run in the middle of a `settle`, and the hash at the end of its script.
    fn run_in_mid_line() -> (Run, u64) {
        let text = "num_nodes = 3\nscript = '''\ntimeout n1\nsettle\nput c1 x 1 to n1\nsettle\n'''";
        let mut run = Run::new(&Scenario::parse(text).expect("a scenario")).expect("valid settings");
        run.play(&mut |_| ()).expect("the script plays");
        let hash = run.cluster().hash();
        run.cluster_mut().seek(3).expect("an earlier step");
        (run, hash)
    }

    fn interrupt(run: &mut Run, future: Future, step: &str) {
        run.cluster_mut().set_interruption(Some(future));
        run.cluster_mut().apply(step).expect("a possible step");
        run.cluster_mut().set_interruption(None);
    }

    fn branch_names(run: &Run) -> Vec<String> {
        run.cluster().branches().into_iter().map(|branch| branch.name).collect()
    }

    #[test]
    fn only_a_future_that_was_seen_keeps_its_branch() {
        let (mut run, _) = run_in_mid_line();
        run.cluster_mut().rename(1, "mine").expect("the first branch");
        interrupt(&mut run, Future::Unseen, "crash n1");
        assert_eq!(branch_names(&run), ["mine"]);
        assert_eq!(run.cluster().end().0, 4);

        let (mut run, _) = run_in_mid_line();
        interrupt(&mut run, Future::Seen, "crash n1");
        assert_eq!(branch_names(&run), ["first run", "crash n1 at 0ms"]);
    }

    #[test]
    fn undo_brings_the_discarded_future_back_each_time() {
        for future in [Future::Seen, Future::Unseen] {
            let (mut run, hash) = run_in_mid_line();
            for step in ["crash n1", "crash n2"] {
                interrupt(&mut run, future, step);
                run.cluster_mut().undo().expect("a step to undo");
                assert_eq!(run.cluster().steps(), 3);
                assert!(run.cluster_mut().undo().is_err(), "the steps of the script are not the user's");
            }
            let (end, _) = run.cluster().end();
            run.cluster_mut().seek(end).expect("the end of the branch");
            assert_eq!(run.cluster().hash(), hash);
            assert_eq!(run.script_position().next, 4);
        }
    }
}
