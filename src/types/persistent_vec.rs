//! A vector whose copies share memory.
//!
//! Time travel keeps many copies of a node's log, and most of them differ only at the end. So this vector stores values
//! in chunks that copies share. To copy 100,000 values, it copies a few hundred pointers. Reading and appending are
//! almost as fast as in a `Vec`.

use std::hash::{Hash, Hasher};
use std::sync::Arc;

/// The number of values in a chunk, and of chunks in a block.
const SIZE: usize = 64;

/// A vector whose copies share memory, so cloning is cheap.
// The values are in `blocks`, then in `chunks`, then in `tail`.
#[derive(Clone, Debug)]
pub struct PersistentVec<T> {
    /// Blocks of [`SIZE`] chunks.
    blocks: Vec<Arc<[Arc<[T]>]>>,
    /// Chunks of [`SIZE`] values. Always fewer than a block has.
    chunks: Vec<Arc<[T]>>,
    /// The last values. Always fewer than a chunk has.
    tail: Vec<T>,
}

impl<T> Default for PersistentVec<T> {
    fn default() -> Self {
        PersistentVec { blocks: Vec::new(), chunks: Vec::new(), tail: Vec::new() }
    }
}

impl<T> PersistentVec<T> {
    /// The number of values in blocks and chunks: the index at which the tail begins.
    fn tail_start(&self) -> usize {
        (self.blocks.len() * SIZE + self.chunks.len()) * SIZE
    }

    /// The number of values.
    #[allow(clippy::len_without_is_empty, reason = "it is public only for benchmarks")]
    pub fn len(&self) -> usize {
        self.tail_start() + self.tail.len()
    }

    /// The value at an index.
    #[inline]
    pub(crate) fn get(&self, index: usize) -> Option<&T> {
        let start = self.tail_start();
        if index >= start { self.tail.get(index - start) } else { self.get_shared(index) }
    }

    /// The value at an index before the tail. Apart from this rare case, [`Self::get`] is short enough to be inlined.
    #[cfg_attr(not(target_arch = "wasm32"), inline(never))]
    fn get_shared(&self, index: usize) -> Option<&T> {
        let chunk = index / SIZE;
        match self.blocks.get(chunk / SIZE) {
            Some(block) => block[chunk % SIZE].get(index % SIZE),
            None => self.chunks[chunk - self.blocks.len() * SIZE].get(index % SIZE),
        }
    }

    /// The last value.
    pub fn last(&self) -> Option<&T> {
        self.tail.last().or_else(|| self.get(self.len().checked_sub(1)?))
    }

    /// The values from an index to the end.
    pub(crate) fn range(&self, from: usize) -> impl DoubleEndedIterator<Item = &T> + ExactSizeIterator {
        (from.min(self.len())..self.len()).map(|index| self.get(index).expect("the index is below the length"))
    }

    /// All values.
    pub(crate) fn iter(&self) -> impl DoubleEndedIterator<Item = &T> + ExactSizeIterator {
        self.range(0)
    }

    /// The index of the first value for which `pred` is false. Works like `slice::partition_point`.
    pub(crate) fn partition_point(&self, pred: impl Fn(&T) -> bool) -> usize {
        let mut low = 0;
        let mut high = self.len();
        while low < high {
            let middle = low.midpoint(high);
            if self.get(middle).is_some_and(&pred) { low = middle + 1 } else { high = middle }
        }
        low
    }
}

impl<T: Clone> PersistentVec<T> {
    /// Appends a value.
    pub(crate) fn push(&mut self, value: T) {
        self.tail.push(value);
        if self.tail.len() == SIZE {
            // Draining keeps the memory of the tail for the next chunk.
            self.chunks.push(self.tail.drain(..).collect());
            if self.chunks.len() == SIZE {
                self.blocks.push(self.chunks.drain(..).collect());
            }
        }
    }

    /// Copies up to `count` values, beginning at an index.
    pub(crate) fn slice(&self, from: usize, count: usize) -> Arc<[T]> {
        let to = self.len().min(from.saturating_add(count));
        match from.checked_sub(self.tail_start()) {
            // Most callers ask for the latest values.
            Some(start) if from < to => self.tail[start..to - self.tail_start()].into(),
            _ => self.range(from).take(count).cloned().collect(),
        }
    }

    /// Moves the last chunk back into the empty tail.
    fn reopen_last_chunk(&mut self) {
        if self.chunks.is_empty() {
            self.chunks = self.blocks.pop().map_or_else(Vec::new, |block| block.to_vec());
        }
        self.tail = self.chunks.pop().map_or_else(Vec::new, |chunk| chunk.to_vec());
    }

    /// Keeps only the first `len` values.
    pub fn truncate(&mut self, len: usize) {
        while self.len() > len {
            if self.tail.is_empty() {
                self.reopen_last_chunk();
            }
            self.tail.truncate(len.saturating_sub(self.tail_start()));
        }
    }

    /// Removes the first `count` values.
    pub(crate) fn remove_first(&mut self, count: usize) {
        // The shortcut only saves allocations.
        if self.tail_start() == 0 {
            self.tail.drain(..count.min(self.tail.len()));
        } else {
            *self = self.range(count).cloned().collect();
        }
    }

    /// The value at an index, for changing it. Other copies of the vector keep the old value.
    pub(crate) fn get_mut(&mut self, index: usize) -> Option<&mut T> {
        if let Some(index) = index.checked_sub(self.tail_start()) {
            return self.tail.get_mut(index);
        }
        let chunk = index / SIZE;
        let in_blocks = self.blocks.len() * SIZE;
        let chunk = match self.blocks.get_mut(chunk / SIZE) {
            Some(block) => &mut Arc::make_mut(block)[chunk % SIZE],
            None => &mut self.chunks[chunk - in_blocks],
        };
        Arc::make_mut(chunk).get_mut(index % SIZE)
    }
}

