//! Generates the reference tables in the docs. `UPDATE_EXPECTED=1` writes them to the pages.

use super::pages::{PAGES, ROOT};
use crate::dynamo::policy::{Knob, KnobValue, PRESETS, Placement, Policy};
use crate::limits;
use crate::scenario::{format, schema, write_us};
use serde_json::{Value, json};

const START: &str = "<!-- generated: ";
const END: &str = "<!-- end -->";

/// Objects whose fields are documented elsewhere.
const NOT_EXPANDED: [&str; 9] = [
    "cluster",
    "network",
    "lesson",
    "set",
    "expect",
    "delete",
    "latency",
    "client_latency",
    "remote_latency",
];

#[test]
fn generated_tables_are_current() {
    for page in PAGES.iter() {
        let mut parts = page.text.split(START);
        let mut text = parts.next().unwrap().to_owned();
        for part in parts {
            let (name, rest) = part.split_once(" -->").expect("the start marker is closed");
            let (_, rest) = rest.split_once(END).expect("the table has an end marker");
            text += &format!("{START}{name} -->\n\n{}\n{END}{rest}", table(name));
        }
        if text != page.text {
            assert!(
                std::env::var_os("UPDATE_EXPECTED").is_some(),
                "{} is out of date; run UPDATE_EXPECTED=1 cargo test --lib generated_tables",
                page.path
            );
            std::fs::write(format!("{ROOT}/{}", page.path), text).unwrap();
        }
    }
}

fn table(name: &str) -> String {
    let schema = schema();
    let step = &schema["properties"]["script"]["items"];
    let object = match name {
        "limits" => return limits_table(),
        "presets" => return presets_table(),
        "file" => &schema,
        "cluster" | "network" => &schema["properties"][name],
        "step" => step,
        "expect" => &step["properties"][name],
        _ => panic!("unknown table {name}"),
    };
    format!("| Field | Type | Meaning |\n|---|---|---|\n{}", field_rows(object, ""))
}

/// Returns a row for each field of an object and, at the top level, for each nested field.
fn field_rows(schema: &Value, prefix: &str) -> String {
    let mut rows = String::new();
    for object in alternatives(schema) {
        for (name, field) in object["properties"].as_object().into_iter().flatten() {
            let is_required =
                object["required"].as_array().is_some_and(|all| all.contains(&json!(name)));
            let required = if is_required { " (required)" } else { "" };
            let meaning = field["description"].as_str().unwrap_or_default().replace('\n', " ");
            rows += &format!("| `{prefix}{name}`{required} | {} | {meaning} |\n", types(field));
            if prefix.is_empty() && !NOT_EXPANDED.contains(&name.as_str()) {
                rows += &field_rows(field, &format!("{name}."));
            }
        }
    }
    rows
}

/// Lists a schema's alternatives, flattening nested `anyOf` and `oneOf` unions. A schema with its own `type` counts as one
/// alternative, because its unions only constrain that type.
fn alternatives(schema: &Value) -> Vec<&Value> {
    match schema["anyOf"].as_array().or(schema["oneOf"].as_array()) {
        Some(all) if schema["type"].is_null() => all.iter().flat_map(alternatives).collect(),
        _ => vec![schema],
    }
}

fn types(schema: &Value) -> String {
    let mut names: Vec<String> = alternatives(schema).into_iter().map(type_name).collect();
    names.dedup();
    names.join(", ")
}

fn type_name(schema: &Value) -> String {
    if let Some(value) = schema.get("const") {
        return literal(value);
    }
    if let Some(values) = schema["enum"].as_array() {
        return values.iter().map(literal).collect::<Vec<_>>().join(", ");
    }
    let pattern = schema["pattern"].as_str().unwrap_or_default();
    let name = match schema["type"].as_str().unwrap_or("object") {
        "string" if pattern.contains("ppm") => "rate",
        "string" if pattern.contains("|ms|") => "duration",
        "string" if pattern.contains('/') => "fraction",
        "array" if schema["items"]["type"] == "string" => "array of strings",
        "object" if schema["properties"]["at_least"].is_object() => "bounds",
        name => name,
    };
    name.to_owned()
}

fn literal(value: &Value) -> String {
    format!("`{}`", value.to_string().trim_matches('"'))
}

fn presets_table() -> String {
    let row = |name: &str, value: &dyn Fn(&Policy) -> Value| {
        let cells = PRESETS.map(|preset| literal(&value(&preset.policy)));
        format!("| `{name}` | {} |\n", cells.join(" | "))
    };
    let names = PRESETS.map(|preset| preset.name).join(" | ");
    let mut table = format!("| Setting | {names} |\n|---|{}\n", "---|".repeat(PRESETS.len()));
    for name in ["n", "r", "w"] {
        table += &row(name, &|policy| json!(format::Quorum::of(policy.quorum))[name].clone());
    }
    for knob in Knob::ALL {
        table += &row(knob.name(), &|policy| match knob.value(policy) {
            KnobValue::Word(word) => json!(word),
            KnobValue::Flag(flag) => json!(flag),
            KnobValue::Duration(length) => json!(length.map(|length| write_us(length.as_us()))),
            KnobValue::Count(count) => json!(count),
        });
    }
    table += &row("virtual_nodes", &|policy| match policy.placement {
        Placement::Claim { partitions } => json!(format!("{partitions} in total")),
        _ => json!(policy.virtual_nodes),
    });
    table
}

fn limits_table() -> String {
    let limits: [(&str, u32); 11] = [
        ("nodes", limits::NODES_MAX.into()),
        ("clients", limits::CLIENTS_MAX.into()),
        ("tokens per node", limits::VIRTUAL_NODES_MAX.into()),
        ("replicas in a quorum", limits::REPLICAS_MAX.into()),
        ("keys", limits::KEYS_MAX),
        ("script steps", limits::SCRIPT_STEPS_MAX),
        ("groups in a partition", limits::GROUPS_MAX),
        ("items per cart, or cells per row", limits::ITEMS_MAX),
        ("bytes per name", limits::NAME_BYTES_MAX),
        ("bytes per value", limits::VALUE_BYTES_MAX),
        ("bytes per file", limits::SCENARIO_BYTES_MAX),
    ];
    let rows = limits.map(|(name, limit)| format!("| {name} | {limit} |\n"));
    format!("| Limit | Maximum |\n|---|---|\n{}", rows.concat())
}
