//! The room server's folder: what it keeps, and what it does with damaged and foreign files.

use std::collections::BTreeMap;

use tempfile::TempDir;

use super::*;
use crate::addons::room::wire::File;

fn open(folder: &Path) -> Result<(Store, Loaded<String>), String> {
    Store::open(folder)
}

/// With a definition and the rooms AAAA and BBBB. Also returns the key.
fn filled() -> (TempDir, String) {
    let folder = TempDir::new().unwrap();
    let (store, loaded) = open(folder.path()).unwrap();
    assert_eq!(loaded.warnings, []);
    let (definitions, _) = loaded.definitions.apply(&[File { name: "mine".into(), text: "seed = 2".into() }]).unwrap();
    store.save_definitions(&definitions).unwrap();
    for (code, room) in [("BBBB", "old"), ("BBBB", "second"), ("AAAA", "first"), ("CCCC", "gone")] {
        store.save_room(code, &room, 1).unwrap();
    }
    store.remove_room("CCCC").unwrap();
    (folder, loaded.key)
}

/// Which of the key, the definition and the two rooms of [`filled`] are there.
fn kept(loaded: &Loaded<String>, key: &str) -> [bool; 4] {
    let has = |code: &str, room: &str| loaded.rooms.contains(&(code.into(), room.into()));
    [loaded.key == key, loaded.definitions.text("mine", None).is_ok(), has("AAAA", "first"), has("BBBB", "second")]
}

fn contents(folder: &Path) -> BTreeMap<PathBuf, Vec<u8>> {
    let paths = [folder, &folder.join(ROOMS)].map(|folder| files::list(folder).unwrap()).concat();
    paths.into_iter().filter_map(|path| Some((path.clone(), fs::read(path).ok()?))).collect()
}

#[test]
fn what_was_saved_is_there_after_a_restart_and_what_was_half_written_is_gone() {
    let (folder, key) = filled();
    fs::write(folder.path().join("notes.txt"), "mine").unwrap();
    let before = contents(folder.path());
    for name in [".raft-partial-1", "rooms/.raft-partial-2"] {
        fs::write(folder.path().join(name), "{").unwrap();
    }
    let (store, loaded) = open(folder.path()).unwrap();
    assert_eq!((kept(&loaded, &key), loaded.rooms.len(), loaded.warnings.len()), ([true; 4], 2, 0));
    drop(store);
    assert_eq!(contents(folder.path()), before);
}

#[test]
fn two_room_servers_cannot_share_a_folder() {
    let folder = TempDir::new().unwrap();
    let first = open(folder.path()).unwrap();
    assert!(open(folder.path()).err().unwrap().starts_with("another room server "));
    drop(first);
    assert!(open(folder.path()).is_ok());
}

#[test]
fn a_damaged_file_is_kept_aside_and_the_rest_lives_on() {
    let damages: [fn(&mut Vec<u8>); 5] = [
        |bytes| bytes.truncate(bytes.len() / 2),
        |bytes| *bytes.iter_mut().rev().find(|byte| byte.is_ascii_alphanumeric()).unwrap() ^= 1,
        Vec::clear,
        |bytes| *bytes = b"\xff\0 not JSON".to_vec(),
        |bytes| *bytes = b"{}".to_vec(),
    ];
    for (at, name) in [KEY_FILE, DEFINITIONS_FILE, "rooms/AAAA.json"].into_iter().enumerate() {
        let (folder, key) = filled();
        let path = folder.path().join(name);
        let whole = fs::read(&path).unwrap();
        for (damage, number) in damages.iter().zip(1..) {
            let mut bytes = whole.clone();
            damage(&mut bytes);
            fs::write(&path, &bytes).unwrap();
            let (_, loaded) = open(folder.path()).unwrap();
            assert_eq!(kept(&loaded, &key), [0, 1, 2, 3].map(|each| each != at), "{name} {number}");
            let aside = format!("{name}.damaged-{number}");
            assert!(matches!(&loaded.warnings[..], [only] if only.text.contains(aside.trim_start_matches("rooms/"))));
            assert_eq!(fs::read(folder.path().join(aside)).unwrap(), bytes);
        }
        assert_eq!(open(folder.path()).unwrap().1.warnings, []);
    }
}

