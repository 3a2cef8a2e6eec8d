//! Before format 3, `committed 2` held only while the commit index of some node was at least 2.

use crate::scenario::{Condition, GoalLine, Line, ScriptAction, Wait};

/// The first format in which `committed` also counts what the nodes have forgotten.
pub(super) const COMMITTED_FOR_GOOD: u64 = 3;

/// Spells out the former meaning where it decides how the run goes. So the run stays the same if it is saved again.
pub(super) fn keep_former_committed(line: &mut Line, protocol: &str) {
    let spell_out = |condition: &mut Condition| {
        if let Condition::Committed(slot) = condition {
            *condition = Condition::ByRole(format!("highest commit >= {slot}"));
        }
    };
    if let Some(Wait::For(condition)) = &mut line.wait {
        spell_out(condition);
    }
    match &mut line.action {
        Some(ScriptAction::Goal(GoalLine::Goal { conditions, .. })) => conditions.iter_mut().for_each(spell_out),
        // Only here could it hold where it does not now: for a gap before a chosen slot.
        Some(ScriptAction::Expect(condition)) if protocol == "multi_paxos" => spell_out(condition),
        _ => {}
    }
}
