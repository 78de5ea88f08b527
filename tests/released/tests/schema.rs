//! The schema that the program prints accepts the released files.

use crate::effort;
use crate::fixtures::{files_of, read_json, scenario_files};
use crate::program::quorumscope;
use boon::{Compiler, Schemas};

#[test]
fn the_schema_takes_every_file() {
    let (mut compiler, mut schemas) = (Compiler::new(), Schemas::new());
    let schema = quorumscope(&["schema"], "").json();
    compiler.add_resource("scenario.schema.json", schema).expect("a resource");
    let file = compiler.compile("scenario.schema.json", &mut schemas).expect("a schema");
    let others = [
        "single-leader",
        "lessons",
        "0.2.0/lessons",
        "0.3.0/lessons",
        "0.4.0/lessons",
        "0.5.0/lessons",
        "0.6.0/lessons",
        "0.7.0/lessons",
    ];
    for name in effort::thinned(scenario_files().chain(others.into_iter().flat_map(files_of)), 60) {
        let text = read_json(&name);
        let fault = schemas.validate(&text, file).err().map(|fault| format!("{fault:#}"));
        assert_eq!(fault, None, "{name}");
    }
}
