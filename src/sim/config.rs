//! Changing options while a cluster runs: for all nodes, or for a single one, as in a rolling upgrade.

use std::sync::Arc;

use crate::protocol::{ADDED_RULES, FIXED_RULES, Input, Protocol, Refusal, refusal};
use crate::rng::Rng;
use crate::sim::clients::ClientContext;
use crate::sim::{Cluster, SimEvent, Step};
use crate::types::{NodeId, NodeSet, suggest_setting};

/// `set seed 7` gives the rest of a run another schedule. No protocol has such an option, since it is a setting of all.
pub(crate) const SEED: &str = "seed";

impl<P: Protocol> Cluster<P> {
    /// The configuration that a node uses.
    pub(crate) fn config_of(&self, node: NodeId) -> &P::Config {
        self.hosts[node.index()].own_config.as_ref().unwrap_or(&self.config)
    }

    /// All configurations in use: that of the cluster, and those of single nodes.
    pub(crate) fn configs(&self) -> impl Iterator<Item = &P::Config> {
        let own = self.hosts.iter().filter_map(|host| host.own_config.as_ref());
        std::iter::once(&self.config).chain(own).map(|config| &**config)
    }

    /// The nodes that have their own configuration.
    pub(crate) fn nodes_with_own_config(&self) -> NodeSet {
        NodeId::all(self.count()).filter(|id| self.hosts[id.index()].own_config.is_some()).collect()
    }

    /// Why clients may see results that are not linearizable. None if linearizability is guaranteed. See
    /// [`Protocol::why_not_linearizable`].
    pub(crate) fn why_not_linearizable(&self) -> Option<&'static str> {
        self.configs().find_map(P::why_not_linearizable)
    }

    /// Takes all further random numbers from another seed. Running timers and messages in flight keep their times.
    pub(super) fn set_seed(&mut self, step: &Step, seed: &str) -> Result<(), Refusal> {
        let Ok(number) = seed.parse() else {
            return Err(invalid_value(SEED, format!("`{seed}` is not a seed: expected a whole number")));
        };
        self.rng = Rng::new(number);
        // Clients have their own copy of the generator.
        self.set_client_context(ClientContext { rng: self.rng, ..ClientContext::clone(&self.client_context) });
        self.emit(SimEvent::EnvironmentChanged(step.clone()));
        Ok(())
    }

    /// Changes an option, for all nodes or for `only` one, and tells those of them that are not down. `step` is the
    /// step that asks for this, for the event.
    pub(super) fn set_option(
        &mut self,
        step: &Step,
        only: Option<NodeId>,
        name: &str,
        value: &str,
    ) -> Result<(), Refusal> {
        if let Some(node) = only {
            self.check_node(node)?;
        }
        let options = P::options();
        // Bugs are injected into the whole cluster.
        let bug = if only.is_none() { P::bug_option() } else { None };
        let Some(option) = options.iter().chain(P::preset()).chain(bug).find(|option| option.name == name) else {
            let known: Vec<&str> = options.iter().map(|option| option.name).collect();
            return Err(unknown_option(name, value, &known, P::VOCABULARY.title, only));
        };
        if option.group == ADDED_RULES && FIXED_RULES.contains(&name) {
            let why = format!(
                "`{name}` cannot change while a cluster runs, because all nodes must apply an entry in the same way: \
                 choose it in the settings, before the run starts"
            );
            return Err(invalid_value(option.name, why));
        }
        let with_new_value = |config: &P::Config| -> Result<Arc<P::Config>, Refusal> {
            let mut config = config.clone();
            option.choose(&mut config, value).map_err(|why| invalid_value(option.name, why))?;
            Ok(Arc::new(config))
        };

        // Computes all new configurations first, so that nothing changes if one of them is refused.
        let mut own_configs = Vec::new();
        if let Some(node) = only {
            own_configs.push((node, with_new_value(self.config_of(node))?));
        } else {
            let shared = with_new_value(&self.config)?;
            for node in self.nodes_with_own_config().iter() {
                own_configs.push((node, with_new_value(self.config_of(node))?));
            }
            self.config = shared;
        }
        for (node, own) in own_configs {
            // A node that agrees with the cluster again no longer has a configuration of its own.
            self.hosts[node.index()].own_config = if own == self.config { None } else { Some(own) };
            // `handle` marks only nodes that run, but even one that is down has changed.
            self.changed.insert(node);
        }

        self.emit(SimEvent::EnvironmentChanged(step.clone()));
        for node in NodeId::all(self.count()) {
            if only.is_none_or(|only| only == node) {
                self.handle(node, Input::ConfigChanged);
            }
        }
        Ok(())
    }
}

/// The refusal for a name that is not among the `known` options of the protocol with this `title`.
fn unknown_option(name: &str, value: &str, known: &[&str], title: &'static str, only: Option<NodeId>) -> Refusal {
    if name == "overwrite" {
        let why = "the store cannot change while a cluster runs: start a run with the setting `overwrite = true`";
        return invalid_value("overwrite", why.to_string());
    }
    let expected = if known.is_empty() { "none".to_string() } else { known.join(", ") };
    let option = name.to_string();
    // Other stores write with `set x 1`, and no option has so short a name.
    let advice = if name.len() == 1 {
        let target = only.map(|node| format!(" to {node}")).unwrap_or_default();
        format!(". To store a value, write `put c1 {name} {value}{target}`")
    } else {
        suggest_setting(name, known)
    };
    let expected = expected + &advice;
    let when = if only.is_some() { "for one node while" } else { "while" };
    refusal!("unknown-option"(option), "`{option}` cannot be chosen {} {} runs: expected {}", when, title, expected)
}

fn invalid_value(option: &'static str, why: String) -> Refusal {
    refusal!("invalid-value"(option), "{}", why)
}
