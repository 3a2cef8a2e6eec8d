//! Finds the parts of events that their operation has no use for.

use super::arguments::is_empty;
use super::{Event, Invocation, Reader};
use crate::addons::history::ignored::{Ignored, Part};
use crate::addons::history::op_names::OpName;

impl<'a> Reader<'a> {
    pub(super) fn note_unused_in_invocation(&mut self, invocation: Invocation<'a>) {
        let Invocation { place, name, argument, trailing, .. } = invocation;
        let source = &mut self.file.sources[place];
        let line = self.line;
        if name == OpName::Delete && !is_empty(argument) {
            let raises_doubt = self.has_keys == Some(false);
            source.ignore(Ignored { part: Part::InvocationValue, form: argument, line, raises_doubt });
        }
        if !trailing.is_empty() {
            self.file.has_extra_column |= matches!(name, OpName::Get | OpName::Read) && is_empty(argument);
            source.ignore(Ignored { part: Part::TrailingText, form: trailing, line, raises_doubt: false });
        }
    }

    /// `event` is the successful completion of `invocation`.
    pub(super) fn note_unused_in_success(&mut self, invocation: Invocation<'a>, event: &Event<'a>) {
        let Invocation { place, name, argument, .. } = invocation;
        let source = &mut self.file.sources[place];
        let line = self.line;
        let result = || self.arguments.without_key(event.value);
        match name {
            // Knossos copies the result of a read into its invocation.
            OpName::Get | OpName::Read if !is_empty(argument) && argument != result() => {
                // In a get without a key, the argument may be the key. Otherwise it is probably a placeholder.
                let raises_doubt = name == OpName::Get && self.has_keys == Some(false);
                source.ignore(Ignored { part: Part::InvocationValue, form: argument, line: source.line, raises_doubt });
            }
            OpName::Delete if !is_empty(result()) => {
                // A delete that answers `false` may have done nothing.
                let raises_doubt = result() == "false" && argument != "false";
                source.ignore(Ignored { part: Part::CompletionValue, form: result(), line, raises_doubt });
            }
            _ => {}
        }
        if !event.trailing.is_empty() {
            // Both events have an argument, whereas a timestamp or a latency changes.
            let is_repeated = event.trailing == invocation.trailing;
            // In `:write y 3`, what was read as the value may be the key.
            let may_follow_key = self.has_keys == Some(false) && !is_empty(argument);
            let is_remark = event.trailing.starts_with([';', '#', '/', '(']) || event.trailing.contains('=');
            let raises_doubt = is_repeated && may_follow_key && !is_remark;
            source.ignore(Ignored { part: Part::TrailingText, form: event.trailing, line, raises_doubt });
        }
    }
}
