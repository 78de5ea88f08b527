//! Labels a request's bar with its client, its outcome and its quorum slots.

use super::band::{Band, upcoming};
use super::paint::{Painter, Side};
use crate::checked::narrow;
use crate::depiction::conditions::seat_number;
use crate::depiction::{
    Anchor, Area, Hue, Mark, OTHER_REQUESTS_ROW, Omit, Point, QuorumResult, RequestKind, Role,
    Shape, Withheld,
};
use crate::dynamo::quorum::counting::Counting;
use crate::dynamo::quorum::level::Level;
use crate::projection::facts::stored;
use crate::projection::nodes::request_kind;
use crate::projection::pieces::client::person;
use crate::projection::pieces::slots::{self, Tally};
use crate::projection::pieces::{GAP, TEXT, TEXT_LARGE};
use crate::projection::request::Condition;
use crate::projection::views::sheet::text;
use crate::sim::client::OpKind;
use crate::text::page::{self, Texts, pieces, quorum as words, quorum_centers, seat};

#[derive(Default)]
struct Heading {
    titles: Texts,
    result: Option<(Texts, Role)>,
    /// The request's W or R, as text.
    level: String,
    conditions: Vec<Condition>,
}

pub(super) fn level(band: &Band<'_>) -> String {
    match band.counting {
        Some(counting) if band.level == band.needed => quorum_centers::needs(counting),
        _ if band.accepts_hint => words::W_ANY.to_owned(),
        _ => words::needs(
            if band.record.kind == OpKind::Get { 'R' } else { 'W' },
            band.level,
            band.needed,
        ),
    }
}

fn unanswered(needed: u8) -> Vec<Condition> {
    vec![Condition { name: None, needed, counted: Vec::new() }]
}

