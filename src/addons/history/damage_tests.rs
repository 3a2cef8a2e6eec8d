//! Damages valid files, and allows only the same verdict, a warning or a refusal.
//!
//! Some damage leaves a valid file that says something else, such as another digit in a value. The writer of the files
//! knows where that is so, and marks those parts. The reader is never asked.
//!
//! `DAMAGED=100000 cargo test --lib damage -- --nocapture` tries so many files of each format, and prints how they
//! ended.

use std::collections::BTreeMap;

use super::{HistoryFile, STEPS, Skipped};
use crate::check::linearizability::Judgement;
use crate::rng::{Purpose, Rng};

/// What stands between these two may be anything, so a change there can give another valid file.
const FREE: [char; 2] = ['«', '»'];

/// A read of this value makes a history not linearizable.
const NEVER_WRITTEN: usize = 999;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Format {
    Requests,
    Edn,
    Json,
    Log,
    Porcupine,
}

struct Draws(Rng, u64);

impl Draws {
    fn below(&mut self, bound: usize) -> usize {
        self.1 += 1;
        usize::try_from(self.0.below(Purpose::Fault, [self.1, 0], bound as u64)).expect("below a usize")
    }
}

/// A request to one of two keys. Its times are the numbers of its events.
struct Request {
    client: usize,
    key: usize,
    /// None for a read.
    written: Option<usize>,
    read: Option<usize>,
    /// `ok`, `fail` or `info`.
    end: &'static str,
    times: [usize; 2],
}

/// Three clients of a correct store. In every other history, the last read finds a value that nobody wrote.
fn history(draws: &mut Draws) -> Vec<Request> {
    let mut requests = Vec::<Request>::new();
    let mut values = [None; 2];
    let mut waiting = [None::<usize>; 3];
    let mut time = 0;
    while requests.len() < 8 || waiting.iter().any(Option::is_some) {
        let client = draws.below(3);
        time += 1;
        if let Some(place) = waiting[client].take() {
            let request = &mut requests[place];
            request.read = values[request.key];
            request.times[1] = time;
            if request.end == "ok" {
                values[request.key] = request.written.or(request.read);
            }
        } else if requests.len() < 8 {
            let key = draws.below(2);
            let written = (draws.below(2) == 0).then_some(10 + time);
            let end = ["ok", "ok", "ok", "ok", "fail", "info"][if requests.is_empty() { 0 } else { draws.below(6) }];
            waiting[client] = Some(requests.len());
            requests.push(Request { client, key, written, read: None, end, times: [time, 0] });
        }
    }
    let last_read = requests.iter_mut().rfind(|request| request.written.is_none() && request.end == "ok");
    if let Some(request) = last_read
        && draws.below(2) == 0
    {
        request.read = Some(NEVER_WRITTEN);
    }
    requests
}

fn own_line(request: &Request) -> String {
    let Request { client, key, written, read, end, times: [call, returned] } = request;
    let op = written.map_or("\"read\"".to_string(), |value| format!("\"write\",\"value\":«{value}»"));
    let result = match (*end, written, read) {
        ("ok", None, Some(value)) => format!("true,\"value\":«{value}»"),
        ("ok", None, None) => "false,\"error\":\"key not found\"".to_string(),
        ("ok", ..) => "true".to_string(),
        _ => "false,\"error\":\"timeout\"".to_string(),
    };
    format!(
        "{{\"client\":«{client}»,\"op\":{op},\"key\":\"«k{key}»\",\"call\":«{call}»,\"return\":«{returned}»,\"result\":{{\"ok\":{result}}}}}\n"
    )
}

fn event_line(format: Format, request: &Request, is_completion: bool) -> String {
    let Request { client, key, written, .. } = request;
    let kind = if is_completion { request.end } else { "invoke" };
    let index = request.times[usize::from(is_completion)];
    let nil = if format == Format::Json { "null" } else { "nil" };
    let read = if kind == "ok" { request.read } else { None };
    let value = match written {
        // The other event of a write repeats its value, so a change of one shows.
        Some(value) => value.to_string(),
        None => format!("«{}»", read.map_or(nil.to_string(), |value| value.to_string())),
    };
    let (f, porcupine_f) = if written.is_some() { ("write", "put") } else { ("read", "get") };
    match format {
        Format::Edn => {
            format!("{{:index {index}, :process {client}, :type :{kind}, :f :{f}, :value [{key} {value}]}}\n")
        }
        Format::Json => format!(
            "{{\"index\":{index},\"process\":\"c{client}\",\"type\":\"{kind}\",\"f\":\"{f}\",\"value\":[{key},{value}]}}\n"
        ),
        Format::Log => format!("INFO  jepsen.util - {client}\t:{kind}\t:{f}\t[{key} {value}]\n"),
        _ => format!("{{:process {client}, :type :{kind}, :f :{porcupine_f}, :key \"k{key}\", :value {value}}}\n"),
    }
}

/// The lines of a file, and what it has besides requests.
fn lines(format: Format, requests: &[Request]) -> (Vec<String>, Skipped) {
    if format == Format::Requests {
        return (requests.iter().map(own_line).collect(), Skipped::default());
    }
    let mut events: Vec<(&Request, bool)> =
        requests.iter().flat_map(|request| [(request, false), (request, true)]).collect();
    events.sort_by_key(|(request, is_completion)| request.times[usize::from(*is_completion)]);
    let mut lines: Vec<String> =
        events.iter().map(|(request, is_completion)| event_line(format, request, *is_completion)).collect();
    let nemesis = match format {
        Format::Json => "{\"process\":\"nemesis\",\"type\":\"info\",\"f\":\"start\"}\n",
        Format::Log => "INFO  jepsen.util - :nemesis\t:info\t:start\tnil\n",
        _ => "{:process :nemesis, :type :info, :f :start}\n",
    };
    lines.insert(3, nemesis.to_string());
    if format == Format::Log {
        lines.insert(5, "INFO  jepsen.core - Worker 2 done {:process 2 :type :ok :value 3 :f :read}\n".to_string());
    }
    (lines, Skipped { nemesis: 1, other_events: 0, other_lines: usize::from(format == Format::Log) })
}

