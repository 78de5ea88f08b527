//! Finds places for an explanation's numbers, on the edges of the cards.

use super::{Area, Cause, Mark, Point, Sequence, Stage};

impl Stage {
    /// Places a row of `count` badges on a card's edge, and returns the first one's center and their spacing. The row
    /// covers as little text and `taken` area as it can, and if possible no other card.
    pub(crate) fn badge_row(&self, card: Area, count: i32, taken: &mut Vec<Area>) -> (Point, i32) {
        let radius = self.badge_radius();
        let step = radius * 9 / 4;
        let length = step * (count - 1).max(0);
        let row =
            |at: &Point| Area { left: at.x, top: at.y, width: length, height: 0 }.grown(radius);
        let mut texts: Vec<Area> = self.texts().collect();
        texts.extend_from_slice(taken);
        let whole = Area { left: 0, top: 0, width: self.size.width, height: self.size.height };
        let cost = |at: &Point| {
            // A disc leaves its square's corners free, and a line of text has room above and below.
            let covers = |area: &Area| area.meets(row(at).grown(-radius / 6));
            let nodes = self.nodes.iter().map(|it| it.area);
            let cards = nodes.chain(self.clients.iter().map(|it| it.area));
            let others = cards.filter(|other| *other != card && covers(other)).count();
            (!whole.contains(row(at)), texts.iter().filter(|it| covers(it)).count(), others)
        };
        let first = card.left + (2 * radius).min(card.width / 2);
        let last = (card.right() - radius / 2 - length).max(first);
        let rows = [
            card.top - radius / 2,
            card.bottom() + radius * 2 / 3,
            card.top,
            card.bottom(),
            card.bottom() + radius,
        ];
        let along = rows
            .into_iter()
            .flat_map(|y| (0..=8).map(move |at| Point { x: first + (last - first) * at / 8, y }));
        let beside = [card.right() + radius / 2, card.left - radius / 2 - length];
        let places = along.chain(beside.map(|x| Point { x, ..card.middle() }));
        let best = places.min_by_key(cost).unwrap_or_default();
        taken.extend((count > 0).then(|| row(&best)));
        (best, step)
    }

    /// Positions a badge for each cause in an explanation, if the cause's event is in view. The badge goes beside that
    /// event, on the lane of the cause's first node or client.
    pub(crate) fn badges_on_events<'a>(
        &self,
        sequence: &Sequence,
        causes: &'a [Cause],
    ) -> Vec<(&'a Cause, Point)> {
        let radius = self.badge_radius();
        // A lost message ends in a cross, which is often the very cause.
        let crosses = sequence.arrows.iter().filter(|it| it.is_lost);
        let mut taken = Vec::from_iter(crosses.map(|it| Area::around(it.head, radius, radius)));
        let place = |cause: &'a Cause| {
            let lanes = cause.places.iter().filter_map(|end| sequence.y_of(*end));
            let y = lanes.chain(sequence.lanes.iter().map(|(_, y)| *y)).next()?;
            let event = Point { x: sequence.x_of(cause.event), y };
            let around = Area::around(event, 5 * radius, 3 * radius);
            (sequence.window.nearest(event) == event)
                .then(|| (cause, self.badge_row(around, 1, &mut taken).0))
        };
        causes.iter().filter_map(place).collect()
    }

    pub(crate) const fn badge_radius(&self) -> i32 {
        self.letters * 4 / 5
    }

    /// Returns the areas of the stage's fixed texts. The labels of moving messages aren't included.
    pub(crate) fn texts(&self) -> impl Iterator<Item = Area> {
        let nodes = self.nodes.iter().flat_map(|it| &it.marks);
        let clients = self.clients.iter().flat_map(|it| &it.marks);
        let links = self.links.iter().flat_map(|it| &it.word);
        let marks = nodes.chain(clients).chain(links).chain(self.drawing.marks());
        marks.filter_map(|mark| match mark {
            Mark::Text(label) => Some(label.area),
            Mark::Box { .. } | Mark::Path { .. } => None,
        })
    }
}
