//! Connects the copy of a solution to the adapter, through the names in `templates/mit/console/hooks.go`. All line
//! numbers stay as they are.

use super::source::{end_of_package_clause, has_line, is_in_word};

const CLIENT_END: &str = "type ClientEnd struct";

/// `ClientEnd` has no method `Call` whose parameters and results the adapter can make sense of.
#[derive(Debug)]
pub(super) struct UnknownCall;

/// Returns the text of a file with the hooks that it needs, if any.
pub(super) fn connect(original: &str) -> Result<String, UnknownCall> {
    let mut text = original.to_string();
    let mut registrations = Vec::new();
    if has_line(original, CLIENT_END) {
        text = divert_call(&text).ok_or(UnknownCall)?;
        let make_end = "func(call adapterHooks.Call) interface{} { return &ClientEnd{divertedCall: call} }";
        registrations.push(format!("adapterHooks.EndMakers = append(adapterHooks.EndMakers, {make_end})"));
    }
    if has_line(original, "func MakePersister(") {
        registrations.push("adapterHooks.PersisterMakers = append(adapterHooks.PersisterMakers, MakePersister)".into());
    }
    if let Some(name) = shared_variable(original) {
        registrations.push(format!("adapterHooks.SharedVariable = \"{name}\""));
    }
    if original.contains("\"math/rand\"") {
        for seeding in ["rand.Seed(", "rand.NewSource("] {
            text = text.replace(seeding, &format!("{seeding}adapterHooks.SeedOffset + "));
        }
    }
    if registrations.is_empty() && text == original {
        return Ok(text);
    }
    // Without a package clause, the compiler rejects the file anyway.
    let Some(end_of_clause) = end_of_package_clause(&text) else { return Ok(text) };
    text.insert_str(end_of_clause, "; import adapterHooks \"course/console\"");
    // Go rejects an unused import, and a seed may have been in a comment.
    Ok(format!("{text}\nvar _ = adapterHooks.SeedOffset\nfunc init() {{ {} }}\n", registrations.join("; ")))
}

/// Gives `ClientEnd` a field for the adapter's function, and makes `Call` use that instead of its own body.
fn divert_call(text: &str) -> Option<String> {
    let (start, receiver) = find_call(text)?;
    let (parameters, rest) = split_at_closing_parenthesis(&text[start..])?;
    let (results, body) = rest.split_once('{')?;

    let parameters = named_parameters(parameters);
    let method = parameters.iter().find(|parameter| parameter.type_name == "string")?.name;
    let mut values = parameters.iter().filter(|parameter| matches!(parameter.type_name, "interface{}" | "any"));
    let args = values.next()?.name;
    let reply = values.next()?.name;

    let mut on_success = Vec::new();
    let mut on_failure = Vec::new();
    for result in results.trim().trim_matches(['(', ')']).split(',') {
        let (success, failure) = match result.split_whitespace().last()? {
            "bool" => ("true", "false"),
            "error" => ("nil", "adapterHooks.ErrNoReply"),
            _ => return None,
        };
        on_success.push(success);
        on_failure.push(failure);
    }
    let head = &text[..text.len() - body.len()];
    let on_success = on_success.join(", ");
    let on_failure = on_failure.join(", ");
    let call = format!("{receiver}.divertedCall({method}, {args}, {reply})");
    let mut text = format!("{head} if {call} {{ return {on_success} }} else {{ return {on_failure} }};{body}");

    let declaration = text.find(&format!("\n{CLIENT_END}"))?;
    let brace = declaration + text[declaration..].find('{')?;
    text.insert_str(brace + 1, " divertedCall adapterHooks.Call;");
    Some(text)
}

/// The offset at which the parameters of `ClientEnd.Call` begin, and the name of its receiver.
fn find_call(text: &str) -> Option<(usize, &str)> {
    const NAME: &str = "ClientEnd) Call(";
    text.match_indices(NAME).find_map(|(offset, _)| {
        let line = text[..offset].rsplit('\n').next()?;
        let receiver = line.strip_prefix("func (")?.trim_end_matches([' ', '*']);
        (!receiver.is_empty()).then_some((offset + NAME.len(), receiver))
    })
}

/// Splits a text that begins inside parentheses into what they contain and what follows them.
fn split_at_closing_parenthesis(text: &str) -> Option<(&str, &str)> {
    let mut depth = 1;
    for (offset, letter) in text.char_indices() {
        match letter {
            '(' => depth += 1,
            ')' if depth == 1 => return Some((&text[..offset], &text[offset + 1..])),
            ')' => depth -= 1,
            _ => {}
        }
    }
    None
}

struct Parameter<'a> {
    name: &'a str,
    type_name: &'a str,
}

fn named_parameters(list: &str) -> Vec<Parameter<'_>> {
    let mut parameters = Vec::new();
    // In `args, reply any`, a parameter has the type of the next one, so the list is read from its end.
    let mut type_name = "";
    for declaration in list.rsplit(',') {
        let mut words = declaration.split_whitespace();
        let Some(name) = words.next() else { continue };
        type_name = words.next().unwrap_or(type_name);
        parameters.insert(0, Parameter { name, type_name });
    }
    parameters
}

/// The name of a package variable that holds peers. In the course's tests all peers share it, but here they don't.
fn shared_variable(text: &str) -> Option<&str> {
    let mut is_in_variables = false;
    text.lines().find_map(|line| {
        if line.starts_with("var (") {
            is_in_variables = true;
        } else if line.starts_with(')') {
            is_in_variables = false;
        }
        let declaration = if is_in_variables { line.trim_start() } else { line.strip_prefix("var ")? };
        let code = declaration.split("//").next()?;
        let name = code.split(|letter| !is_in_word(letter)).next()?;
        let (before, after) = code.split_once("*Raft")?;
        let holds_peers = !after.starts_with(is_in_word) && !before.contains('"') && !before.contains("func");
        let is_named = !name.is_empty() && name != "_";
        (holds_peers && is_named).then_some(name)
    })
}
