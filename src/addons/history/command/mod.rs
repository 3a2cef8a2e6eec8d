//! `raft-playground check`: whether the answers that clients got are linearizable.

mod budget;

use std::process::ExitCode;
use std::time::{Duration, Instant};

use crate::addons::history::{Checked, FORMAT, FittingInitial, HistoryFile, MAX_MEGABYTES, Refusal, STEPS};
use crate::check::linearizability::{Judgement, KeyStatus, Limit, Refutation, Resource, Store, Verdicts};
use crate::host::file_kind::FileKind;
use crate::host::memory::MB;
use crate::host::{input, output};
use crate::playground::Playground;
use crate::playground::timeline::RequestRow;
use crate::sim::Refused;
use crate::types::Span;
use budget::Budget;
use clap::Args;
use clap::builder::PossibleValue;
use serde::Serialize;
use serde_json::{Value, json};

const HISTORY_INPUT: input::Kind = input::Kind {
    expected: "a history file, such as one from `run --history` or Jepsen",
    max_megabytes: MAX_MEGABYTES,
    own: &[FileKind::History, FileKind::OtherJson],
};

const EXAMPLES: &str = "\
A history is linearizable if a single server, handling one request at a time, could have
given the same responses. The file format is detected automatically: one JSON object per
request, Jepsen events (EDN, JSON or log lines), or Porcupine's EDN lines.

Examples:
  raft-playground run partition --history history.jsonl
  raft-playground check history.jsonl
  raft-playground check --model kv etcd.jsonl
  raft-playground check store/latest/history.edn
  raft-playground check --initial 0 --time-limit 30s history.edn

Exit codes:
  0  linearizable
  1  not linearizable
  2  invalid input, or undecided because the file is ambiguous or the search reached a limit";

#[derive(Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct Check {
    /// History file, or `-` for stdin
    #[arg(value_name = "HISTORY")]
    file: String,
    /// Data model to check against [default: create, unless the file needs another model]
    #[arg(long, value_parser = [
        PossibleValue::new("register").help("read, write and compare-and-set"),
        PossibleValue::new("kv").help("get, put (overwrites), append, delete and compare-and-set"),
        PossibleValue::new("create").help("get, put (rejected if the key already has a value) and delete"),
    ])]
    model: Option<String>,
    /// Maximum number of search steps per key
    #[arg(long, value_name = "N", default_value_t = STEPS)]
    steps: u64,
    /// Time limit, such as 30s, including the search for a minimal conflict
    #[arg(long, value_name = "TIME")]
    time_limit: Option<String>,
    /// Initial value of every key [default: none]
    #[arg(long, value_name = "VALUE", allow_negative_numbers = true)]
    initial: Option<String>,
    /// Like `--model kv`, but a delete succeeds only if the key has a value
    #[arg(long, conflicts_with = "model")]
    overwrite: bool,
    /// Print the result as a JSON object
    #[arg(long)]
    json: bool,
}

/// All requests of a run, one JSON object per line. Each line names the format and with it the store, so that files
/// can be cut and joined.
pub(crate) fn history_text(cluster: &Playground) -> String {
    #[derive(Serialize)]
    struct Line<'a> {
        #[serde(flatten)]
        row: &'a RequestRow,
        #[serde(skip_serializing_if = "std::ops::Not::not")]
        overwrite: bool,
        format: u64,
    }
    let overwrite = cluster.settings().overwrites();
    let format = if overwrite { FORMAT } else { 1 };
    let line = |row| serde_json::to_string(&Line { row, overwrite, format }).expect("a row is plain data") + "\n";
    cluster.requests().into_iter().map(line).collect()
}

/// Of a longer conflict, only so many requests at each end are printed.
const LISTED_AT_EACH_END: usize = 25;
/// Advice spells out a value of at most so many bytes.
const LONGEST_SUGGESTED: usize = 100;

impl Check {
    pub(crate) fn run(&self) -> Result<ExitCode, Refused> {
        let started = Instant::now();
        let time_limit: Option<Span> = self.time_limit.as_deref().map(str::parse).transpose()?;
        let time_limit = time_limit.map(|span| Duration::from_micros(span.0));
        let text = input::read_text(&self.file, HISTORY_INPUT)?;
        let model = if self.overwrite { Some("kv") } else { self.model.as_deref() };
        let mut file = HistoryFile::parse(&input::name(&self.file), &text, model).or_else(|why| {
            input::check_kind(&self.file, &text, HISTORY_INPUT)?;
            Err(why)
        })?;
        if self.overwrite {
            file.store = Store::Overwriting;
        }
        if let Some(initial) = &self.initial {
            file.set_initial(initial);
        }
        file.guesses().iter().for_each(|warning| output::report(in_one_line(warning)));
        let budget = Budget::new(started, time_limit);
        let limit = Limit { steps: self.steps, used_up: &|| budget.used_up() };
        let Checked { verdicts, doubt } = file.check(limit);
        let judgement = &verdicts.judgement;
        let verdict = in_one_line(&file.verdict_text(judgement, self.steps));
        if self.json {
            println!("{}", to_json(&file, &verdicts, limit));
        } else {
            match judgement {
                Judgement::Linearizable { .. } => println!("{verdict}"),
                Judgement::NotLinearizable(refutation) => {
                    // The verdict comes first, because the search for a small conflict can take long.
                    println!("{verdict}");
                    print_refusal(&file, refusal(&file, refutation, limit));
                }
                // This verdict is printed as the error below.
                Judgement::Undecided { .. } => {}
            }
        }
        if let Some(doubt) = doubt {
            return Err(Refused(in_one_line(&doubt)));
        }
        match judgement {
            Judgement::Linearizable { .. } => Ok(ExitCode::SUCCESS),
            Judgement::NotLinearizable(_) => Ok(ExitCode::from(1)),
            Judgement::Undecided { key } if verdicts.used_up == Some(Resource::Memory) => {
                let megabytes = budget.max_bytes / MB;
                let key = in_one_line(&HistoryFile::key_text(key));
                Err(Refused(format!(
                    "undecided: reached the memory limit of {megabytes} MB while checking {key}: try again with more \
                     memory or a shorter history"
                )))
            }
            Judgement::Undecided { key } if verdicts.used_up == Some(Resource::Time) => {
                let time = self.time_limit.as_deref().unwrap_or_default();
                let key = in_one_line(&HistoryFile::key_text(key));
                Err(Refused(format!(
                    "undecided: timed out after {time} while checking {key}: try again with a longer --time-limit"
                )))
            }
            Judgement::Undecided { .. } => Err(Refused(format!("{verdict}: try again with more --steps"))),
        }
    }
}

