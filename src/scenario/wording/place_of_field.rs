//! Detects valid fields that were put in the wrong object.

use super::super::format::{Cluster, Conditions, File, Put, Quorum, ScenarioStep, Traffic};
use super::super::place::Place;
use super::super::written::{ReadError, Reason, WrittenValue};
use serde::de::{DeserializeOwned, IgnoredAny};

/// The place in a scenario file where a group of fields belongs. It's used to advise an author who put one of them
/// elsewhere.
struct Home {
    /// Identifies the JSON object in which the fields were misplaced, by naming one of its valid fields. For example,
    /// "cluster" identifies the top level.
    stray_in: &'static str,
    /// Lists the fields that belong in `place`, but that an author might put in the wrong object.
    fields: fn() -> Vec<&'static str>,
    place: &'static str,
    /// A JSON template that shows where the field belongs. An underscore marks the spot.
    around: &'static str,
}

type Top = File<IgnoredAny, IgnoredAny, IgnoredAny, IgnoredAny, IgnoredAny>;

const HOMES: [Home; 11] = [
    Home {
        stray_in: "cluster",
        fields: fields_of::<Cluster>,
        place: "in \"cluster\"",
        around: r#""cluster": {_}"#,
    },
    Home {
        stray_in: "cluster",
        fields: fields_of::<Conditions>,
        place: "in \"network\"",
        around: r#""network": {_}"#,
    },
    Home {
        stray_in: "cluster",
        fields: fields_of::<Quorum>,
        place: "in \"quorum\", in \"cluster\"",
        around: r#""cluster": {"quorum": {_, ...}}"#,
    },
    Home {
        stray_in: "cluster",
        fields: fields_of::<ScenarioStep>,
        place: "in a step of \"script\"",
        around: r#""script": [{_}]"#,
    },
    Home {
        stray_in: "quorum_mode",
        fields: fields_of::<Quorum>,
        place: "in \"quorum\"",
        around: r#""quorum": {_, ...}"#,
    },
    Home {
        stray_in: "quorum_mode",
        fields: fields_of::<Top>,
        place: "at the top of the file",
        around: r#"{"version": 1, _, ...}"#,
    },
    Home {
        stray_in: "id",
        fields: beside_an_action,
        place: "next to the action, in the same step",
        around: r#"{_, "put": {...}}"#,
    },
    Home {
        stray_in: "id",
        fields: fields_of::<ScenarioStep>,
        place: "in a separate step",
        around: "{...}, {_}",
    },
    Home {
        stray_in: "run_until",
        fields: fields_of::<Put>,
        place: "in an action such as \"put\"",
        around: r#""put": {_, ...}"#,
    },
    Home {
        stray_in: "run_until",
        fields: fields_of::<Traffic>,
        place: "in \"traffic\"",
        around: r#""traffic": {_, ...}"#,
    },
    Home {
        stray_in: "say",
        fields: fields_of::<ScenarioStep>,
        place: "in a step of \"do\"",
        around: r#""do": [{_}]"#,
    },
];

/// Returns where the field `name` belongs, in words and as a JSON template. `known` lists the fields of the object that
/// rejected it.
pub(super) fn place_of_field(name: &str, known: &[&str]) -> Option<(&'static str, &'static str)> {
    let homes = HOMES.iter().filter(|home| known.contains(&home.stray_in));
    homes
        .into_iter()
        .find(|home| (home.fields)().contains(&name))
        .map(|home| (home.place, home.around))
}

fn beside_an_action() -> Vec<&'static str> {
    vec!["at", "after", "comment"]
}

/// Lists a type's fields by triggering serde's unknown-field error.
fn fields_of<T: DeserializeOwned>() -> Vec<&'static str> {
    let stranger = WrittenValue { text: "{\"\": null}", place: Place::Root, is_strict: true };
    match T::deserialize(stranger).map_err(ReadError::into_parts) {
        Err((Reason::UnknownField(_, known), _)) => known,
        _ => Vec::new(),
    }
}
