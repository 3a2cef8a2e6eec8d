//! Who is the presenter: whoever has the key, or a ticket that is exchanged for it.
//!
//! Only tickets appear in addresses, because a terminal or an address bar may be on the projector. A ticket works once
//! and expires, and the one that the room server prints at its start works only on its own computer, unless it runs
//! behind a proxy.

use std::sync::Mutex;
use std::time::SystemTime;

use super::address::Location;
use super::limits::TICKET_TIME;
use crate::host::net::{is_same_secret, random_hex};

/// A further ticket replaces the oldest one, so unused ones need no timer to go away.
const TICKETS: usize = 32;

pub(super) struct Access {
    pub key: String,
    tickets: Mutex<Vec<Ticket>>,
}

struct Ticket {
    text: String,
    /// An `Instant` would stand still while a laptop sleeps.
    made: SystemTime,
    works_from: Location,
}

impl Access {
    pub(super) fn new(key: String) -> Access {
        Access { key, tickets: Mutex::default() }
    }

    pub(super) fn is_key(&self, text: &str) -> bool {
        is_same_secret(text, &self.key)
    }

    pub(super) fn new_ticket(&self, works_from: Location) -> String {
        let mut tickets = super::lock(&self.tickets);
        let text = random_hex(16);
        tickets.truncate(TICKETS - 1);
        tickets.insert(0, Ticket { text: text.clone(), made: SystemTime::now(), works_from });
        text
    }

    /// A try from elsewhere does not use up a local ticket.
    pub(super) fn redeem(&self, text: &str, from: Location) -> bool {
        let mut tickets = super::lock(&self.tickets);
        let found = tickets.iter().position(|ticket| {
            is_same_secret(text, &ticket.text) && [from, Location::Anywhere].contains(&ticket.works_from)
        });
        found.is_some_and(|index| tickets.remove(index).made.elapsed().is_ok_and(|age| age < TICKET_TIME))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_ticket_expires() {
        let access = Access::new(random_hex(16));
        let old = access.new_ticket(Location::Anywhere);
        let new = access.new_ticket(Location::Anywhere);
        access.tickets.lock().unwrap()[1].made -= TICKET_TIME;
        assert_eq!(
            (access.redeem(&old, Location::ThisComputer), access.redeem(&new, Location::ThisComputer)),
            (false, true)
        );
    }
}