/// The refusal, with a note that names the option for an initial value that fits.
fn refusal(file: &HistoryFile<'_>, refutation: &Refutation, limit: Limit<'_>) -> Refusal {
    let mut refusal = file.refusal(refutation, limit);
    if let Some(FittingInitial { value, sentence }) = &refusal.fitting_initial {
        let gap = if value.starts_with('-') { '=' } else { ' ' };
        let advice = if value.len() > LONGEST_SUGGESTED || value.contains(char::is_control) {
            "give it to `--initial`; `--json` has it as `fits_initial`".to_string()
        } else {
            format!("use `--initial{gap}{}`", output::quoted(&**value))
        };
        refusal.notes.push(format!("{sentence} If that is so, {advice}."));
    }
    refusal
}

fn print_refusal(file: &HistoryFile<'_>, refusal: Refusal) {
    let requests = &refusal.conflict.requests;
    let hidden = LISTED_AT_EACH_END..requests.len().saturating_sub(LISTED_AT_EACH_END);
    println!("{}", refusal.heading);
    for (index, place) in requests.iter().enumerate() {
        if !hidden.contains(&index) {
            println!("  {}", in_one_line(&file.request_text(*place)));
        } else if index == hidden.start {
            println!("  … and {} more, whose lines --json lists", hidden.len());
        }
    }
    println!("{}", in_one_line(&refusal.why));
    refusal.notes.iter().for_each(|note| println!("{}", in_one_line(note)));
    if let Some(other) = refusal.other_model {
        println!("{} If your store works that way, use `--model {}`.", other.sentence, other.name);
    }
}

fn to_json(file: &HistoryFile<'_>, verdicts: &Verdicts, limit: Limit<'_>) -> Value {
    let mut object = match &verdicts.judgement {
        Judgement::Linearizable { orders } => {
            let orders: Value = orders.iter().map(|(key, order)| (&**key, &order[..])).collect();
            Value::from_iter([("verdict", "linearizable".into()), ("orders", orders)])
        }
        Judgement::NotLinearizable(refutation) => {
            let refusal = refusal(file, refutation, limit);
            let conflict = &refusal.conflict;
            let sources = || conflict.requests.iter().map(|place| &file.sources[*place]);
            let lines: Value = sources().map(|source| source.line).collect();
            let answer_lines: Value = sources().map(|source| source.end_line.unwrap_or(source.line)).collect();
            json!({
                "verdict": "not_linearizable", "key": &*refutation.key, "conflict": conflict.requests,
                "lines": lines, "answer_lines": answer_lines, "minimal": conflict.is_minimal,
                "local": conflict.is_local, "why": refusal.why, "notes": refusal.notes,
                "fits_initial": refusal.fitting_initial.as_ref().map(|initial| &*initial.value),
                "fits": refusal.other_model.filter(|other| other.fits).map(|other| other.name)
            })
        }
        Judgement::Undecided { key } => json!({ "verdict": "undecided", "key": &**key }),
    };
    object["keys"] = match &verdicts.judgement {
        Judgement::Linearizable { orders } => orders.iter().map(|(key, _)| (&**key, "linearizable")).collect(),
        _ => verdicts.keys.iter().map(|(key, status)| (&**key, status_name(*status))).collect(),
    };
    object["initial"] = file.initial.as_deref().into();
    object["requests"] = file.operations.len().into();
    object["failed"] = file.failed.into();
    object["skipped"] = json!(file.skipped);
    object["warnings"] = json!(file.guesses());
    object["model"] = file.model().into();
    object["format"] = json!(file.format);
    object
}

fn status_name(status: KeyStatus) -> &'static str {
    match status {
        KeyStatus::Linearizable => "linearizable",
        KeyStatus::NotLinearizable => "not_linearizable",
        KeyStatus::Undecided => "undecided",
        KeyStatus::NotJudged => "not_judged",
    }
}

/// A line break in a key or a value could fake a line of the verdict.
fn in_one_line(text: &str) -> String {
    text.replace('\n', "\\n").replace('\t', "\\t")
}
