//! What the screens of the class must leave out, because it would give away the answer to a question.

use serde_json::Value;

use super::machine::Room;
use super::poll::Phase;
use super::teams::Teams;
use super::wire::Hidden;
use crate::story::lecture::last_asking_scene;

impl Room {
    pub(super) fn hidden(&self) -> Hidden {
        if self.is_stopped() {
            return Hidden::default();
        }
        // A team's decision is a question about the present. Another node's vote, or the number of copies that the
        // leader still needs, would answer it.
        if self.saved.teams.as_ref().is_some_and(Teams::is_open) {
            return Hidden { title: true, verdicts: true, roles: false };
        }
        let about_figure = self.unanswered_about_figure();
        // The marks of a scene explain the prediction that it answers, and only a question about the present needs them
        // hidden even then. `www/views/stage/verdicts.js` has the same rule.
        let explains = self.saved.polls.is_answered_by(self.saved.shown.id);
        let verdicts = about_figure.iter().any(|question| !explains || question["is_now"] != false);
        let is_voting = matches!(self.saved.polls.phase(), Some(Phase::Open | Phase::Closed));
        Hidden {
            title: !about_figure.is_empty() || is_voting || self.asks_later_in_part(),
            verdicts,
            roles: verdicts && about_figure.iter().any(|question| question["hides_roles"] == true),
        }
    }

    /// The questions beside the scene on screen whose answers the class has yet to see.
    fn unanswered_about_figure(&self) -> Vec<&Value> {
        let revealed = self.saved.polls.revealed_after(self.saved.shown.id);
        // A lecturer's question that names no scene has a page of its own.
        self.questions.iter().skip(revealed).filter(|question| question["after"] != 0).collect()
    }

    /// Whether the part on screen comes to a question when its script goes on.
    fn asks_later_in_part(&self) -> bool {
        if self.saved.is_class {
            return false;
        }
        let Some(part) = self.part() else { return false };
        let (Some(scenario), Some(show)) = (&self.scenarios[part], &self.lecture) else { return false };
        let last = last_asking_scene(&scenario.script, &self.saved.program.parts[part].questions);
        // From a changed run, the lecture returns to the scene that it has left, and to that scene's question.
        if show.is_changed() { last >= show.scripted() } else { last > show.scripted() }
    }
}