/// Each letter of a file, and whether another one in its place could give a valid file.
fn letters(lines: &[String]) -> Vec<(char, bool)> {
    let mut is_free = false;
    let letter = |letter: char| {
        if FREE.contains(&letter) {
            is_free = letter == FREE[0];
            return None;
        }
        Some((letter, is_free))
    };
    lines.concat().chars().filter_map(letter).collect()
}

fn text(letters: &[(char, bool)]) -> String {
    letters.iter().map(|(letter, _)| letter).collect()
}

/// A kind of damage and the damaged file. None if that may be a valid file with another meaning.
fn damage(format: Format, lines: &[String], draws: &mut Draws) -> Option<(&'static str, String)> {
    let mut letters = letters(lines);
    let at = draws.below(letters.len());
    let new = (char::from(b"abcdefghijklmnopqrstuvwxyz0123456789"[draws.below(36)]), false);
    let touches_free = letters[at.saturating_sub(1)..letters.len().min(at + 2)].iter().any(|(_, is_free)| *is_free);
    let kind = match draws.below(6) {
        0..=2 if touches_free => return None,
        0 => {
            letters[at] = new;
            "a letter changed"
        }
        1 => {
            letters.insert(at, new);
            "a letter added"
        }
        2 => {
            letters.remove(at);
            "a letter lost"
        }
        3 => {
            let names = ["process", "type", "key", "value", "client", "op", "call", "return", "result", "error", "ok"];
            let name = names[draws.below(names.len())];
            let line = draws.below(lines.len());
            let other = [format!("{name}s"), name[1..].to_string(), "data".to_string()][draws.below(3)].clone();
            let mut lines = lines.to_vec();
            lines[line] = lines[line].contains(name).then(|| lines[line].replacen(name, &other, 1))?;
            letters = self::letters(&lines);
            "another name"
        }
        4 => {
            letters.truncate(at);
            let text = text(&letters);
            let last = text.rsplit('\n').next().unwrap_or_default();
            // A history can end after any event. In a log, the next one begins with its type.
            let has_event = last.contains("\t:") && !last.contains("nemesis");
            let is_still_valid = if format == Format::Log {
                !has_event || last.ends_with(']')
            } else {
                last.is_empty() || last.ends_with('}')
            };
            if is_still_valid {
                return None;
            }
            "cut off"
        }
        // Without an index, another order of events is another history.
        _ if matches!(format, Format::Log | Format::Porcupine) => return None,
        _ => {
            let count = lines.len();
            let mut lines = lines.to_vec();
            lines.swap(draws.below(count), draws.below(count));
            letters = self::letters(&lines);
            "another order"
        }
    };
    Some((kind, text(&letters)))
}

fn is_linearizable(file: &HistoryFile<'_>) -> bool {
    matches!(file.judge(STEPS), Judgement::Linearizable { .. })
}

#[test]
fn a_damaged_file_has_the_same_verdict_or_a_warning_or_is_refused() {
    let wanted: usize = std::env::var("DAMAGED").map_or(5_000, |text| text.parse().expect("a number"));
    for format in [Format::Requests, Format::Edn, Format::Json, Format::Log, Format::Porcupine] {
        let mut endings = BTreeMap::<_, usize>::new();
        let mut draws = Draws(Rng::new(format as u64), 0);
        while endings.values().sum::<usize>() < wanted {
            let requests = history(&mut draws);
            let (lines, skipped) = lines(format, &requests);
            let clean = text(&letters(&lines));
            let file = HistoryFile::parse("h", &clean, None).unwrap_or_else(|why| panic!("{why}\n{clean}"));
            let expected = requests.iter().all(|request| request.read != Some(NEVER_WRITTEN));
            assert_eq!((is_linearizable(&file), file.guesses()), (expected, vec![]), "{clean}");
            assert_eq!((file.operations.len() + file.failed, file.skipped), (requests.len(), skipped), "{clean}");
            for (kind, damaged) in (0..20).filter_map(|_| damage(format, &lines, &mut draws)) {
                let ending = match HistoryFile::parse("h", &damaged, None) {
                    Err(_) => "refused",
                    Ok(file) if !file.warnings.is_empty() => "warning",
                    Ok(file) => {
                        assert_eq!(is_linearizable(&file), expected, "{kind}:\n{damaged}\nwas:\n{clean}");
                        // An equal verdict can be luck, so no request may get lost, nor its answer.
                        let answers =
                            |file: &HistoryFile<'_>| file.operations.iter().filter(|it| it.returned.is_some()).count();
                        let answered = requests.iter().filter(|request| request.end == "ok").count();
                        let found = (file.operations.len() + file.failed, answers(&file));
                        assert_eq!(found, (requests.len(), answered), "{kind}:\n{damaged}\nwas:\n{clean}");
                        "same verdict"
                    }
                };
                *endings.entry((kind, ending)).or_default() += 1;
            }
        }
        println!("{format:?}: {endings:?}");
        let refused = endings.keys().filter(|(_, ending)| *ending == "refused").count();
        assert!(refused >= 5, "{format:?}: some kind of damage is never tried, or never noticed");
    }
}
