//! Measures the costs of time travel: the memory for an hour of virtual time, and the time to seek.
//!
//! - `history_idle`, `history_busy`: the megabytes that an hour of 5 Raft nodes takes, without requests and with 3 busy
//!   clients. The peers are the limits, 1 and 64.
//! - `seek_idle`, `seek_busy`: the 99th percentile of the milliseconds to seek to a random event and to read its view.
//!   The peer is the limit, 16.
//!
//! `benches/seek.mjs` measures the same as WebAssembly. The environment variables SECONDS and SEEKS set the amount of
//! work.

#![allow(clippy::float_arithmetic, clippy::cast_precision_loss)]

use std::alloc::{GlobalAlloc, Layout, System};
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Instant;

use raft_playground::internals::bench::{open_and_run, random_position};
use raft_playground::internals::methods::*;
use raft_playground::types::Span;

/// Counts the bytes in use.
struct CountingAllocator;

static IN_USE: AtomicUsize = AtomicUsize::new(0);

// SAFETY: every call goes to the system's allocator unchanged.
#[allow(unsafe_code)]
unsafe impl GlobalAlloc for CountingAllocator {
    unsafe fn alloc(&self, layout: Layout) -> *mut u8 {
        IN_USE.fetch_add(layout.size(), Ordering::Relaxed);
        unsafe { System.alloc(layout) }
    }

    unsafe fn dealloc(&self, place: *mut u8, layout: Layout) {
        IN_USE.fetch_sub(layout.size(), Ordering::Relaxed);
        unsafe { System.dealloc(place, layout) }
    }
}

#[global_allocator]
static ALLOCATOR: CountingAllocator = CountingAllocator;

fn main() {
    let seconds = from_env("SECONDS", 3_600);
    let seeks = from_env("SEEKS", 2_000);
    for (name, busy, max_megabytes) in [("idle", false, 1.0), ("busy", true, 64.0)] {
        let before = IN_USE.load(Ordering::Relaxed);
        let started = Instant::now();
        let mut run = open_and_run(1, busy, Span::secs(seconds));
        let built = started.elapsed();
        let megabytes = (IN_USE.load(Ordering::Relaxed) - before) as f64 / 1e6;
        report(&format!("history_{name} MB"), megabytes, max_megabytes);
        let mut times: Vec<f64> = (0..seeks)
            .map(|draw| {
                let steps = random_position(&run, draw);
                let started = Instant::now();
                run.seek(steps).expect("the event is in the run");
                std::hint::black_box(run.view(None));
                started.elapsed().as_secs_f64() * 1e3
            })
            .collect();
        times.sort_by(f64::total_cmp);
        report(&format!("seek_{name} ms"), times[times.len() * 99 / 100], 16.0);
        let (events, _) = run.end();
        let median = times[times.len() / 2];
        println!(
            "  {events} events in {built:.1?}; median seek {median:.2} ms, longest {:.2} ms",
            times[times.len() - 1]
        );
    }
}

fn from_env(name: &str, default: u64) -> u64 {
    std::env::var(name).ok().and_then(|text| text.parse().ok()).unwrap_or(default)
}

fn report(name: &str, ours: f64, peer: f64) {
    println!("bench {name} ours={ours:.2} peer={peer:.0} ratio={:.2}", ours / peer);
}
