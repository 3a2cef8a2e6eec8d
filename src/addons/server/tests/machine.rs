//! The store, and what it remembers of request IDs.

use super::put;
use crate::addons::server::machine::Machine;
use crate::addons::server::{ClientResult, RequestError, WITHOUT_ID};
use crate::kv::{Command, KvError, Request, Store};
use crate::rng::StableHasher;
use crate::types::Text;

fn answer(machine: &mut Machine, request: &Request) -> ClientResult {
    machine.apply(request).answer(request)
}

#[test]
fn equal_logs_give_equal_bytes_and_a_copy_stays_as_it_was() {
    let request = |n: u64| match format!("k{}", n * 7 % 40) {
        key if n.is_multiple_of(3) => Request::new(WITHOUT_ID, n, Command::Delete { key: key.as_str().into() }),
        key => put((n % 150) << 13, &key, "ü").for_store(n.is_multiple_of(5)),
    };
    let mut machine = Machine::default();
    for n in 0..100 {
        machine.apply(&request(n));
    }
    let copy = machine.clone();
    let bytes = machine.encode(&[]);
    let mut decoded = Machine::decode(&bytes).unwrap();
    (100..200).for_each(|n| assert_eq!(answer(&mut machine, &request(n)), answer(&mut decoded, &request(n))));
    assert_eq!((machine.encode(&[]), machine.pairs().count()), (decoded.encode(&[]), decoded.keys()));
    assert!(copy.encode(&[]) == bytes && machine.encode(&[]) != bytes);
    assert!((0..bytes.len()).all(|cut| Machine::decode(&bytes[..cut]).is_none()));
}

#[test]
fn an_id_is_remembered_for_a_million_writes_and_then_takes_no_memory() {
    // Advances the write counter, which is the first field of a snapshot, as if `count` writes had gone to other
    // shards. The IDs below are all in one shard.
    let skip = |machine: &Machine, count: u64| {
        let bytes = machine.encode(&[]);
        let (writes, rest) = postcard::take_from_bytes::<u64>(&bytes).unwrap();
        Machine::decode(&[&postcard::to_vec(&(writes + count)).unwrap(), rest].concat()).unwrap()
    };
    let mut machine = Machine::default();
    let first = put(0, "a", "1");
    assert_eq!(answer(&mut machine, &first), Ok(None));
    for other in [put(0, "a", "2"), put(0, "b", "1"), first.clone().for_store(true)] {
        assert_eq!(answer(&mut machine, &other), Err(RequestError::IdReused));
    }
    machine = skip(&machine, 999_999);
    for (id, expected) in [(1, Ok(None)), (2, Err(RequestError::Store(KvError::KeyExists("a".into()))))] {
        machine.apply(&put(id << 32, "a", "1"));
        assert_eq!(answer(&mut machine, &first), expected);
    }
    for id in 3..20 {
        machine = skip(&machine, 500_000);
        machine.apply(&put(id << 32, "a", "1"));
    }
    assert!(machine.encode(&[]).len() < 60, "two IDs are left");
}

#[test]
fn a_full_shard_answers_as_the_store_of_the_simulation() {
    let all = (0..).map(|n: u32| Text::from(n.to_string()));
    let keys: Vec<_> = all.filter(|key| StableHasher::of(key).is_multiple_of(1 << 14)).take(16).collect();
    let mut machine = Machine::default();
    let mut store = Store::default();
    for n in 0..2000_u64 {
        let [place, kind, ..] = StableHasher::of(&n).to_le_bytes();
        let key = keys[usize::from(place) % keys.len()].clone();
        let value = n.to_string().into();
        let command = if kind % 3 == 0 { Command::Delete { key } } else { Command::Put { key, value } };
        let request = Request::new(WITHOUT_ID, n, command).for_store(kind % 3 == 1);
        assert_eq!(answer(&mut machine, &request), store.execute(&request).map_err(RequestError::Store));
        keys.iter().for_each(|key| assert_eq!(machine.get(key), store.get(key).map_err(RequestError::Store)));
        assert_eq!(machine.keys(), store.iter().len());
    }
}

#[test]
fn the_parts_of_a_snapshot_add_up_to_its_data() {
    let mut machine = Machine::default();
    for id in 0..300 {
        machine.apply(&put(id, &(id % 200).to_string(), "value"));
    }
    for machine in [Machine::default(), machine] {
        assert_eq!(machine.encode_in_parts(&[]).flatten().collect::<Vec<_>>(), *machine.encode(&[]));
    }
}
