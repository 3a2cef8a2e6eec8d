//! The changes to Go source in the copy. Those in files that a student writes keep all line numbers.

/// The files in `raft1` that use the course's tester, each with a line that tells it from a student's file of that
/// name.
const TESTER_FILES_IN_RAFT: [(&str, &str); 3] =
    [("test.go", "type Test struct"), ("server.go", "type rfsrv struct"), ("proxy.go", "type Rfproxy struct")];

pub(super) fn has_line(text: &str, start: &str) -> bool {
    text.lines().any(|line| line.starts_with(start))
}

/// The name in the file's package clause, or an empty string if it has none.
pub(super) fn package(text: &str) -> &str {
    package_name(text).map_or("", |(_, name)| name)
}

/// The offset just after the name in the file's package clause.
pub(super) fn end_of_package_clause(text: &str) -> Option<usize> {
    package_name(text).map(|(offset, name)| offset + name.len())
}

fn package_name(text: &str) -> Option<(usize, &str)> {
    header(text).skip_while(|(_, token)| *token != "package").nth(1)
}

/// Replaces a file of the course's tester with a stub, and returns any other file as it is.
pub(super) fn without_tester(name: &str, text: &str) -> String {
    // The tester needs a newer Go and a module from the network, and some of its functions need a running test.
    let is_tester = (package(text) == "tester" && !has_line(text, "type Persister struct"))
        || TESTER_FILES_IN_RAFT.iter().any(|(file, line)| *file == name && has_line(text, line));
    if is_tester { stub(text) } else { text.to_string() }
}

/// What a solution may use of one of the tester's files: its plain constants, and annotations, which do nothing here.
pub(super) fn stub(text: &str) -> String {
    let mut kept = format!("package {}\nimport \"time\"\nvar _ time.Duration\n", package(text));
    let mut is_in_constants = false;
    for line in text.lines() {
        if line.starts_with("const (") {
            is_in_constants = true;
        } else if line.starts_with(')') {
            is_in_constants = false;
        }
        let function = line.strip_prefix("func ").and_then(|rest| rest.split_once('(')).map(|(name, _)| name);
        let constant = line.strip_prefix("const ").or(is_in_constants.then_some(line));
        if let Some(name) = function.filter(|name| name.contains("Annotat")) {
            // Some of them return a timestamp.
            kept += &format!("func {name}(...interface{{}}) int64 {{ return 0 }}\n");
        } else if let Some((name, value)) = constant.and_then(plain_constant) {
            kept += &format!("const {name} = {value}\n");
        }
    }
    kept
}

/// The name and value of a constant that needs no other declaration: a string, or a product of integers and time units.
fn plain_constant(declaration: &str) -> Option<(&str, &str)> {
    let (left, right) = declaration.split_once('=')?;
    let name = left.split_whitespace().next()?;
    let value = right.split("//").next()?.trim();
    let is_number =
        |factor: &str| factor.parse::<i64>().is_ok() || ["time.Millisecond", "time.Second"].contains(&factor);
    let is_product = value.split('*').map(str::trim).all(is_number);
    let is_string = value.starts_with('"') && value.ends_with('"');
    let is_commented_out = name.starts_with("//");
    ((is_product || is_string) && !is_commented_out).then_some((name, value))
}

/// Replaces each imported path for which `replacement` returns another.
pub(super) fn replace_imports(text: &str, mut replacement: impl FnMut(&str) -> Option<String>) -> String {
    let mut result = String::new();
    let mut done = 0;
    for (start, token) in header(text).filter(|(_, token)| token.starts_with('"')) {
        if let Some(path) = replacement(token.trim_matches('"')) {
            result += &format!("{}\"{path}\"", &text[done..start]);
            done = start + token.len();
        }
    }
    result + &text[done..]
}

/// The words and strings of the package clause and the imports, each with its offset.
fn header(text: &str) -> impl Iterator<Item = (usize, &str)> {
    let mut offset = 0;
    let tokens = std::iter::from_fn(move || {
        let rest = &text[offset..];
        // The length of a token that ends with `end`, which is searched for after the first `from` bytes.
        let through = |end: &str, from: usize| rest[from..].find(end).map_or(rest.len(), |at| from + at + end.len());
        let length = match rest.chars().next()? {
            '/' if rest.starts_with("//") => through("\n", 2),
            '/' if rest.starts_with("/*") => through("*/", 2),
            '"' => through("\"", 1),
            first if is_in_word(first) => rest.find(|c| !is_in_word(c)).unwrap_or(rest.len()),
            other => other.len_utf8(),
        };
        offset += length;
        Some((offset - length, &rest[..length]))
    });
    // Skip comments, spaces and punctuation, and stop at the first declaration.
    let significant = tokens.filter(|(_, token)| token.starts_with(|c| c == '"' || is_in_word(c)));
    significant.take_while(|(_, token)| !["const", "func", "type", "var"].contains(token))
}

pub(super) fn is_in_word(c: char) -> bool {
    c.is_alphanumeric() || c == '_'
}
