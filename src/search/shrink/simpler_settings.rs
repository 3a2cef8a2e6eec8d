//! Settings with one thing less.

use crate::playground::settings::Settings;
use crate::protocol::InitialDisk;

/// All simpler versions of these settings, each with one change. Large changes come first.
pub(super) fn simpler_settings(settings: &Settings) -> Vec<Settings> {
    let mut all = Vec::new();
    // Adds a copy of the settings with one change, unless that changes nothing.
    let mut offer = |change: &dyn Fn(&mut Settings)| {
        let mut simpler = settings.clone();
        change(&mut simpler);
        // Another store would tell the failure in answers that the user's store never gives.
        if simpler != *settings && simpler.overwrites() == settings.overwrites() {
            all.push(simpler);
        }
    };

    // The protocol.
    offer(&|s| s.bug = None);
    offer(&|s| s.practice = false);
    if settings.practice {
        // Once the preset is spelled out, its options can be removed one by one.
        offer(&|s| *s = s.clone().expand_preset());
    }
    offer(&|s| s.options.clear());
    for index in 0..settings.options.len() {
        offer(&|s| drop(s.options.remove(index)));
    }

    // Disks, clocks and initial states: first those of all nodes at once, then one at a time.
    let environment = &settings.environment;
    offer(&|s| s.environment.disk = None);
    offer(&|s| s.environment.disks.clear());
    offer(&|s| s.environment.clocks.clear());
    offer(&|s| s.environment.given.clear());
    for index in 0..environment.disks.len() {
        offer(&|s| _ = s.environment.disks.remove(index));
    }
    for index in 0..environment.clocks.len() {
        offer(&|s| _ = s.environment.clocks.remove(index));
    }
    // With less in one log, a given commit index can be impossible, and the run would fail for that reason.
    if !environment.gives_more_than_disks() {
        for index in 0..environment.given.len() {
            offer(&|s| drop(s.environment.given.remove(index)));
            offer(&|s| drop(given_disk(s, index).slots.pop()));
            offer(&|s| given_disk(s, index).vote = None);
            offer(&|s| given_disk(s, index).epoch = None);
        }
    }

    // The network.
    offer(&|s| s.environment.latency = None);
    offer(&|s| s.environment.loss = None);
    offer(&|s| s.environment.duplication = None);
    offer(&|s| s.environment.reordering = None);

    // The clients, and last the seed.
    offer(&|s| s.requests_per_client = None);
    offer(&|s| s.deletes = None);
    offer(&|s| s.traffic = false);
    offer(&|s| s.seed = 1);
    all
}

/// The initial disk in one entry of the given states.
fn given_disk(settings: &mut Settings, index: usize) -> &mut InitialDisk {
    let (_node, disk) = &mut settings.environment.given[index];
    disk
}
