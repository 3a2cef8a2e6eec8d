//! Parts of the site that are made from files of the user, and made again whenever those change.

use std::path::PathBuf;
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::{Duration, UNIX_EPOCH};

use super::Part;
use crate::host::site::modified;

/// How often to look for changes. There are only a few files.
const POLL: Duration = Duration::from_millis(200);

pub(super) struct Watched {
    /// The heading above the errors, in the page.
    pub title: &'static str,
    latest: Arc<Mutex<Latest>>,
}

pub(super) struct Latest {
    /// From the last time that it worked.
    pub part: Part,
    /// Grows whenever the part is made, also from one start of the server to the next. Then the page reloads.
    pub version: u128,
    /// Why the part cannot be made now; empty if it can.
    pub errors: String,
}

impl Latest {
    fn new(part: Part) -> Latest {
        Latest { part, version: UNIX_EPOCH.elapsed().unwrap_or_default().as_millis(), errors: String::new() }
    }
}

impl Watched {
    /// Calls `make` now, and in a thread after each change in these files and folders.
    pub(super) fn start(
        title: &'static str,
        sources: Vec<PathBuf>,
        make: impl Fn() -> Result<Part, String> + Send + 'static,
    ) -> Result<Watched, String> {
        let read_times = move || sources.iter().flat_map(|path| modified(path)).collect::<Vec<_>>();
        let mut times = read_times();
        let latest = Arc::new(Mutex::new(Latest::new(make()?)));
        let watched = Watched { title, latest: latest.clone() };
        std::thread::spawn(move || {
            loop {
                std::thread::sleep(POLL);
                let new_times = read_times();
                if new_times == times {
                    continue;
                }
                times = new_times;
                let result = make().inspect_err(|errors| eprintln!("{errors}"));
                let mut latest = latest.lock().expect("no thread panics with the lock");
                match result {
                    Ok(part) => *latest = Latest::new(part),
                    Err(errors) => latest.errors = errors,
                }
            }
        });
        Ok(watched)
    }

    pub(super) fn latest(&self) -> MutexGuard<'_, Latest> {
        self.latest.lock().expect("no thread panics with the lock")
    }
}
