//! `raft-playground check`: whether the answers that clients got are linearizable.

use std::process::ExitCode;

use crate::check::linearizability::{Judgement, Store};
use crate::compat::json::with_former_fields;
use crate::history::{FORMAT, HistoryFile, Refusal, STEPS};
use crate::host::{input, output};
use crate::playground::Playground;
use crate::playground::timeline::RequestRow;
use crate::sim::Refused;
use clap::Args;
use clap::builder::PossibleValue;
use serde::Serialize;
use serde_json::{Value, json};

const EXAMPLES: &str = "\
A history is linearizable if a single server that handles one request at a time could
have given the same answers. The format is recognised by the content: one JSON object
per request, Jepsen's events (EDN, JSON or log lines), or Porcupine's EDN lines.

Examples:
  raft-playground run partition --history history.jsonl
  raft-playground check history.jsonl
  raft-playground check --model kv etcd.jsonl
  raft-playground check store/latest/history.edn

Exit status: 0 linearizable, 1 not linearizable, 2 the file is invalid or the search
took too many steps";

#[derive(Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct Check {
    /// A history file, or `-` for standard input
    #[arg(value_name = "HISTORY")]
    file: String,
    /// How the store should behave [default: create, unless the file needs another model]
    #[arg(long, value_parser = [
        PossibleValue::new("register").help("read, write and compare-and-set"),
        PossibleValue::new("kv").help("get, a put that overwrites, append, delete and compare-and-set"),
        PossibleValue::new("create").help("get, delete, and a put that is refused if the key has a value"),
    ])]
    model: Option<String>,
    /// Give up after this many steps for one key
    #[arg(long, value_name = "N", default_value_t = STEPS)]
    steps: u64,
    /// Like `--model kv`, but a delete succeeds only if the key has a value
    #[arg(long, conflicts_with = "model")]
    overwrite: bool,
    /// Print one JSON object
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

impl Check {
    pub(crate) fn run(&self) -> Result<ExitCode, Refused> {
        let text = input::read_text(&self.file, input::HISTORY)?;
        let model = if self.overwrite { Some("kv") } else { self.model.as_deref() };
        let mut file = HistoryFile::parse(&input::name(&self.file), &text, model)?;
        if self.overwrite {
            file.store = Store::Overwriting;
        }
        file.warnings.iter().for_each(output::report);
        let judgement = file.judge(self.steps);
        let verdict = in_one_line(&file.verdict_text(&judgement, self.steps));
        if !self.json && !matches!(judgement, Judgement::Undecided { .. }) {
            println!("{verdict}");
        }
        match &judgement {
            _ if self.json => println!("{}", with_former_fields(to_json(&file, &judgement, self.steps))),
            Judgement::NotLinearizable(refutation) => print_refusal(&file, file.refusal(refutation, self.steps)),
            _ => {}
        }
        match judgement {
            Judgement::Linearizable { .. } => Ok(ExitCode::SUCCESS),
            Judgement::NotLinearizable(_) => Ok(ExitCode::from(1)),
            Judgement::Undecided { .. } => Err(Refused(format!("{verdict}: try again with more --steps"))),
        }
    }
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
    refusal.notes.iter().for_each(|note| println!("{note}"));
    if let Some(other) = refusal.other_model {
        println!("{} If your store works that way, use `--model {}`.", other.sentence, other.name);
    }
}

fn to_json(file: &HistoryFile<'_>, judgement: &Judgement, steps: u64) -> Value {
    let mut object = match judgement {
        Judgement::Linearizable { orders } => {
            let orders: Value = orders.iter().map(|(key, order)| (&**key, &order[..])).collect();
            Value::from_iter([("verdict", "linearizable".into()), ("orders", orders)])
        }
        Judgement::NotLinearizable(refutation) => {
            let refusal = file.refusal(refutation, steps);
            let conflict = &refusal.conflict;
            let sources = || conflict.requests.iter().map(|place| &file.sources[*place]);
            let lines: Value = sources().map(|source| source.line).collect();
            let answer_lines: Value = sources().map(|source| source.end_line.unwrap_or(source.line)).collect();
            json!({
                "verdict": "not_linearizable", "key": &*refutation.key, "conflict": conflict.requests,
                "lines": lines, "answer_lines": answer_lines, "minimal": conflict.is_minimal,
                "local": conflict.is_local, "why": refusal.why, "notes": refusal.notes,
                "fits": refusal.other_model.filter(|other| other.fits).map(|other| other.name)
            })
        }
        Judgement::Undecided { key } => json!({ "verdict": "undecided", "key": &**key }),
    };
    object["requests"] = file.operations.len().into();
    object["failed"] = file.failed.into();
    object["model"] = file.model().into();
    object["format"] = file.format.into();
    object
}

/// A line break in a key or a value could fake a line of the verdict.
fn in_one_line(text: &str) -> String {
    text.replace('\n', "\\n").replace('\t', "\\t")
}
