//! The rule `progress`: a connected majority has to serve its clients.

use std::time::{Duration, Instant};

use serde_json::Value;

use super::network::{ClientOp, Network};
use super::packet::Packet;
use super::setup::Stop;
use super::steps::KEY;
use crate::addons::tester::checker::{ClientAnswer, Event, Happening, Kind, Rule, RuleFinding};

impl Network<'_> {
    /// Sends client requests to these nodes until one succeeds. The nodes must be a connected majority, so if none
    /// succeeds in time, they have broken the rule `progress`.
    pub(super) fn await_success(&mut self, among: &[usize], op: ClientOp) -> Result<(), Stop> {
        let timeout = self.timeout;
        let limit = self.patience.limit(timeout);
        let start = Instant::now();
        // A late answer to an earlier turn counts too, but not one to a request from before this step.
        let first_request = self.next_request_number();
        let first_packet = self.packets.len();
        let has_succeeded = |network: &Self| {
            let mut answers = network.answers.range(first_request..).map(|(_, answer)| answer);
            answers.any(|answer| matches!(answer, Some(ClientAnswer::Written | ClientAnswer::Read(_))))
        };

        let mut turn = 0;
        while !has_succeeded(self) {
            if start.elapsed() > limit {
                return Err(self.stop_for_no_progress(among, op, limit, first_packet));
            }
            // Normally it is best to wait until a leader shows itself. But the checker may not understand the leader's
            // messages, or the leader may stay silent until it gets a request. Then the nodes are asked in turn.
            let should_guess = !self.checker.recognition.is_complete() || start.elapsed() > timeout * 4;
            let target = match self.leader_among(among) {
                Some(leader) => Some(leader.node),
                None if should_guess => Some(among[turn % among.len()]),
                None => None,
            };
            if let Some(node) = target {
                let request = self.ask(node, op, KEY)?;
                self.run_while(timeout * 2, |network| !has_succeeded(network) && network.answers[&request].is_none())?;
            }
            // Without this pause, a node that refuses at once would be flooded with requests.
            self.run_while(timeout / 5, |network| !has_succeeded(network))?;
            turn += 1;
        }
        Ok(())
    }

    /// The finding for a connected majority in which no request has succeeded for the time `waited`, during which the
    /// packets from index `first_packet` on were sent. No single message is at fault, so it cites the last few, and
    /// blames the latest leader if there was one.
    fn stop_for_no_progress(&self, among: &[usize], op: ClientOp, waited: Duration, first_packet: usize) -> Stop {
        const CITED_MESSAGES: usize = 6;

        let names: Vec<String> = among.iter().map(|node| self.name(*node)).collect();
        let request = match op {
            ClientOp::Write => "write",
            ClientOp::Read => "read",
        };
        let seconds = waited.as_secs();
        let mut text =
            format!("{} could reach each other for {seconds} s, and no {request} succeeded.", names.join(", "));

        let is_among_them = |packet: &&Packet| among.contains(&packet.from) && among.contains(&packet.to);
        let meanwhile: Vec<Packet> = self.packets[first_packet..].iter().filter(is_among_them).copied().collect();
        let last_few = &meanwhile[meanwhile.len().saturating_sub(CITED_MESSAGES)..];

        let silence = last_few.last().map_or(waited, |last| self.time_since(last.id));
        let has_fallen_silent = silence > waited / 2;
        if has_fallen_silent {
            text += &format!(" They sent each other nothing in the last {} s.", silence.as_secs());
        }

        let likely = if has_fallen_silent { SILENCE } else { likely_cause_of_no_progress(&self.packets, &meanwhile) };
        let finding = RuleFinding::new(Rule::Progress, text, likely).proved_by(last_few.iter().map(|packet| packet.id));
        let accused = self.leader_among(among).map_or(among[0], |leader| leader.node);
        self.accuse(accused, finding)
    }

    /// Why a lack of progress may be due to the protocol or to our network and not to the program's Raft, and what the
    /// user can do about it. Returns `None` if the run has another finding or none, or if there is no such reason.
    pub(super) fn doubt_about_progress(&self) -> Option<String> {
        if self.record.findings.first()?.rule != Rule::Progress {
            return None;
        }

        if let Some(answer) = self.answer_outside_protocol() {
            return Some(format!(
                "A client got an answer that is neither a result nor a reason to try again: {answer}. The program \
                 has to support `read` and `write` with integer keys and values, and answer `read_ok` and `write_ok`."
            ));
        }

        // For `n0`, the other names are tried instead.
        if let Some(name) = &self.oddities.unknown_receiver
            && name != "n0"
        {
            return Some(format!("The program may be waiting for `{name}`. Only the nodes and clients exist here."));
        }

        // Raft needs replies that are much faster than its election timeout (§5.6).
        if let Some(time) = self.typical_reply_time()
            && time > self.timeout / 3
        {
            return Some(format!(
                "A reply took about {} ms, which is too long for an election timeout of {} ms. Either the handlers \
                 wait for a lock, or some requests get no reply, which makes the test hold back the next ones, or this \
                 machine is too busy. Reply to every request, and run the test again on an idle machine.",
                time.as_millis(),
                self.timeout.as_millis()
            ));
        }

        self.oddities.floods.then(|| {
            "A node sent requests faster than the network takes them, which may be a sign of this mistake or its \
             cause. Pause for a few milliseconds before you repeat a request, and run the test again."
                .to_string()
        })
    }

    /// The median time from a request to its reply, among the latest replies. `None` if there are too few of them.
    fn typical_reply_time(&self) -> Option<Duration> {
        const SAMPLES: usize = 15;
        let reply_time = |reply: &Packet| {
            let request = reply.meaning.reply_to?.request;
            Some(self.time_since(request).saturating_sub(self.time_since(reply.id)))
        };
        let mut times: Vec<Duration> = self.packets.iter().rev().filter_map(reply_time).take(SAMPLES).collect();
        times.sort_unstable();
        (times.len() == SAMPLES).then(|| times[SAMPLES / 2])
    }

    /// The first answer to a client that has an unknown type, or says that the request was not understood.
    fn answer_outside_protocol(&self) -> Option<&Value> {
        const NOT_SUPPORTED: u64 = 10;
        const MALFORMED_REQUEST: u64 = 12;
        self.record.events.iter().find_map(|event| {
            let Happening::Send { to, body, .. } = &event.what else { return None };
            let is_in_protocol = match body["type"].as_str() {
                Some("read_ok" | "write_ok") => true,
                Some("error") => body["code"] != NOT_SUPPORTED && body["code"] != MALFORMED_REQUEST,
                _ => false,
            };
            let is_for_client = self.checker.node(to).is_none();
            (is_for_client && !is_in_protocol).then_some(body)
        })
    }

    /// How long ago a message was sent.
    fn time_since(&self, message: u64) -> Duration {
        let is_its_send = |event: &&Event| matches!(event.what, Happening::Send { id, .. } if id == message);
        let sent_at = self.record.events.iter().rfind(is_its_send).map_or(0, |event| event.at);
        self.start.elapsed().saturating_sub(Duration::from_micros(sent_at))
    }
}

