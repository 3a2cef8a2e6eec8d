//! The names of release 0.1.0, so that its programs keep working. Nothing else in the crate uses them.
//! `renames.md` in this directory lists what has no alias, and `tests/native/released/` checks the rest.
//!
//! A struct gets a type alias, because `#[deprecated]` has no effect on `pub use`. Enums and traits are re-exported all
//! the same: a trait has no alias, and `use Alias::Variant` does not compile.

#![allow(missing_docs, deprecated)]

/// Type aliases: `Old<P> = module::New;`.
macro_rules! aliases {
    ($($old:ident $(<$($generic:tt),+>)? = $($new:ident)::+;)+) => {$(
        #[deprecated = concat!("use `raft_playground", $("::", stringify!($new),)+ "`")]
        pub type $old $(<$($generic),+>)? = crate::$($new)::+ $(<$($generic),+>)?;
    )+};
}

/// Functions that call their successor: `old = module::new[GENERICS](PARAMETERS) -> RESULT;`.
macro_rules! functions {
    ($(
        $old:ident = $($new:ident)::+ $([$($generics:tt)+])? ($($name:ident: $type:ty),*) -> $result:ty;
    )+) => {$(
        #[deprecated = concat!("use `raft_playground", $("::", stringify!($new),)+ "`")]
        pub fn $old $(<$($generics)+>)? ($($name: $type),*) -> $result {
            crate::$($new)::+($($name),*)
        }
    )+};
}

/// Methods that call their successor, as in `functions!`: `Type<P> where [GENERICS] { METHODS }`.
macro_rules! methods {
    ($($owner:ty $(where [$($outer:tt)+])? {$(
        $old:ident = $new:ident $([$($generics:tt)+])? ($($name:ident: $type:ty),*) $(-> $result:ty)?;
    )+})+) => {$(
        impl $(<$($outer)+>)? $owner {$(
            #[doc(hidden)]
            #[deprecated = concat!("use `", stringify!($new), "`")]
            pub fn $old $(<$($generics)+>)? ($($name: $type),*) $(-> $result)? {
                Self::$new($($name),*)
            }
        )+}
    )+};
}

#[cfg(all(feature = "cli", not(target_arch = "wasm32")))]
pub(crate) mod json;
mod methods;
pub(crate) mod modules;
mod names;

pub(crate) use names::*;
