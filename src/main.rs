//! The command line program; see `src/cli/`.

fn main() -> std::process::ExitCode {
    raft_playground::main()
}

/// The commands watch their memory and stop with a result, but they look only between slices of their work. If one
/// slice asks for more than the system grants, Rust would abort the program. This allocator ends it with an error
/// instead. It is no part of the library, whose users choose their own.
#[cfg(not(target_arch = "wasm32"))]
mod allocator {
    use std::alloc::{GlobalAlloc, Layout, System};
    use std::io::Write;
    use std::sync::atomic::{AtomicBool, Ordering};

    use mimalloc::MiMalloc;

    /// That of every command that a limit has stopped.
    const EXIT_STATUS: i32 = 2;
    const MESSAGE: &str = "raft-playground: out of memory: try a smaller input, \
                           or raise the memory limit if you set one with `ulimit`\n";

    struct ExitingAllocator;

    #[global_allocator]
    static ALLOCATOR: ExitingAllocator = ExitingAllocator;

    // SAFETY: every call goes unchanged to the same allocator, and so does its result unless the process ends.
    #[allow(unsafe_code)]
    unsafe impl GlobalAlloc for ExitingAllocator {
        #[inline]
        unsafe fn alloc(&self, layout: Layout) -> *mut u8 {
            exit_if_null(unsafe { backend().alloc(layout) })
        }

        #[inline]
        unsafe fn alloc_zeroed(&self, layout: Layout) -> *mut u8 {
            exit_if_null(unsafe { backend().alloc_zeroed(layout) })
        }

        #[inline]
        unsafe fn realloc(&self, pointer: *mut u8, layout: Layout, size: usize) -> *mut u8 {
            exit_if_null(unsafe { backend().realloc(pointer, layout, size) })
        }

        #[inline]
        unsafe fn dealloc(&self, pointer: *mut u8, layout: Layout) {
            unsafe { backend().dealloc(pointer, layout) }
        }
    }

    /// The allocator that does the work. It is the same for the whole life of the process.
    ///
    /// mimalloc is faster, because threads of an exploration can free each other's memory without waiting. But it maps
    /// 128 MB or more at a time and grows a table by copying it, so it can reach a `ulimit` while less than half of
    /// that is resident. The commands watch only their resident memory, and would not stop in time.
    #[inline]
    fn backend() -> &'static dyn GlobalAlloc {
        if has_memory_ulimit() { &System } else { &MiMalloc }
    }

    /// Whether `ulimit -d` or `ulimit -v` was in force at the first allocation. Nothing here may allocate.
    #[cfg(target_os = "linux")]
    #[inline]
    fn has_memory_ulimit() -> bool {
        use std::sync::LazyLock;

        use rlimit::Resource;

        static IS_LIMITED: LazyLock<bool> = LazyLock::new(|| {
            let is_limited = |resource: Resource| resource.get_soft().is_ok_and(|limit| limit != rlimit::INFINITY);
            is_limited(Resource::DATA) || is_limited(Resource::AS)
        });
        *IS_LIMITED
    }

    /// Only on Linux do the commands take `ulimit` into account.
    #[cfg(not(target_os = "linux"))]
    fn has_memory_ulimit() -> bool {
        false
    }

    #[inline]
    fn exit_if_null(pointer: *mut u8) -> *mut u8 {
        if pointer.is_null() {
            exit_without_memory();
        }
        pointer
    }

    /// Nothing here may allocate.
    #[cold]
    fn exit_without_memory() -> ! {
        static IS_REPORTED: AtomicBool = AtomicBool::new(false);
        // Several threads can run out at once. The lock makes the others wait until the message is complete.
        let mut stderr = std::io::stderr().lock();
        if !IS_REPORTED.swap(true, Ordering::Relaxed) {
            drop(stderr.write_all(MESSAGE.as_bytes()));
        }
        std::process::exit(EXIT_STATUS)
    }
}
