//! The options of a running cluster, for display.

use serde::Serialize;

use crate::protocol::view::Kind;
use crate::protocol::{Protocol, ProtocolOption};
use crate::sim::Cluster;

/// An option that can be changed while the cluster runs.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct OptionCard {
    /// The name in steps and files: `pre_vote`.
    pub name: &'static str,
    /// The name for display.
    pub label: &'static str,
    /// One sentence that says what it does.
    pub sentence: &'static str,
    /// Where it is described.
    pub section: &'static str,
    /// The heading under which it is listed.
    pub group: &'static str,
    /// The type of its value.
    pub kind: Kind,
    /// Whether another value than the default may violate an invariant.
    pub safety: bool,
    /// The current value.
    pub value: String,
    /// The value at the start of the run.
    pub initial: String,
    /// The default.
    pub default: String,
    /// The nodes that have another value: `n2 true, n3 true`; empty if there are none.
    pub node_values: String,
}

impl OptionCard {
    /// Every option of a cluster. The preset, which sets many options at once, comes first.
    pub(crate) fn all<P: Protocol>(cluster: &Cluster<P>) -> Vec<OptionCard> {
        let mut default = cluster.config().clone();
        if let Some(preset) = P::preset()
            && let Kind::Word([first, ..]) = preset.kind
        {
            // Cannot fail: the value is one that the option lists.
            let _ = preset.choose(&mut default, first);
        }
        let node_values = |option: &ProtocolOption<P::Config>| {
            let value = (option.get)(cluster.config());
            let own = cluster.nodes_with_own_config().iter().map(|id| (id, (option.get)(cluster.config_of(id))));
            let own = own.filter(|(_, own)| *own != value).map(|(id, own)| format!("{id} {own}"));
            own.collect::<Vec<_>>().join(", ")
        };
        let card = |option: &ProtocolOption<P::Config>| OptionCard {
            name: option.name,
            label: option.label,
            sentence: option.sentence,
            section: option.section,
            group: option.group,
            kind: option.kind,
            safety: option.safety,
            value: (option.get)(cluster.config()),
            initial: (option.get)(&cluster.setup().protocol),
            default: (option.get)(&default),
            node_values: node_values(option),
        };
        P::preset().into_iter().chain(P::options()).map(card).collect()
    }
}
