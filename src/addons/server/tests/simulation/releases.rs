//! Clusters of mixed releases. Every simulated node runs today's code, but one of an earlier release neither sends nor
//! reads the parts of a packet that came later. tests/addons/server/upgrade.rs runs the real programs.

use crate::addons::server::Packet;

#[derive(Clone, Copy, PartialEq, Debug)]
pub(super) enum Release {
    /// 0.1.2.
    WithoutTrailer,
    /// 0.1.3.
    WithoutExtension,
    Current,
}

impl Release {
    pub(super) fn drop_unknown_parts(self, packet: &mut Packet) {
        if self != Release::Current {
            packet.extension = None;
        }
        if self == Release::WithoutTrailer {
            packet.trailer = None;
        }
    }
}
