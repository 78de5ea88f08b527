//! Places the cards below the picture: the clients, a lane for messages, the key's replicas, and other nodes as
//! discs. Each side of a partition has a column of its own.

use super::Moment;
use crate::checked::narrow;
use crate::dynamo::ids::{ClientId, Endpoint, NodeId};
use crate::projection::block::{ALL, Block};
use crate::projection::layout::{Layout, MARGIN, clients};
use crate::scene::{Area, CardForm, ClientForm, Point};
use crate::sim::command::Command;

/// The stage size at which the scale is 1, in CSS pixels.
const ORDINARY: (f64, f64) = (740.0, 530.0);
const SCALE_MAX: f64 = 1.6;
/// The view's smallest font size. Like all sizes below, it's in unscaled CSS pixels.
const LETTERS: f64 = 12.0;
const GAP: f64 = 5.0;
/// Wide gaps leave room for the messages between neighbors.
const GAP_MAX: f64 = 44.0;
/// The space between two sides.
const CUT: f64 = 18.0;
const DISC: f64 = 26.0;
/// The least and the preferred width of a client's card that says more than its name.
const CLIENT: (f64, f64) = (108.0, 236.0);

/// How much the cards say.
#[derive(Clone, Copy)]
struct Detail {
    /// A replica's form, with its least and its preferred width.
    node: (CardForm, f64, f64),
    /// A client's form and height.
    client: (ClientForm, f64),
    lane: f64,
    /// The height that the picture must keep. Without one, the stage grows if it must.
    picture: Option<f64>,
}

const FULL: Detail = Detail {
    node: (CardForm::Card, 128.0, 190.0),
    client: (ClientForm::Card, 62.0),
    lane: 36.0,
    picture: Some(410.0),
};
const SMALL: Detail = Detail {
    node: (CardForm::Small, 86.0, 150.0),
    client: (ClientForm::Row, 26.0),
    lane: 26.0,
    picture: None,
};
const DETAILS: [Detail; 4] = [
    FULL,
    Detail { client: (ClientForm::Short, 44.0), picture: Some(350.0), ..FULL },
    Detail { client: SMALL.client, picture: Some(270.0), ..FULL },
    SMALL,
];

/// Some cards' indexes in the layout, and their places.
#[derive(Default)]
struct Cards {
    ids: Vec<usize>,
    areas: Vec<Area>,
}

#[derive(Default)]
struct Side {
    clients: Cards,
    replicas: Cards,
    others: Cards,
    lane: Area,
}

/// Returns the layout and the area left for the picture. `least` gives its least height for a width.
pub(in crate::projection::views) fn place(
    moment: Moment<'_>,
    around_ring: &Layout,
    least: &dyn Fn(f64) -> f64,
) -> (Layout, Area) {
    let mut layout = Layout { radius: 0.0, ..around_ring.clone() };
    let has_controls = layout.client_form == ClientForm::Controls;
    if !has_controls {
        let (width, height) = (f64::from(layout.size.width), f64::from(layout.size.height));
        let grown = (width / ORDINARY.0).min(height / ORDINARY.1) / 10.0;
        let most = if moment.selection.is_large { f64::MAX } else { SCALE_MAX };
        layout.scale = grown.clamp(1.0, most).max(layout.least_letters / LETTERS);
    }
    let mut room = layout.stage().grown(-layout.units(MARGIN));
    if has_controls {
        let left = layout.clients[0].right() + layout.units(CUT);
        room = Area { left, width: room.right() - left, ..room };
        let lowest = layout.clients.iter().map(|card| card.bottom()).max().unwrap_or(0);
        layout.clients.iter_mut().for_each(|card| card.top += room.bottom() - lowest);
    }
    let least = least(f64::from(room.width) / 10.0 / layout.scale);
    let arranged = [partition(moment), &[]].into_iter().find_map(|groups| {
        let mut sides = sides(moment, &layout, groups);
        DETAILS.into_iter().find_map(|detail| arrange(&layout, room, &mut sides, detail, least))
    });
    arranged.unwrap_or((layout, room))
}