impl Painter<'_> {
    pub(super) fn tally(&self, band: Option<&Band<'_>>, row: u8) -> Tally {
        match band {
            Some(band) if self.is_shown(band) => Tally::of(&band.quorum, row),
            _ => Tally {
                row: OTHER_REQUESTS_ROW,
                has_failed: band.is_some_and(|it| it.quorum.result.has_failed()),
                coordinator: None,
            },
        }
    }

    fn heading(&self, side: Side, band: &Band<'_>) -> Heading {
        let client = self.moment.history.world().names().client(band.record.client);
        let kind = request_kind(band.record.kind);
        let mut titles = vec![pieces::request(client, kind), client.to_string()];
        if side == Side::Read && self.bands.is_read_first() {
            titles.insert(0, words::earlier_get(client));
        }
        if let Some(seat) = seat_number(&self.moment.selection.key).map(seat::name) {
            titles = page::of_other_key(&seat, titles);
        }
        let quorum = &band.quorum;
        let mut results = match (&quorum.verdict, quorum.result) {
            (Some(finding), _) => page::odd_reads::result(finding),
            (None, QuorumResult::Waiting | QuorumResult::Met) => {
                vec![pieces::without_count(quorum.result).to_owned()]
            }
            (None, result) => pieces::result(result, quorum.filled, quorum.needed),
        };
        // A figure has no card to say what the client got.
        if side == Side::Read
            && self.moment.extras.purpose.is_figure()
            && let Some((result, got)) = results.first().zip(super::verdict::result(band))
            && matches!(quorum.result, QuorumResult::Found(1) | QuorumResult::Stale)
        {
            results.insert(0, words::with_value(result, &got));
        }
        let conditions = match band.counting {
            // Each data center has its own slots.
            Some(it) if it.level.names_data_centers() => Vec::new(),
            // No replica's answer was needed.
            _ if quorum.result == QuorumResult::OnlyHinted => Vec::new(),
            // A delete's own read doesn't count toward W.
            _ if side == Side::Write && quorum.kind == RequestKind::Get => unanswered(band.needed),
            // No coordinator has said what it needs.
            _ if quorum.needed == 0 => unanswered(band.needed),
            _ => quorum.conditions.clone(),
        };
        Heading {
            titles,
            result: Some((results, Role::status(quorum.tone()))),
            level: level(band),
            conditions,
        }
    }

    fn empty_heading(&self, side: Side) -> Heading {
        let moment = self.moment;
        let world = moment.history.world();
        let quorum = world.cluster().policy.quorum;
        let is_read = side == Side::Read;
        let is_stored =
            self.row.iter().any(|node| stored::own_copy(world, *node, moment.key.id).is_some());
        let titles = match upcoming(moment, is_read) {
            Some(client) => words::upcoming(client, is_read),
            None if is_read && moment.omitted.has(Omit::EarlierRequests) => words::any_read(),
            None if is_read => vec![words::NO_READ.to_owned()],
            None if is_stored => vec![words::ALREADY_STORED.to_owned()],
            None => vec![words::NO_WRITE.to_owned()],
        };
        let mut heading = Heading { titles, ..Heading::default() };
        let (letter, level) = if is_read { ('R', quorum.r) } else { ('W', quorum.w) };
        match (moment.omitted.answer, side) {
            (Some(Withheld::W), Side::Write) | (Some(Withheld::R), Side::Read) => {
                heading.level = words::unknown_level(letter)
            }
            (Some(Withheld::Value), Side::Write) => {}
            _ if world.several_centers().is_some() => {
                heading.level = quorum_centers::needs(Counting { level, local: 0, quorum })
            }
            (_, Side::Write) if level == Level::Any => heading.level = words::W_ANY.to_owned(),
            _ => {
                let needed = if is_read { quorum.reads() } else { quorum.count(level) };
                heading.level = words::level(letter, needed);
                heading.conditions = unanswered(needed);
            }
        }
        heading
    }

    pub(super) fn write_on_bar(&mut self, side: Side, band: Option<&Band<'_>>, hue: Hue) {
        let layout = self.layout;
        let heading = band.map_or_else(|| self.empty_heading(side), |it| self.heading(side, it));
        let gap = layout.units(GAP);
        let bar = self.bar(side);
        let height = bar.height - self.places.centers;
        let top = if side == Side::Write { bar.top } else { bar.bottom() - height };
        let mut line =
            Area { left: bar.left + 3 * gap / 2, top, width: bar.width - 3 * gap, height };
        let font = layout.font(if height < layout.units(28.0) { TEXT } else { TEXT_LARGE }, 700);
        let ink = if band.is_some() { Role::Ink } else { Role::Muted };
        let mut marks = Vec::new();
        let mut write_at_end = |line: &mut Area, word: &str| {
            if !word.is_empty() {
                marks.extend(text(font, &[word], *line, Anchor::End, ink));
                line.width -= font.width(word) + gap;
            }
        };
        write_at_end(&mut line, &heading.level);
        for (condition, row) in heading.conditions.iter().filter(|it| it.needed > 0).zip(0..) {
            if row > 0 {
                write_at_end(&mut line, condition.name.as_deref().unwrap_or_default());
            }
            let diameter = (height - gap).min(layout.units(28.0));
            let width = slots::row_width(layout, condition.needed, diameter)
                .min(bar.width / narrow::<i32>(2 + heading.conditions.len()));
            let room = Area::around(
                Point { x: line.right() - width / 2, ..line.middle() },
                width,
                diameter,
            );
            let tally = self.tally(band, row);
            self.slots.add_row(layout, self.facts, condition, room, tally);
            line.width -= width + gap;
        }
        if let Some((texts, role)) = &heading.result
            && let Some(Mark::Text(label)) = text(font, texts, line, Anchor::End, *role)
        {
            line.width -= label.area.width + gap;
            marks.push(Mark::Text(label));
        }
        let icon = if band.is_some() { layout.units(15.0) } else { 0 };
        let title = text(
            font,
            &heading.titles,
            Area { left: line.left + icon, width: line.width - icon, ..line },
            Anchor::Start,
            ink,
        );
        if title.is_some() && band.is_some() {
            marks.extend(person(layout, Point { x: line.left, ..line.middle() }, Role::Solid));
        }
        marks.extend(title);
        self.drawing.above.push(Shape { hue, marks });
    }
}
