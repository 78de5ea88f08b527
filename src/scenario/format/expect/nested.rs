//! Trials, and the schema references for nested expectations and steps.

use super::super::step::ScenarioStep;
use super::Expect;
use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};
use serde::{Deserialize, Serialize};

/// A what-if check that runs in a copy and leaves the real run unchanged.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(
    deny_unknown_fields,
    expecting = "an object such as {\"do\": [{\"crash\": [\"A\"]}], \"expect\": [{\"converged\": \"x\"}]}"
)]
pub struct Trial {
    /// The steps to try. Names that they define are local to the trial.
    #[serde(rename = "do")]
    #[schemars(schema_with = "steps")]
    pub steps: Vec<ScenarioStep>,
    /// Expectations that must all hold after the steps.
    #[schemars(schema_with = "forms")]
    pub expect: Vec<Expect>,
}

/// The JSON pointer to the schema of a step.
const STEP: &str = "#/properties/script/items";

/// The JSON pointer to the schema of an expectation.
const FORM: &str = "#/properties/script/items/properties/expect";

pub(in crate::scenario::format) fn form(_: &mut SchemaGenerator) -> Schema {
    json_schema!({"$ref": FORM})
}

/// Returns the schema of a non-empty list of expectations.
pub(in crate::scenario::format) fn forms(_: &mut SchemaGenerator) -> Schema {
    json_schema!({"type": "array", "items": {"$ref": FORM}, "minItems": 1})
}

/// Returns the schema of a non-empty list of steps.
pub(in crate::scenario::format) fn steps(_: &mut SchemaGenerator) -> Schema {
    json_schema!({"type": "array", "items": {"$ref": STEP}, "minItems": 1})
}
