//! Fills the guide's two tables of risks, and lists each cell's run.

use super::{assert_current, read};
use crate::app::risks::RiskReport;
use crate::check::risks::{Assessment, Fault, Risk, RiskAnswer};
use crate::link;
use crate::scenario;
use crate::sim::world::World;
use crate::text::page::risks::question;
use serde_json::{Value, json};
use strum::VariantArray;

struct Column {
    heading: &'static str,
    cluster: Value,
}

fn settings() -> Vec<Column> {
    let strict = |heading, r: u8, w: u8| Column {
        heading,
        cluster: json!({"quorum_mode": "strict", "quorum": {"n": 3, "r": r, "w": w}}),
    };
    vec![strict("R = 2, W = 2", 2, 2), strict("R = 1, W = 1", 1, 1), strict("R = 1, W = 3", 1, 3)]
}

fn systems() -> Vec<Column> {
    let names = ["Dynamo", "Riak", "Cassandra", "DynamoDB", "MySQL"];
    names
        .map(|heading| Column { heading, cluster: json!({"preset": heading.to_lowercase()}) })
        .into()
}

fn cell(assessment: &Assessment) -> String {
    match (assessment.answer, assessment.count) {
        (RiskAnswer::Yes(Fault::LostDisks, _), Some(1)) => "1 disk".to_owned(),
        (RiskAnswer::Yes(Fault::LostDisks, _), Some(count)) => format!("{count} disks"),
        (_, Some(count)) => format!("{count} down"),
        (RiskAnswer::Yes(Fault::WrongClock, _), _) => "with a wrong clock".to_owned(),
        (answer, _) => <&str>::from(answer).to_owned(),
    }
}

/// Returns a Markdown table of risks, and adds a line to `links` with the link to each cell's run.
fn table(corner: &str, columns: Vec<Column>, links: &mut String) -> String {
    let mut lines = vec![format!("| {corner} |"), "|---|".to_owned()];
    lines.extend(Risk::VARIANTS.iter().map(|it| format!("| {} |", question(*it))));
    for Column { heading, mut cluster } in columns {
        cluster["nodes"] = json!(6);
        let scenario =
            scenario::parse(&json!({"version": 1, "cluster": cluster}).to_string()).unwrap();
        let report =
            RiskReport::begin(&scenario, &World::new(scenario.setup()), "x").unwrap().finished();
        lines[0] += &format!(" {heading} |");
        lines[1] += "---|";
        for (line, assessment) in lines[2..].iter_mut().zip(report.assessments()) {
            *line += &format!(" {} |", cell(assessment));
            let run = serde_json::to_string(&report.file(assessment).expect("a run")).unwrap();
            let live = link::write_shortest(&run, assessment.play().expect("a run").1.at);
            *links += &format!("{}\t{heading}\t{live}\n", question(assessment.risk));
        }
    }
    lines.join("\n")
}

#[test]
fn the_tables_of_risks_and_their_links_are_current() {
    let (mut guide, mut links) = (read("docs/guide.md"), String::new());
    for (corner, columns) in [("With N = 3", settings()), ("With six nodes", systems())] {
        let start = guide.find(&format!("| {corner} |")).expect(corner);
        let end = start + guide[start..].find("\n\n").expect("a blank line");
        guide.replace_range(start..end, &table(corner, columns, &mut links));
    }
    assert_current("docs/guide.md", &guide);
    assert_current("docs/guide/risks.tsv", &links);
}
