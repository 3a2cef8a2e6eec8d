//! `wasm-bindgen-web WASM DIRECTORY NAME [--remove-name-section]` writes the same files as
//! `wasm-bindgen --target web --out-dir DIRECTORY --out-name NAME WASM`.
//!
//! That is all the web app's build needs. The real `wasm-bindgen` takes more than twice as long to compile, because it
//! shares a library with the test runner, which has an HTTP server and client.
//!
//! Installed copies are replaced only when the version changes, so keep the arguments as they are.

use anyhow::{Result, bail};
use wasm_bindgen_cli_support::Bindgen;

fn main() -> Result<()> {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let arguments: Vec<&str> = arguments.iter().map(String::as_str).collect();
    match arguments[..] {
        ["--version"] => println!("wasm-bindgen-web {}", env!("CARGO_PKG_VERSION")),
        [wasm, directory, name] => configure(wasm, name)?.generate(directory)?,
        [wasm, directory, name, "--remove-name-section"] => {
            configure(wasm, name)?.remove_name_section(true).generate(directory)?;
        }
        _ => bail!("usage: wasm-bindgen-web WASM DIRECTORY NAME [--remove-name-section]"),
    }
    Ok(())
}

fn configure(wasm: &str, name: &str) -> Result<Bindgen> {
    let mut bindgen = Bindgen::new();
    bindgen.input_path(wasm).out_name(name).web(true)?;
    // The command has other defaults for these than the library.
    bindgen.typescript(true).omit_default_module_path(false);
    Ok(bindgen)
}
