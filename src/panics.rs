//! Catches panics, natively and in WebAssembly, so that a panic in a protocol does not end the program.
//!
//! Such a panic crashes one node and breaks the invariant `no-panic`, so searches, the shrinker and time travel need no
//! code for panics. Wasm cannot unwind, so there each call of a node goes through JavaScript, which catches the trap.
//! Raft and Multi-Paxos avoid that cost with `CATCH_PANICS = false`.

use std::cell::Cell;
use std::panic::PanicHookInfo;
use std::sync::Once;
use std::sync::atomic::{AtomicBool, Ordering};

thread_local! {
    /// Whether [`catch`] is running.
    static IS_CATCHING: Cell<bool> = const { Cell::new(false) };
    /// The text of the panic that is being caught.
    static TEXT: Cell<Option<String>> = const { Cell::new(None) };
}

/// Calls a function. If it panics, returns the message and the place in one line: `no such entry (src/lib.rs:12)`.
/// Then the caller must [`discard`] all data that the function could change.
pub(crate) fn catch<T>(call: impl FnOnce() -> T) -> Result<T, String> {
    let mut call = Some(call);
    let mut result = None;
    call_with_hook(&mut || result = call.take().map(|call| call()));
    result.ok_or_else(|| TEXT.take().unwrap_or_else(|| "no message".to_string()))
}

/// Disposes of data that a function was changing when it panicked. WebAssembly does not unwind, so there the data can
/// be in a state in which it is not safe to drop.
pub(crate) fn discard<T>(data: T) {
    if cfg!(target_arch = "wasm32") {
        std::mem::forget(data);
    }
}

fn call_with_hook(call: &mut dyn FnMut()) {
    install_hook_once();
    let was_catching = IS_CATCHING.replace(true);
    call_until_panic(call);
    IS_CATCHING.set(was_catching);
}

/// Wasm must call this at its start: after a trap the thread counts as panicking forever, and cannot set a hook.
pub(crate) fn install_hook_once() {
    static HOOK: Once = Once::new();
    HOOK.call_once(install_hook);
}

/// Only a panic hook learns the place of a panic. All other panics go to the previous hook. So does the first caught
/// one, for its backtrace; a search repeats it thousands of times.
fn install_hook() {
    let previous = std::panic::take_hook();
    let is_first = AtomicBool::new(true);
    std::panic::set_hook(Box::new(move |panic| {
        if IS_CATCHING.get() {
            TEXT.set(Some(describe(panic)));
        }
        #[cfg(target_arch = "wasm32")]
        if !IS_CATCHING.get() {
            leave_text_for_js(&describe(panic));
        }
        if !IS_CATCHING.get() || is_first.swap(false, Ordering::Relaxed) {
            previous(panic);
        }
    }));
}

/// The trap that follows a panic says only "unreachable", so `www/core/model/errors.js` takes the text from a global.
/// The hook cannot throw a better error itself: unless it returns, Rust never calls it again.
#[cfg(target_arch = "wasm32")]
fn leave_text_for_js(text: &str) {
    let _ = js_sys::Reflect::set(&js_sys::global(), &"__raftPlaygroundPanic".into(), &text.into());
}

fn describe(panic: &PanicHookInfo<'_>) -> String {
    let payload = panic.payload();
    let message = payload.downcast_ref::<String>().map(String::as_str).or(payload.downcast_ref::<&str>().copied());
    let lines: Vec<&str> = message.unwrap_or("no message").lines().map(str::trim).collect();
    let place = panic.location().map(|place| format!(" ({}:{})", place.file(), place.line()));
    lines.join(", ") + &place.unwrap_or_default()
}

#[cfg(not(target_arch = "wasm32"))]
fn call_until_panic(call: &mut dyn FnMut()) {
    let _ = std::panic::catch_unwind(std::panic::AssertUnwindSafe(call));
}

/// In WebAssembly a panic is a trap, which only JavaScript can catch. So the call goes through JavaScript.
#[cfg(target_arch = "wasm32")]
#[inline(never)]
fn call_until_panic(call: &mut dyn FnMut()) {
    use wasm_bindgen::prelude::*;

    #[wasm_bindgen]
    extern "C" {
        #[wasm_bindgen(catch, js_namespace = ["Function", "prototype", "call"], js_name = call)]
        fn call_from_js(call: &mut dyn FnMut()) -> Result<(), JsValue>;
    }

    // A trap leaves the stack pointer where it was. A function with a value on the stack restores it when it returns.
    let on_stack = 0_u8;
    let _ = call_from_js(&mut || call());
    std::hint::black_box(&on_stack);
}
