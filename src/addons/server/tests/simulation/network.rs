//! Frames are lost, held and reordered, but never duplicated: TCP does not do that, and writes without an ID rely on
//! it. A link with a bandwidth transmits one frame after another, so a small frame waits for a large one before it.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use super::{MILLISECOND, NODES};
use crate::addons::server::tests::Dice;
use crate::types::{NodeId, NodeSet};

/// The sender and the receiver.
type Link = (NodeId, NodeId);

pub(super) struct Network {
    pub latency: Duration,
    /// What a long link adds to the latency.
    pub extra_latency: BTreeMap<Link, Duration>,
    /// Of a thousand frames, so many are lost, and so many arrive after later ones.
    pub lost: usize,
    pub held: usize,
    pub cuts: BTreeSet<Link>,
    /// No frame of a link arrives before this time, which keeps their order.
    pub busy_until: BTreeMap<Link, Duration>,
    /// In bits per second. A link that is not listed has no limit.
    pub bandwidth: BTreeMap<Link, u64>,
    /// When the last frame so far has been transmitted, for links with a bandwidth.
    pub sending_until: BTreeMap<Link, Duration>,
    /// The size of all frames that were given to a link, including those that it has lost.
    pub sent_bytes: BTreeMap<Link, u64>,
}

impl Default for Network {
    fn default() -> Network {
        Network {
            latency: MILLISECOND,
            extra_latency: BTreeMap::new(),
            lost: 0,
            held: 0,
            cuts: BTreeSet::new(),
            busy_until: BTreeMap::new(),
            bandwidth: BTreeMap::new(),
            sending_until: BTreeMap::new(),
            sent_bytes: BTreeMap::new(),
        }
    }
}

fn links() -> impl Iterator<Item = Link> {
    NodeId::all(NODES).flat_map(|from| NodeId::all(NODES).map(move |to| (from, to)))
}

impl Network {
    /// Cuts all links between these nodes and the others, and no other link.
    pub(super) fn split(&mut self, side: NodeSet) {
        self.cuts = links().filter(|(from, to)| side.contains(*from) != side.contains(*to)).collect();
    }

    /// In one run of three, limits the bandwidth of about half the links. The frames of random runs are tiny, so only
    /// very slow links make them queue.
    pub(super) fn draw_bandwidth(&mut self, dice: &Dice) {
        if dice.one_in(3) {
            let bits_per_second = dice.pick(&[50_000, 200_000, 1_000_000]);
            self.bandwidth = dice.sample(links(), 2).into_iter().map(|link| (link, bits_per_second)).collect();
        }
    }

    /// How long a frame of `bytes` takes to arrive. None if it is lost.
    pub(super) fn delay(
        &mut self,
        from: NodeId,
        to: NodeId,
        bytes: usize,
        now: Duration,
        dice: &Dice,
    ) -> Option<Duration> {
        let link = (from, to);
        *self.sent_bytes.entry(link).or_default() += bytes as u64;
        if self.cuts.contains(&link) || dice.below(1000) < self.lost {
            return None;
        }
        let transmitted = self.transmit(link, bytes, now);
        if dice.below(1000) < self.held {
            return Some(transmitted - now + dice.millis(&[20, 200, 1000, 3000]));
        }
        let latency = dice.about(self.latency) + self.extra_latency.get(&link).copied().unwrap_or_default();
        let arrival = self.busy_until.entry(link).or_default();
        *arrival = (transmitted + latency).max(*arrival);
        Some(*arrival - now)
    }

    /// Queues a frame behind the others of its link, and returns when its last byte leaves the sender.
    fn transmit(&mut self, link: Link, bytes: usize, now: Duration) -> Duration {
        let Some(bits_per_second) = self.bandwidth.get(&link) else { return now };
        let until = self.sending_until.entry(link).or_default();
        *until = now.max(*until) + Duration::from_nanos(8 * bytes as u64 * 1_000_000_000 / bits_per_second);
        *until
    }
}
