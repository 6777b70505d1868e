//! Delays the signals that would end the process while it has a temporary file.

use signal_hook::consts;
use signal_hook::flag::{register_conditional_default, register_usize};
use signal_hook::low_level::emulate_default_handler;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::sync::{Arc, LazyLock, Mutex, PoisonError};
use std::{fs, io};

/// Only Linux tells safe code whether `nohup` has made the process ignore a hangup.
const SIGNALS: &[i32] = &[
    consts::SIGINT,
    consts::SIGTERM,
    #[cfg(target_os = "linux")]
    consts::SIGHUP,
];

/// The state that the signal handlers share with the thread that writes.
struct Interrupts {
    /// True while a signal may end the process at once.
    are_allowed: Arc<AtomicBool>,
    /// The signal that has arrived, or 0.
    pending: Arc<AtomicUsize>,
}

/// Lets an interrupt end the process only after `work`, which then has removed its temporary file.
pub fn without_interruption(work: impl FnOnce() -> io::Result<()>) -> io::Result<()> {
    static INTERRUPTS: LazyLock<Mutex<Interrupts>> = LazyLock::new(|| {
        let (are_allowed, pending) = (Arc::new(AtomicBool::new(true)), Arc::default());
        for signal in SIGNALS.iter().copied().filter(|signal| !is_ignored(*signal)) {
            // Without the handlers, a signal ends the process at once.
            let _ = register_usize(signal, Arc::clone(&pending), signal as usize)
                .and_then(|_| register_conditional_default(signal, Arc::clone(&are_allowed)));
        }
        Mutex::new(Interrupts { are_allowed, pending })
    });

    let interrupts = INTERRUPTS.lock().unwrap_or_else(PoisonError::into_inner);
    interrupts.are_allowed.store(false, Ordering::SeqCst);
    let result = work();
    interrupts.are_allowed.store(true, Ordering::SeqCst);

    match interrupts.pending.load(Ordering::SeqCst) {
        0 => result,
        signal => emulate_default_handler(signal as i32),
    }
}

/// True if the parent has made this process ignore a signal, which a handler would undo.
fn is_ignored(signal: i32) -> bool {
    let status = fs::read_to_string("/proc/self/status").unwrap_or_default();
    let mask = status.lines().find_map(|line| line.strip_prefix("SigIgn:"));
    let mask = mask.and_then(|mask| u64::from_str_radix(mask.trim(), 16).ok());
    mask.is_some_and(|mask| mask & (1 << (signal - 1)) != 0)
}