const SILENCE: &str = "The nodes are deadlocked, or their timers have stopped. Look for a lock that is held during a \
                       call or a send on a channel, or that is not released on every path.";

/// Guesses where a stuck cluster gets stuck, from `all` messages of the run and those that the majority exchanged
/// `meanwhile`.
fn likely_cause_of_no_progress(all: &[Packet], meanwhile: &[Packet]) -> &'static str {
    // What happened at first may have been the normal recovery from the last fault.
    let recent = &meanwhile[meanwhile.len() / 2..];
    let count = |is_wanted: fn(&Packet) -> bool| recent.iter().filter(|packet| is_wanted(packet)).count();
    let granted_votes = count(|packet| packet.is_positive_reply(Kind::Vote));
    let appends = count(|packet| packet.is_request(Kind::Append));
    let append_replies = count(|packet| packet.is_reply(Kind::Append));
    let acceptances = count(|packet| packet.is_positive_reply(Kind::Append));
    let snapshots = count(|packet| packet.is_request(Kind::Snapshot));
    let replies = count(|packet| packet.meaning.is_reply());
    let were_entries_sent = all.iter().any(|packet| packet.meaning.has_entries());

    if replies == 0 {
        "Requests are sent, but none gets a reply. The handlers are blocked, for example by a lock that is held during \
         a call or a send on a channel."
    } else if appends == 0 && snapshots == 0 && granted_votes > 0 {
        "Votes are granted, but no winner sends AppendEntries. Either it needs too many votes, or it doesn't send \
         heartbeats as soon as it has won."
    } else if appends == 0 && snapshots == 0 {
        "No vote is granted. votedFor is not cleared when the term rises, or a good log is refused, or the election \
         timeouts are not random."
    } else if granted_votes > 2 {
        "Leaders are elected, but new elections keep deposing them. A follower doesn't reset its timer on every \
         AppendEntries of the current term, or the leader sends heartbeats too rarely."
    } else if snapshots > appends / 4 {
        "The leader keeps sending its snapshot. The follower doesn't install it, or the leader doesn't advance \
         nextIndex afterwards."
    } else if acceptances < append_replies / 2 {
        "After a rejection the leader does not lower nextIndex far enough, or the follower rejects what it should \
         accept."
    } else if !were_entries_sent {
        "Elections and heartbeats work, but the leader does not append a client's request, or never sends entries."
    } else {
        "The leader does not advance commitIndex, or does not apply entries and answer their clients."
    }
}