impl<T: Eq> PersistentVec<T> {
    /// Saves memory: where this vector and `other` have equal blocks or chunks at the same index, both use the same
    /// memory afterwards. Comparing memory that they share already costs almost nothing.
    pub(crate) fn share(&mut self, other: &Self) {
        share_equal(&mut self.blocks, &other.blocks);
        // Otherwise, chunks at the same index have different positions in the two vectors.
        if self.blocks.len() == other.blocks.len() {
            share_equal(&mut self.chunks, &other.chunks);
        }
    }
}

fn share_equal<T: Eq>(own: &mut [Arc<[T]>], other: &[Arc<[T]>]) {
    for (own, other) in own.iter_mut().zip(other) {
        if *own == *other {
            own.clone_from(other);
        }
    }
}

impl<T: Clone> Extend<T> for PersistentVec<T> {
    fn extend<I: IntoIterator<Item = T>>(&mut self, values: I) {
        values.into_iter().for_each(|value| self.push(value));
    }
}

impl<T: Clone> FromIterator<T> for PersistentVec<T> {
    fn from_iter<I: IntoIterator<Item = T>>(values: I) -> Self {
        let mut all = PersistentVec::default();
        all.extend(values);
        all
    }
}

impl<T: PartialEq> PartialEq for PersistentVec<T> {
    fn eq(&self, other: &Self) -> bool {
        self.len() == other.len() && self.iter().eq(other.iter())
    }
}

impl<T: Eq> Eq for PersistentVec<T> {}

/// Same hash as a `Vec` of the same values.
impl<T: Hash> Hash for PersistentVec<T> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        state.write_usize(self.len());
        self.iter().for_each(|value| value.hash(state));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::rng::StableHasher;

    /// Lengths around the sizes of a chunk and a block.
    const LENGTHS: [usize; 10] = [0, 1, 63, 64, 65, 127, 4_095, 4_096, 4_097, 8_300];

    fn counted(len: usize) -> PersistentVec<usize> {
        (0..len).collect()
    }

    #[test]
    fn it_behaves_like_a_vec() {
        for len in LENGTHS {
            let persistent = counted(len);
            let vec = (0..len).collect::<Vec<usize>>();
            assert_eq!(persistent.len(), len);
            assert!(persistent.iter().eq(vec.iter()) && persistent.iter().rev().eq(vec.iter().rev()), "{len}");
            assert_eq!((persistent.last(), persistent.get(len)), (vec.last(), None));
            // `Vec` hashes plain numbers as one run of bytes, so compare hashes of another type.
            let some_persistent: PersistentVec<_> = (0..len).map(Some).collect();
            let some_vec: Vec<_> = (0..len).map(Some).collect();
            assert_eq!(StableHasher::of(&some_persistent), StableHasher::of(&some_vec));
            assert!(persistent.range(len / 2).eq(vec[len / 2..].iter()));
            for from in [0, len / 2, len.saturating_sub(1), len, len + 1] {
                let expected: Vec<usize> = (from..len).take(70).collect();
                assert_eq!(*persistent.slice(from, 70), expected, "{from} of {len}");
            }
            assert_eq!(persistent.partition_point(|value| *value < 70), len.min(70));
        }
    }

    #[test]
    fn it_can_be_truncated_to_any_length_and_then_grow_again() {
        for len in LENGTHS {
            for cut in LENGTHS {
                let mut values = counted(len);
                values.truncate(cut);
                assert_eq!(values, counted(len.min(cut)), "{len} cut to {cut}");
                values.push(len.min(cut));
                assert_eq!(values, counted(len.min(cut) + 1));
            }
        }
    }

    #[test]
    fn any_number_of_values_can_be_removed_from_its_start() {
        for len in LENGTHS {
            for count in LENGTHS {
                let mut values = counted(len);
                values.remove_first(count);
                assert!(values.iter().copied().eq(count..len), "{count} of {len}");
            }
        }
    }

    #[test]
    fn equal_parts_of_two_vectors_can_share_memory() {
        let same = |one: &PersistentVec<usize>, other: &PersistentVec<usize>, index| {
            std::ptr::eq(one.get(index).expect("a value"), other.get(index).expect("a value"))
        };
        for len in LENGTHS {
            let one = counted(len + 10);
            let mut other = counted(len);
            other.share(&one);
            assert_eq!(other, counted(len), "the values stay the same");
            // Chunks are not compared if one vector has more blocks.
            let blocks_only = one.blocks.len() > other.blocks.len();
            let shared = if blocks_only { other.blocks.len() * SIZE * SIZE } else { other.tail_start() };
            assert!((0..len).filter(|index| same(&one, &other, *index)).eq(0..shared), "{len}");
        }
        let one = counted(8_300);
        let mut other = counted(8_300);
        for index in [5_000, 8_200] {
            *other.get_mut(index).expect("a value") = 7;
        }
        let before = other.clone();
        other.share(&one);
        assert_eq!(other, before, "different values stay different");
        assert_eq!([0, 4_096, 8_192].map(|index| same(&one, &other, index)), [true, false, false]);
    }

    #[test]
    fn changing_a_copy_does_not_change_the_original() {
        for index in LENGTHS.into_iter().filter(|index| *index < 8_300) {
            let original = counted(8_300);
            let mut changed = original.clone();
            *changed.get_mut(index).expect("a value") = 7_777_777;
            assert_eq!(original, counted(8_300));
            assert_eq!(changed.get(index), Some(&7_777_777));
            assert_eq!(changed.iter().zip(original.iter()).filter(|(one, other)| one != other).count(), 1);
        }
        assert_eq!(counted(70).get_mut(70), None);
    }
}
