//! Files that each release wrote.