/// Returns the groups of the last partition, or else of the next one, so that cards don't move when it begins.
fn partition(moment: Moment<'_>) -> &[Vec<Endpoint>] {
    let mut all = moment.history.commands().iter().filter_map(|logged| match &*logged.command {
        Command::Partition(groups) => Some((logged.after, &groups[..])),
        _ => None,
    });
    let last = all.clone().rfind(|(after, _)| *after < moment.history.cursor());
    last.or_else(|| all.next()).map_or(&[], |(_, groups)| groups)
}

/// Divides the cards by group. The first client's side is on the left, and cards without a group are one side.
fn sides(moment: Moment<'_>, layout: &Layout, groups: &[Vec<Endpoint>]) -> Vec<Side> {
    let cluster = moment.history.world().cluster();
    let replicas = cluster.view.ring.primaries(moment.key, cluster.policy.quorum.n);
    let clients = if layout.client_form == ClientForm::Controls { 0 } else { layout.clients.len() };
    let clients = (0..clients).map(|id| (id, Endpoint::Client(ClientId(narrow(id)))));
    let nodes = (0..layout.nodes.len()).map(|id| (id, Endpoint::Node(NodeId(narrow(id)))));
    let (mut known, mut sides) = (Vec::new(), Vec::new());
    for (id, end) in clients.chain(nodes) {
        let group = groups.iter().position(|group| group.contains(&end));
        let at = known.iter().position(|it| *it == group).unwrap_or_else(|| {
            known.push(group);
            sides.push(Side::default());
            sides.len() - 1
        });
        let cards = match end {
            Endpoint::Client(_) => &mut sides[at].clients,
            Endpoint::Node(node) if replicas.contains(&node) => &mut sides[at].replicas,
            Endpoint::Node(_) => &mut sides[at].others,
        };
        cards.ids.push(id);
        cards.areas.push(Area::default());
    }
    sides
}

impl Cards {
    fn count(&self) -> i32 {
        narrow(self.ids.len())
    }

    /// Returns the width of one row of these cards, with a gap for each.
    fn span(&self, layout: &Layout, each: f64) -> i32 {
        self.count() * layout.units(each + GAP)
    }

    /// Divides a row among the cards. Returns a card's width and the gap beside it.
    fn share(&self, layout: &Layout, room: i32, (least, most): (f64, f64)) -> (i32, i32) {
        let [gap, gap_max, least, most] = [GAP, GAP_MAX, least, most].map(|it| layout.units(it));
        let pitch = (room + gap) / self.count().max(1);
        let width = (pitch - gap).min(most).max(least);
        (width, (pitch - width - gap).clamp(gap, gap_max))
    }

    fn copy_to(&self, all: &mut [Area]) {
        self.ids.iter().zip(&self.areas).for_each(|(id, area)| all[*id] = *area);
    }
}

impl Side {
    fn least_width(&self, layout: &Layout, detail: Detail) -> i32 {
        let rows =
            self.replicas.span(layout, detail.node.1).max(self.clients.span(layout, CLIENT.0));
        // The discs may take two rows.
        rows.max((self.others.count() + 1) / 2 * layout.units(DISC + GAP)) - layout.units(GAP)
    }

    /// Returns the width left for the replicas, if the discs fit beside them.
    fn beside_discs(&self, layout: &Layout, detail: Detail, width: i32) -> Option<i32> {
        let room = width - self.others.span(layout, DISC);
        (self.replicas.span(layout, detail.node.1) <= room + layout.units(GAP)).then_some(room)
    }

