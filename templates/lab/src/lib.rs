//! Build a replicated store in eight stages. README.md has the tasks.

pub mod classmate;
pub mod hello;
pub mod replica;
#[cfg(test)]
mod tests;
