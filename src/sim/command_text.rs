//! The text of admin commands: `transfer n3`, `members n1 n2 learners n3 stay`.

use std::fmt;

use crate::protocol::AdminCommand;
use crate::sim::Roles;
use crate::types::{NodeSet, unknown_name};

impl AdminCommand {
    /// Reads an admin command from the words of its text.
    ///
    /// # Errors
    ///
    /// One sentence that says what is wrong and what was expected.
    pub fn read(words: &[&str], roles: Roles) -> Result<AdminCommand, String> {
        let Some((&verb, rest)) = words.split_first() else {
            return Err("the admin command is empty: expected one such as `transfer n3`".to_string());
        };
        let usage =
            |expected: &str| Err(format!("`{}` is not an admin command: expected `{expected}`", words.join(" ")));
        Ok(match (verb, rest) {
            ("campaign", []) => AdminCommand::Campaign,
            ("forget", []) => AdminCommand::Forget,
            ("compact", []) => AdminCommand::Compact,
            ("leave", []) => AdminCommand::Leave,
            ("cancel", []) => AdminCommand::Cancel,
            ("force-new-cluster", []) => AdminCommand::ForceNewCluster,
            ("campaign" | "forget" | "compact" | "leave" | "cancel" | "force-new-cluster", _) => return usage(verb),
            ("transfer", [node]) => AdminCommand::Transfer(roles.node(node)?),
            ("add", [node]) => AdminCommand::Add(roles.node(node)?),
            ("learn", [node]) => AdminCommand::Learn(roles.node(node)?),
            ("remove", [node]) => AdminCommand::Remove(roles.node(node)?),
            ("transfer" | "add" | "learn" | "remove", _) => return usage(&format!("{verb} n3")),
            ("members", [_, ..]) => read_members(rest, roles)?,
            ("members", []) => return usage("members n1 n2 n3 learners n4"),
            _ => {
                let known = "campaign, transfer, forget, compact, add, learn, remove, members, leave, cancel or \
                     force-new-cluster";
                return Err(unknown_name(verb, "an admin command", known));
            }
        })
    }
}

/// Reads `n1 n2 n3`, optionally followed by `learners n4` and by `stay`.
fn read_members(words: &[&str], roles: Roles) -> Result<AdminCommand, String> {
    let (words, stay) = match words {
        [words @ .., "stay"] => (words, true),
        _ => (words, false),
    };
    let mut parts = words.split(|word| *word == "learners");
    let voters = parts.next().unwrap_or_default();
    let learners = parts.next().unwrap_or_default();
    if parts.next().is_some() {
        return Err("`learners` appears twice: expected it once, after the voters".to_string());
    }
    let read_nodes = |words: &[&str]| words.iter().map(|word| roles.node(word)).collect::<Result<NodeSet, String>>();
    Ok(AdminCommand::Members { voters: read_nodes(voters)?, learners: read_nodes(learners)?, stay })
}

impl fmt::Display for AdminCommand {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            AdminCommand::Campaign => f.write_str("campaign"),
            AdminCommand::Transfer(node) => write!(f, "transfer {node}"),
            AdminCommand::Forget => f.write_str("forget"),
            AdminCommand::Compact => f.write_str("compact"),
            AdminCommand::Add(node) => write!(f, "add {node}"),
            AdminCommand::Learn(node) => write!(f, "learn {node}"),
            AdminCommand::Remove(node) => write!(f, "remove {node}"),
            AdminCommand::Leave => f.write_str("leave"),
            AdminCommand::Cancel => f.write_str("cancel"),
            AdminCommand::ForceNewCluster => f.write_str("force-new-cluster"),
            AdminCommand::Members { voters, learners, stay } => {
                f.write_str("members")?;
                for id in voters.iter() {
                    write!(f, " {id}")?;
                }
                if !learners.is_empty() {
                    write!(f, " learners {learners}")?;
                }
                if *stay {
                    f.write_str(" stay")?;
                }
                Ok(())
            }
        }
    }
}
