//! A lesson's charts of visits: one panel for each recent period of traffic, stacked to compare before and after. Sizes
//! are in unscaled CSS pixels.

mod fates;
mod latency;

use super::sheet::{NOTE, Sheet, Slot, Style, VALUE};
use super::{Arranged, ViewMoment};
use crate::checked::truncate;
use crate::depiction::{Anchor, Area, Chart, Hue, Omit, Role};
use crate::dynamo::ids::NodeId;
use crate::projection::layout::Layout;
use crate::sim::command::Command;
use crate::sim::traffic::{Shop, Totals};
use crate::text::page::visits as words;
use crate::time::SimDuration;

const LINE: f64 = 17.0;
/// The least and greatest height of one chart panel, in unscaled CSS pixels.
const PANEL: (f64, f64) = (78.0, 190.0);
const MARKS_PANEL_MAX: f64 = 110.0;
const PANELS_MAX: usize = 3;
const TITLE: Style = Style { size: 14.0, weight: 700, ..VALUE };

struct Opening {
    title: [String; 2],
    totals: Totals,
}

pub(super) fn draw(moment: ViewMoment<'_>, stage: &Layout, chart: Chart) -> Option<Arranged> {
    let (layout, room) = stage.fit(&[()], 1, |layout, ()| place(layout))?;
    let mut sheet = Sheet::new(&layout, room);
    let (whole, focus) = (sheet.whole().inset(4.0, 0.0), &moment.extras.focus);
    let openings = openings(
        moment,
        chart,
        truncate::<usize>((whole.height - LINE) / PANEL.0).clamp(2, PANELS_MAX),
    );
    let count = openings.len() as f64;
    let pitch = ((whole.height - LINE) / count).min(if chart == Chart::Visits {
        MARKS_PANEL_MAX
    } else {
        PANEL.1
    });
    let whole = whole.inset(0.0, (whole.height - LINE - pitch * count) / 2.0);
    let axis = latency::Axis::of(&openings, chart == Chart::GetLatency, focus.goal);
    let each = fates::visits_per_mark(&openings);
    let mut description = Vec::new();
    for (at, Opening { title, totals }) in openings.iter().enumerate() {
        let panel = whole.band(pitch * at as f64, pitch - 4.0);
        let body = panel.band(LINE + 1.0, panel.height - LINE - 1.0);
        sheet.text(panel.band(0.0, LINE), Anchor::Start, TITLE, title);
        let figures = match chart {
            _ if totals.visits == 0 => awaited(&mut sheet, body),
            Chart::Visits => fates::draw(&mut sheet, body, totals, each),
            _ => axis.draw(
                &mut sheet,
                body,
                totals,
                moment.omitted.has(Omit::Tail) && at + 1 == openings.len(),
            ),
        };
        description.push(format!("{}: {}.", title[0], figures.join(", ")));
    }
    let footer = whole.band(pitch * count, LINE);
    match chart {
        Chart::Visits => sheet.text(footer, Anchor::Start, NOTE, &words::visits_legend(each)),
        _ => axis.legend(&mut sheet, footer),
    }
    let drawing = sheet.finish(description.join(" "));
    Some(Arranged::new(layout, drawing))
}

/// Lines the nodes up at the bottom, and returns the area above them for the charts.
fn place(layout: &mut Layout) -> Option<Area> {
    if !layout.has_senders {
        layout.clients.clear();
    }
    super::notice::above_discs(layout, 2.0 * PANEL.0 + LINE)
}

fn awaited(sheet: &mut Sheet<'_>, body: Slot) -> Vec<String> {
    sheet.boxed(body.inset(0.0, 3.0), 8.0, Role::Ghost, Hue::Neutral);
    sheet.text(body, Anchor::Middle, NOTE, &[words::NONE_YET]);
    vec![words::NONE_YET.to_owned()]
}

/// Returns the last `most` periods with simulated shoppers' traffic, oldest first. Includes a period that the lesson's step
/// is about to play.
fn openings(moment: ViewMoment<'_>, chart: Chart, most: usize) -> Vec<Opening> {
    let (history, focus) = (moment.history, &moment.extras.focus);
    let (done, is_open) = (history.done().len(), history.world().shop().is_some_and(Shop::is_open));
    let played = history.openings().map(|(at, seconds)| (at + 1, history.visits_in(seconds)));
    let played =
        played.enumerate().filter(|(back, (_, it))| it.visits > 0 || is_open && *back == 0);
    let next = focus.upcoming_traffic().map(|(at, _)| (done + at + 1, Totals::default()));
    let mut all = Vec::from_iter(next.into_iter().chain(played.map(|(_, it)| it)).take(most));
    all.extend(all.is_empty().then(|| (done, Totals::default())));
    let mut all = Vec::from_iter(
        all.into_iter()
            .rev()
            .map(|(commands, totals)| Opening { title: title(moment, chart, commands), totals }),
    );
    // One "before" is enough of each setting.
    if all.len() > 2 && all[0].title == all[1].title {
        all.remove(0);
    }
    all
}

/// Returns a chart's title in a long and a short form. The title describes the cluster after the run's first `commands`
/// commands. The count may include a lesson's upcoming commands.
fn title(moment: ViewMoment<'_>, chart: Chart, commands: usize) -> [String; 2] {
    let history = moment.history;
    let (mut policy, mut pause) = (&history.beginning().cluster().policy, SimDuration::ZERO);
    let (mut down, mut slow) = (Vec::<NodeId>::new(), Vec::new());
    let done = history.done().iter().map(|logged| &*logged.command);
    for command in done.chain(&moment.extras.focus.upcoming).take(commands) {
        match command {
            Command::Set(new) => policy = new,
            Command::Traffic(Some(traffic)) => pause = traffic.pause,
            Command::Crash(nodes) | Command::Kill(nodes) => down.extend(nodes),
            Command::Restart(nodes) => down.retain(|node| !nodes.contains(node)),
            Command::Capacity(node, own) => {
                slow.retain(|other| other != node);
                slow.extend(
                    own.filter(|own| policy.capacity.is_none_or(|usual| *own < usual))
                        .map(|_| *node),
                );
            }
            _ => {}
        }
    }
    let names = &history.world().names().nodes;
    let [down, slow] = [down, slow].map(|nodes| {
        Vec::from_iter(nodes.iter().filter_map(|it| Some(&**names.get(usize::from(it.0))?)))
    });
    words::title(chart, policy, pause, [&down, &slow])
}
