//! A client request from a form of the web app.

use crate::kv::Command;
use crate::sim::Step;

/// A client request as a form has it: unchecked texts.
#[derive(Clone, Copy, Debug)]
pub struct Submission<'a> {
    /// The client: `c1`.
    pub client: &'a str,
    /// `put`, `get` or `delete`.
    pub op: &'a str,
    /// The key.
    pub key: &'a str,
    /// The value of a put.
    pub value: Option<&'a str>,
    /// The node to ask first: `n3`.
    pub to: Option<&'a str>,
    /// How to answer a get: `index`. The default is the `reads` option of the cluster.
    pub by: Option<&'a str>,
}

impl Submission<'_> {
    /// The step that sends this request, or why the form is invalid.
    pub fn step(&self) -> Result<Step, String> {
        let command = match (self.op, self.value) {
            ("put", Some(value)) => Command::read(&["put", self.key, value])?,
            ("put", None) => return Err("a put needs a value".to_string()),
            ("get" | "delete", _) => Command::read(&[self.op, self.key])?,
            (other, _) => return Err(format!("unknown operation `{other}`: expected put, get or delete")),
        };
        let to = self.to.map(str::parse).transpose()?;
        if self.by.is_some() && self.op != "get" {
            return Err(format!("`by` applies only to a get, not to a {}", self.op));
        }
        let read = self.by.map(str::parse).transpose()?;
        Ok(Step::Request { client: self.client.parse()?, command, to, read })
    }
}
