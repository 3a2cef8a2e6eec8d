//! Sorting that adds little code to the WebAssembly packages.
//!
//! The standard library compiles about 5 KB for each type and each comparison. In wasm, all callers share one small
//! merge sort of positions. Natively these are the methods of the standard library.

use std::cmp::Ordering;

const SHARES_CODE: bool = cfg!(target_arch = "wasm32");

/// Sorts a slice.
pub(crate) trait CompactSort<T> {
    /// As `sort_unstable`, for a type whose equal values cannot be told apart.
    fn compact_sort(&mut self)
    where
        T: Ord;

    /// As `sort_by_key`: equal items keep their order.
    fn compact_sort_by_key<K: Ord>(&mut self, key: impl Fn(&T) -> K);
}

impl<T> CompactSort<T> for [T] {
    fn compact_sort(&mut self)
    where
        T: Ord,
    {
        if SHARES_CODE { sort_by_positions(self, T::cmp) } else { self.sort_unstable() }
    }

    fn compact_sort_by_key<K: Ord>(&mut self, key: impl Fn(&T) -> K) {
        if SHARES_CODE { sort_by_positions(self, |a, b| key(a).cmp(&key(b))) } else { self.sort_by_key(key) }
    }
}

fn sort_by_positions<T>(items: &mut [T], compare: impl Fn(&T, &T) -> Ordering) {
    for (place, other) in swaps(items.len(), &|a, b| compare(&items[a], &items[b])).into_iter().enumerate() {
        items.swap(place, other);
    }
}

/// For each position in turn, the position to swap it with, so that the items end up sorted.
fn swaps(count: usize, compare: &dyn Fn(usize, usize) -> Ordering) -> Vec<usize> {
    let mut from: Vec<usize> = (0..count).collect();
    merge_sort(&mut from, &mut vec![0; count / 2], compare);
    for place in 0..count {
        // An item before this place was swapped away already.
        while from[place] < place {
            from[place] = from[from[place]];
        }
    }
    from
}

/// `spare` has room for half of the positions.
fn merge_sort(positions: &mut [usize], spare: &mut [usize], compare: &dyn Fn(usize, usize) -> Ordering) {
    let middle = positions.len() / 2;
    if middle == 0 {
        return;
    }
    merge_sort(&mut positions[..middle], spare, compare);
    merge_sort(&mut positions[middle..], spare, compare);
    spare[..middle].copy_from_slice(&positions[..middle]);
    let (mut left, mut right) = (0, middle);
    while left < middle {
        let takes_right = right < positions.len() && compare(positions[right], spare[left]).is_lt();
        positions[left + right - middle] = if takes_right { positions[right] } else { spare[left] };
        if takes_right { right += 1 } else { left += 1 }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::rng::{Purpose, Rng};

    #[test]
    fn sorting_by_positions_is_a_stable_sort() {
        for count in 0..100 {
            let mut items: Vec<_> =
                (0..count).map(|at| (Rng::new(count).below(Purpose::Fault, [at, 0], 9), at)).collect();
            let mut expected = items.clone();
            expected.sort_by_key(|(key, _)| *key);
            sort_by_positions(&mut items, |a, b| a.0.cmp(&b.0));
            assert_eq!(items, expected);
        }
    }
}