    /// Describes a column of this width, whose rows wrap if it's narrow.
    fn block(
        &mut self,
        layout: &Layout,
        detail: Detail,
        width: i32,
        has_clients: bool,
    ) -> Block<'_> {
        let (gap, disc) = (layout.units(GAP), layout.units(DISC));
        let beside = self.beside_discs(layout, detail, width);
        let widths =
            if detail.client.0 == ClientForm::Name { (clients::NAME.0, CLIENT.0) } else { CLIENT };
        let ((client, apart), height) =
            (self.clients.share(layout, width, widths), layout.units(detail.client.1));
        let clients = match self.clients.count() {
            0 if has_clients => Block::fixed(width, height),
            _ => Block::grid(apart, width, (client, height), &mut self.clients.areas),
        };
        let ((form, least, most), room) = (detail.node, beside.unwrap_or(width));
        let (card, apart) = self.replicas.share(layout, room, (least, most));
        let nodes = vec![
            Block::grid(
                apart,
                room,
                (card, layout.card_height(form, card)),
                &mut self.replicas.areas,
            ),
            Block::grid(gap, width, (disc, disc), &mut self.others.areas),
        ];
        let nodes =
            if beside.is_some() { Block::row(gap, nodes) } else { Block::column(gap, nodes) };
        let lane = Block::fixed(width, layout.units(detail.lane)).at(&mut self.lane);
        Block::column(0, vec![clients, lane, nodes]).at_top()
    }
}

fn arrange(
    layout: &Layout,
    room: Area,
    sides: &mut [Side],
    mut detail: Detail,
    least: f64,
) -> Option<(Layout, Area)> {
    let width = room.width - layout.units(CUT) * (narrow::<i32>(sides.len()) - 1);
    let widths: Vec<i32> = sides.iter().map(|side| side.least_width(layout, detail)).collect();
    let needed: i32 = widths.iter().sum();
    // Rows wrap only as a last resort.
    let wraps = |side: &Side| side.replicas.span(layout, detail.node.1) > width + layout.units(GAP);
    if sides.len() > 1 && needed > width || detail.picture.is_some() && sides.iter().any(wraps) {
        return None;
    }
    if sides.iter().any(|side| side.clients.span(layout, CLIENT.0) > width + layout.units(GAP)) {
        detail.client = (ClientForm::Name, clients::NAME.1);
    }
    let has_clients = sides.iter().any(|side| side.clients.count() > 0);
    let widths = widths
        .iter()
        .map(|own| narrow::<i32>(i64::from(width) * i64::from(*own) / i64::from(needed)));
    // The replicas are equally wide on all sides.
    for (side, width) in
        sides.iter().zip(widths.clone()).filter(|(side, _)| side.replicas.count() > 0)
    {
        let room = side.beside_discs(layout, detail, width).unwrap_or(width);
        let (card, _) = side.replicas.share(layout, room, (detail.node.1, detail.node.2));
        detail.node.2 = f64::from(card) / 10.0 / layout.scale;
    }
    let columns = sides
        .iter_mut()
        .zip(widths)
        .map(|(side, width)| side.block(layout, detail, width, has_clients));
    let (mut picture, least) = (room, layout.units(detail.picture.unwrap_or(0.0).max(least)));
    let foot = Block::row(layout.units(CUT), columns.collect());
    let all = Block::column(
        layout.units(GAP),
        vec![Block::leaf(0..=ALL, least..=ALL).at(&mut picture), foot],
    );
    if detail.picture.is_some() && all.overflow(room) > 0 {
        return None;
    }
    let mut layout = Layout { form: detail.node.0, ..layout.clone() };
    layout.size.height += all.arrange(room);
    for side in &*sides {
        side.clients.copy_to(&mut layout.clients);
        side.replicas.copy_to(&mut layout.nodes);
        side.others.copy_to(&mut layout.nodes);
    }
    if has_clients {
        layout.client_form = detail.client.0;
    }
    // A partition's tag stands here.
    let lane = sides.first()?.lane;
    let x = if sides.len() > 1 { lane.right() + layout.units(CUT / 2.0) } else { lane.middle().x };
    layout.center = Point { x, ..lane.middle() }.into();
    Some((layout, picture))
}
