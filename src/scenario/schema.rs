//! Generates the JSON Schema from the format types, for completion and validation in editors.

use super::format::File;
use schemars::generate::SchemaSettings;
use schemars::transform::{RecursiveTransform, Transform};
use schemars::{JsonSchema, Schema};
use serde_json::{Value, json};

/// Returns the schema in draft 7, which most editors support.
pub fn schema() -> Value {
    let settings = SchemaSettings::draft07().with(|settings| settings.inline_subschemas = true);
    let mut generator = settings.into_generator();
    let mut schema = <File>::json_schema(&mut generator);
    schema.insert("$schema".to_owned(), json!("http://json-schema.org/draft-07/schema#"));
    schema.insert("title".to_owned(), json!("Quorumscope scenario"));
    if !generator.definitions().is_empty() {
        schema.insert("definitions".to_owned(), generator.take_definitions(true).into());
    }
    RecursiveTransform(remove_implicit_nulls).transform(&mut schema);
    let mut schema = schema.to_value();
    // A `set` has the same fields, but may leave these out.
    schema["properties"]["cluster"]["properties"]["quorum"]["required"] = json!(["r", "w"]);
    schema
}

/// Removes null from optional fields to match the reader. `Nullable` is unaffected because it uses `const`.
fn remove_implicit_nulls(schema: &mut Schema) {
    let Some(object) = schema.as_object_mut() else { return };
    for noise in ["default", "format"] {
        // An object here is a property with this name, not a schema keyword.
        if object.get(noise).is_some_and(|value| !value.is_object()) {
            object.remove(noise);
        }
    }
    if let Some(Value::Array(types)) = object.get_mut("type") {
        types.retain(|kind| kind != "null");
        if let [kind] = types.as_slice() {
            let kind = kind.clone();
            object.insert("type".to_owned(), kind);
        }
    }
    for choice in ["anyOf", "oneOf"] {
        let Some(Value::Array(ways)) = object.get_mut(choice) else { continue };
        ways.retain(|way| *way != json!({"type": "null"}));
        if let [Value::Object(only)] = ways.as_slice() {
            let only = only.clone();
            object.remove(choice);
            for (name, value) in only {
                object.entry(name).or_insert(value);
            }
        }
    }
    if let Some(Value::Array(words)) = object.get_mut("enum") {
        words.retain(|word| !word.is_null());
    }
}
