//! Uses the class `Playground` as the page does: all calls go through JavaScript.

use js_sys::{Array, Error, Function, Object, Reflect};
use raft_playground::internals::wasm::Playground;
use wasm_bindgen::{JsCast, JsValue};

/// A value, or the message of the `Error` that was thrown.
pub(crate) type JsResult = Result<JsValue, String>;

fn message_of(thrown: JsValue) -> String {
    match thrown.dyn_ref::<Error>() {
        Some(error) => error.message().into(),
        None => panic!("not an Error was thrown: {thrown:?}"),
    }
}

/// The class `Playground`.
fn class() -> Function {
    let instance = Playground::new(JsValue::UNDEFINED.unchecked_into()).unwrap_or_else(|_| panic!("default settings"));
    let instance = JsValue::from(instance);
    let class = get(&instance, "constructor").unchecked_into();
    call(&instance, "free", &[]);
    class
}

/// `new Playground(settings)`.
pub(crate) fn try_construct(settings: &JsValue) -> JsResult {
    Reflect::construct(&class(), &Array::of1(settings)).map_err(message_of)
}

/// Creates a cluster with settings such as `{ protocol: 'raft', seed: 7 }`.
pub(crate) fn playground(settings: &str) -> JsValue {
    try_construct(&eval(settings)).unwrap_or_else(|why| panic!("{settings}: {why}"))
}

/// `Playground.open(entries)`, and then goes to the moment at which the scenario opens.
pub(crate) fn try_open(entries: &str) -> Result<JsValue, JsValue> {
    let cluster = try_open_at_start(entries)?;
    finish_seek(&cluster);
    Ok(cluster)
}

/// `Playground.open(entries)`.
pub(crate) fn try_open_at_start(entries: &str) -> Result<JsValue, JsValue> {
    let class = class();
    let open: Function = get(&class, "open").unchecked_into();
    open.call1(&class, &eval(entries))
}

/// Seeks in small slices. Returns false if there is no such moment.
pub(crate) fn seek(cluster: &JsValue, target: &str, value: f64) -> bool {
    call(cluster, "start_seek", &[target.into(), value.into()]);
    finish_seek(cluster)
}

fn finish_seek(cluster: &JsValue) -> bool {
    loop {
        if let Some(has_arrived) = call(cluster, "continue_seek", &[100.into()]).as_bool() {
            return has_arrived;
        }
    }
}

/// Advances time.
pub(crate) fn advance(cluster: &JsValue, micros: f64) {
    let now = get_path(&call(cluster, "view", &[]), "now").as_f64().expect("a number");
    seek(cluster, "until", now + micros);
}

/// Applies steps that are separated by `; `. `wait 5` advances time by 5 ms.
pub(crate) fn run_script(cluster: &JsValue, script: &str) {
    for line in script.split("; ") {
        match line.strip_prefix("wait ") {
            Some(millis) => advance(cluster, millis.parse::<f64>().expect("a number") * 1_000.0),
            None => drop(call(cluster, "apply", &[line.into()])),
        }
    }
}

/// The value of a JavaScript expression.
pub(crate) fn eval(expression: &str) -> JsValue {
    js_sys::eval(&format!("({expression})")).unwrap_or_else(|_| panic!("`{expression}` is not JavaScript"))
}

/// `object.method(...arguments)`.
pub(crate) fn try_call(object: &JsValue, method: &str, arguments: &[JsValue]) -> JsResult {
    let method: Function = get(object, method).dyn_into().unwrap_or_else(|_| panic!("there is no {method}()"));
    method.apply(object, &arguments.iter().collect::<Array>()).map_err(message_of)
}

/// `object.method(...arguments)`, which must not throw.
pub(crate) fn call(object: &JsValue, method: &str, arguments: &[JsValue]) -> JsValue {
    try_call(object, method, arguments).unwrap_or_else(|why| panic!("{method}({arguments:?}): {why}"))
}

/// `object.name`; `undefined` if there is no such field.
pub(crate) fn get(object: &JsValue, name: &str) -> JsValue {
    Reflect::get(object, &name.into()).unwrap_or_else(|_| panic!("{object:?} is not an object with a {name}"))
}

/// The value at a path such as `a.0.b`.
pub(crate) fn get_path(object: &JsValue, path: &str) -> JsValue {
    path.split('.').fold(object.clone(), |inner, name| match name.parse::<u32>() {
        Ok(index) => Reflect::get_u32(&inner, index).unwrap_or_else(|_| panic!("{path} of {object:?}")),
        Err(_) => get(&inner, name),
    })
}

/// The names of all fields of an object, sorted.
pub(crate) fn field_names(object: &JsValue) -> Vec<String> {
    let object = object.dyn_ref::<Object>().unwrap_or_else(|| panic!("{object:?} is not an object"));
    let mut names: Vec<String> = Object::keys(object).iter().filter_map(|name| name.as_string()).collect();
    names.sort();
    names
}

pub(crate) fn text(object: &JsValue, path: &str) -> String {
    get_path(object, path).as_string().unwrap_or_else(|| panic!("{path} is not a text"))
}

pub(crate) fn number(object: &JsValue, path: &str) -> f64 {
    get_path(object, path).as_f64().unwrap_or_else(|| panic!("{path} is not a number"))
}

pub(crate) fn view(cluster: &JsValue) -> JsValue {
    call(cluster, "view", &[])
}
