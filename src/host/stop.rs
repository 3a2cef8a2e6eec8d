//! Ends a long search early, at Ctrl-C or at its limit of memory, so that it can still report what it has found.

use std::fmt;
use std::process::ExitCode;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, LazyLock, OnceLock};
use std::time::{Duration, Instant};

use clap::Args;

use crate::host::memory::{self, MB};

/// What a shell reports for a program that was ended by SIGINT or SIGTERM.
pub(crate) const INTERRUPTED: u8 = 128 + 2;
const TERMINATED: u8 = 128 + 15;

/// Signals within this time count as one, because `timeout` and some wrappers deliver each signal twice.
const SAME_SIGNAL: Duration = Duration::from_millis(100);

static FIRST_INTERRUPT: OnceLock<Instant> = OnceLock::new();
static IS_TERMINATED: LazyLock<Arc<AtomicBool>> = LazyLock::new(Arc::default);

/// From now on the first Ctrl-C only asks the work to stop. The second one ends the program.
pub(crate) fn catch_interrupt() {
    // If this fails, the first Ctrl-C ends the program, as it does in other commands.
    let _ = ctrlc::set_handler(|| {
        if FIRST_INTERRUPT.get_or_init(Instant::now).elapsed() > SAME_SIGNAL {
            std::process::exit(INTERRUPTED.into());
        }
    });
}

pub(crate) fn is_interrupted() -> bool {
    FIRST_INTERRUPT.get().is_some()
}

/// From now on SIGTERM only asks the work to stop, which has to watch [`interruption`] for it.
pub(crate) fn catch_termination() {
    // If this fails, the signal ends the program, as it does in other commands.
    #[cfg(unix)]
    let _ = signal_hook::flag::register(signal_hook::consts::SIGTERM, Arc::clone(&IS_TERMINATED));
}

/// The signal that has asked the work to stop, if any.
pub(crate) fn interruption() -> Option<Signal> {
    if is_interrupted() {
        Some(Signal::Interrupt)
    } else if IS_TERMINATED.load(Ordering::Relaxed) {
        Some(Signal::Terminate)
    } else {
        None
    }
}

#[derive(Clone, Copy)]
pub(crate) enum Signal {
    Interrupt,
    Terminate,
}

impl Signal {
    pub(crate) fn exit_code(self) -> ExitCode {
        ExitCode::from(match self {
            Signal::Interrupt => INTERRUPTED,
            Signal::Terminate => TERMINATED,
        })
    }
}

impl fmt::Display for Signal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Signal::Interrupt => "Ctrl-C",
            Signal::Terminate => "SIGTERM",
        })
    }
}

// No doc comment: clap would use it as the description of each command that has this argument.
#[derive(Args)]
pub(crate) struct StopArgs {
    /// Memory limit, such as 512 or 2GB [default: 3/4 of total memory]
    #[arg(long, value_name = "MB", value_parser = super::amounts::megabytes)]
    max_memory: Option<u64>,
}

impl StopArgs {
    pub(crate) fn watch(&self) -> Stopper {
        catch_interrupt();
        Stopper { max_bytes: self.max_bytes(), stop: OnceLock::new() }
    }

    pub(crate) fn max_bytes(&self) -> u64 {
        let wanted = self.max_memory.map_or_else(memory::default_limit, |count| count.saturating_mul(MB));
        wanted.min(memory::highest_limit())
    }
}

/// Tells a search when to stop.
pub(crate) struct Stopper {
    pub(crate) max_bytes: u64,
    stop: OnceLock<Stop>,
}

impl Stopper {
    /// Whether to leave the rest of the work undone. Ask only if there is more work, because a yes also marks the
    /// result as incomplete.
    pub(crate) fn should_stop(&self) -> bool {
        self.should_stop_before(0)
    }

    /// The same for work that may need so many more bytes at once.
    pub(crate) fn should_stop_before(&self, growth: u64) -> bool {
        if is_interrupted() {
            self.stop.get_or_init(|| Stop::Interrupt);
        } else if memory::used() + growth > self.max_bytes {
            self.stop.get_or_init(|| Stop::Memory { max_bytes: self.max_bytes });
        }
        self.stopped().is_some()
    }

    /// Why work was left undone, if any was.
    pub(crate) fn stopped(&self) -> Option<Stop> {
        self.stop.get().copied()
    }

    /// The exit status of a search that has found no failure. One that has found a failure ends with 1, even if it was
    /// not complete.
    pub(crate) fn exit_code(&self) -> ExitCode {
        ExitCode::from(match self.stopped() {
            None => 0,
            Some(Stop::Memory { .. }) => 3,
            Some(Stop::Interrupt) => INTERRUPTED,
        })
    }
}

/// Why a search has stopped early.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Stop {
    Interrupt,
    Memory { max_bytes: u64 },
}

impl Stop {
    /// The value of the JSON field `stopped_early`.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Stop::Interrupt => "interrupt",
            Stop::Memory { .. } => "max-memory",
        }
    }
}

/// The start of a sentence.
impl fmt::Display for Stop {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Stop::Memory { max_bytes } = *self else { return f.write_str("Stopped early by Ctrl-C") };
        let source = if max_bytes == memory::highest_limit() { "half of `ulimit`" } else { "--max-memory" };
        write!(f, "Stopped early to stay within {} MB of memory ({source})", max_bytes / MB)
    }
}
