//! Shrinks a list of requests that is known to be a conflict. Both searches use this, each with its own test.

/// From a conflict of up to this many requests, they are removed one at a time.
const ONE_BY_ONE: usize = 300;

/// Removes every request without which the rest is still a conflict.
///
/// It tries to remove halves, then quarters and so on, so that a few needed requests among many cost only a few tests.
/// If `is_conflict` returns `None` because it has no steps left, the result is the smallest conflict so far.
pub(super) fn remove_needless(
    mut conflict: Vec<usize>,
    is_conflict: &mut dyn FnMut(&[usize]) -> Option<bool>,
) -> Vec<usize> {
    let mut chunk = conflict.len();
    while chunk > 1 {
        chunk = if conflict.len() <= ONE_BY_ONE { 1 } else { chunk.min(conflict.len()) / 2 };
        let mut start = 0;
        while start < conflict.len() {
            let end = conflict.len().min(start + chunk);
            let without_chunk = [&conflict[..start], &conflict[end..]].concat();
            match is_conflict(&without_chunk) {
                // The next chunk has moved up to `start`.
                Some(true) => conflict = without_chunk,
                Some(false) => start += chunk,
                None => return conflict,
            }
        }
    }
    conflict
}

/// The least count for which `is_true` holds. It must hold for `max_count`, which is not tested, and for every count
/// between the least and that.
///
/// This is a galloping search, which needs few tests if `guess` is close: it moves away from the guess in strides that
/// double, and continues as a binary search once it has passed the result.
pub(super) fn least_count(max_count: usize, guess: usize, mut is_true: impl FnMut(usize) -> bool) -> usize {
    // The result is in `low..=high`.
    let mut low = 0;
    let mut high = max_count;
    let mut probe = guess.min(max_count.saturating_sub(1));
    let mut stride = 1_usize;
    while low < high {
        if !(low..high).contains(&probe) {
            probe = low.midpoint(high);
            // Such a stride always leaves the range, so each further probe is a midpoint too.
            stride = max_count;
        }
        if is_true(probe) {
            high = probe;
            probe = probe.saturating_sub(stride);
        } else {
            low = probe + 1;
            probe += stride;
        }
        stride = max_count.min(2 * stride);
    }
    low
}