#[test]
fn a_damaged_format_number_is_no_newer_format() {
    let (folder, key) = filled();
    let path = folder.path().join(DEFINITIONS_FILE);
    fs::write(&path, fs::read_to_string(&path).unwrap().replacen(r#""format":1"#, r#""format":9"#, 1)).unwrap();
    let (_, loaded) = open(folder.path()).unwrap();
    assert_eq!(kept(&loaded, &key), [true, false, true, true]);
    assert!(matches!(&loaded.warnings[..], [only] if only.text.contains("is damaged")));
}

#[test]
fn a_file_gets_the_oldest_format_that_its_slides_need() {
    let (folder, _) = filled();
    let stored_format = || {
        let text = fs::read_to_string(folder.path().join(DEFINITIONS_FILE)).unwrap();
        serde_json::from_str::<Stored<'_>>(&text).unwrap().format
    };
    assert_eq!(stored_format(), 1);
    for (keys, format) in [("", 2), ("diagram = 'roles'\nanswer = 'Yes.'", 3)] {
        let (store, loaded) = open(folder.path()).unwrap();
        let talk = File { name: "talk".into(), text: format!("[[part]]\nslide = 'Hello.'\n{keys}") };
        let (definitions, _) = loaded.definitions.apply(&[talk]).unwrap();
        store.save_definitions(&definitions).unwrap();
        assert_eq!(stored_format(), format);
        drop(store);
        let (_, loaded) = open(folder.path()).unwrap();
        assert_eq!(loaded.definitions.program("talk", None), definitions.program("talk", None));
    }
}

#[test]
fn a_whole_file_of_another_version_stays_where_it_is() {
    for (format, why) in [(1, "invalid type"), (4, "it has format 4")] {
        let (folder, key) = filled();
        let text = format!(r#"{{"format":{format},"sha256":"{}","state":7}}"#, sha256_hex(&format!("{format} 7")));
        fs::write(folder.path().join("rooms/AAAA.json"), &text).unwrap();
        let before = contents(folder.path());
        let (_, loaded) = open(folder.path()).unwrap();
        assert_eq!((kept(&loaded, &key), contents(folder.path())), ([true, true, false, true], before));
        assert!(
            matches!(&loaded.warnings[..], [only] if only.text.contains("skipped room AAAA") && only.text.contains(why))
        );

        fs::write(folder.path().join(DEFINITIONS_FILE), &text).unwrap();
        fs::write(folder.path().join(KEY_FILE), "of another form").unwrap();
        let before = contents(folder.path());
        let refusal = open(folder.path()).err().unwrap();
        assert!(refusal.contains("definitions.json is intact") && refusal.contains(why), "{refusal}");
        assert_eq!(contents(folder.path()), before);
    }
}

#[test]
#[cfg(target_os = "linux")]
fn a_full_disk_is_one_sentence_and_leaves_the_old_file_whole() {
    use std::io::Write;

    let (folder, _) = filled();
    let before = contents(folder.path());
    let path = folder.path().join(DEFINITIONS_FILE);
    let fill = |mut file: &fs::File| file.write_all(b"{\"form").and_then(|()| fs::write("/dev/full", "at"));
    let why = cannot_save(&path, &files::replace_with(&path, fill).err().unwrap());
    assert!(why.text.ends_with("definitions.json (the disk is full): free some disk space and try again"));
    assert_eq!(contents(folder.path()), before);
}

#[test]
fn a_file_in_place_of_the_folder_is_refused() {
    let (folder, _) = filled();
    let why = open(&folder.path().join(KEY_FILE)).err().unwrap();
    assert!(why.contains("as the state directory (a file is in the way of a directory)"), "{why}");
}

#[test]
#[cfg(unix)]
fn the_key_is_random_and_only_its_owner_can_read_the_state() {
    use std::os::unix::fs::PermissionsExt;

    let mode = |path: &Path| fs::metadata(path).unwrap().permissions().mode() & 0o777;
    let (used, key) = filled();
    files::keep_private(&used.path().join(KEY_FILE), 0o644).unwrap();
    files::keep_private(used.path(), 0o755).unwrap();
    open(used.path()).unwrap();
    assert!(contents(used.path()).keys().all(|path| mode(path) == 0o600));
    assert_eq!(mode(used.path()), 0o755, "it may have other files of the user");
    let new = used.path().join("a/b");
    let (_, loaded) = open(&new).unwrap();
    assert_eq!([&new, &new.join(ROOMS), &new.join(KEY_FILE)].map(|path| mode(path)), [0o700, 0o700, 0o600]);
    assert!(loaded.key != key && key.len() == 48);
}
