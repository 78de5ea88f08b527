//! The picture of a cluster with data centers, which takes the ring's place: the nodes grouped by rack, and the
//! long link between the data centers.

mod arrangement;

use super::{Arranged, ViewMoment};
use crate::checked::narrow;
use crate::depiction::{
    Anchor, Area, Drawing, Hue, Mark, MemberStatus, Place, PlaceAction, PlaceButton, Point, Role,
    Shape, StageAction, StageButton,
};
use crate::dynamo::data_centers::{CenterId, DataCenters};
use crate::dynamo::ids::NodeId;
use crate::projection::facts::{Facts, stored};
use crate::projection::layout::Layout;
use crate::projection::nodes::member_status;
use crate::projection::typeset::Font;
use crate::sim::world::{Host, World};
use crate::text::page::places as words;
use crate::text::page::view_limits::TOO_NARROW;
use crate::text::short_names::ShortNames;
use arrangement::{Arrangement, Band};
use std::rc::Rc;

/// A button's height, in unscaled CSS pixels.
const BUTTON: f64 = 24.0;
/// The gap beside a text, in unscaled CSS pixels.
const SPACE: f64 = 8.0;

/// Returns the cluster's members in a rack or a data center.
pub(crate) fn nodes_at<'a>(
    world: &'a World,
    all: &'a DataCenters,
    place: Place,
) -> impl Iterator<Item = &'a Host> {
    world.hosts().iter().filter(move |host| {
        let node = host.node.id();
        let is_there = match place {
            Place::Rack(rack) => all.rack_of(node) == usize::from(rack),
            Place::DataCenter(center) => all.center_of(node) == center,
        };
        is_there && member_status(world, node) != MemberStatus::Left
    })
}

pub(super) fn draw(moment: ViewMoment<'_>, facts: &Facts, stage: &Layout) -> Option<Arranged> {
    let world = moment.history.world();
    let selection = moment.selection;
    let all = world.cluster().data_centers.as_ref()?;
    let state = State { world, all, is_node_down: &|node| facts.is_down(node) };
    let buttons = if selection.offers_settings { state.buttons() } else { Vec::new() };
    // Under traffic, every node has a share to show.
    let holders = if stage.has_shoppers {
        (0..).map(NodeId).take(facts.nodes.len()).collect()
    } else {
        stored::holders(moment, facts)
    };
    let Some(arrangement) = arrangement::arrange(stage, all, &holders, selection.offers_settings)
    else {
        let mut notice = super::notice::draw(stage, TOO_NARROW);
        notice.drawing.place_buttons = buttons;
        return Some(notice);
    };
    let mut painter = Painter {
        state,
        arrangement: &arrangement,
        buttons: &buttons,
        drawing: Drawing::default(),
    };
    painter.paint();
    let mut drawing = painter.drawing;
    if drawing.buttons.len() < buttons.len() {
        drawing.place_buttons = buttons;
    }
    Some(Arranged::new(arrangement.layout, drawing))
}

/// Lists what can be done to each rack and data center.
pub(crate) fn place_buttons(
    world: &World,
    is_node_down: &dyn Fn(NodeId) -> bool,
) -> Vec<PlaceButton> {
    world
        .cluster()
        .data_centers
        .as_deref()
        .map(|all| State { world, all, is_node_down }.buttons())
        .unwrap_or_default()
}

#[derive(Clone, Copy)]
struct State<'a> {
    world: &'a World,
    all: &'a DataCenters,
    is_node_down: &'a dyn Fn(NodeId) -> bool,
}

impl State<'_> {
    fn is_pair(self) -> bool {
        self.all.centers.len() == 2
    }

    fn is_down(self, place: Place) -> bool {
        nodes_at(self.world, self.all, place).all(|host| (self.is_node_down)(host.node.id()))
    }

    /// Returns true if none of the data center's nodes reaches a node elsewhere.
    fn is_cut_off(self, center: CenterId) -> bool {
        let cuts = self.world.faults();
        let ids = || self.world.hosts().iter().map(|host| host.node.id());
        let side =
            |is_inside| ids().filter(move |it| (self.all.center_of(*it) == center) == is_inside);
        !cuts.cuts.is_empty()
            && side(true).all(|one| side(false).all(|other| cuts.blocks(one.into(), other.into())))
    }

    fn power(self, place: Place) -> PlaceAction {
        if self.is_down(place) { PlaceAction::Restart(place) } else { PlaceAction::Kill(place) }
    }

    fn cut(self, center: CenterId) -> PlaceAction {
        if self.is_cut_off(center) {
            PlaceAction::Reconnect(center)
        } else {
            PlaceAction::CutOff(center)
        }
    }

    /// Lists the buttons of each data center: one for the data center itself, one for its network link, and one for each of
    /// its racks.
    fn buttons(self) -> Vec<PlaceButton> {
        let mut buttons = Vec::new();
        for (center, it) in (0..).zip(&self.all.centers) {
            let mut add = |action, name: &str| {
                let [text, label] =
                    words::button(action, self.is_pair(), name, &it.name).map(Rc::from);
                buttons.push(PlaceButton { center, text, label, action });
            };
            add(self.power(Place::DataCenter(center)), &it.name);
            if self.all.centers.len() > 2 || center == 1 {
                add(self.cut(center), &it.name);
            }
            for (id, rack) in (0..).zip(&self.all.racks).filter(|(_, rack)| rack.center == center) {
                if nodes_at(self.world, self.all, Place::Rack(id)).next().is_some() {
                    add(self.power(Place::Rack(id)), &rack.name);
                }
            }
        }
        buttons
    }
}

struct Painter<'a> {
    state: State<'a>,
    arrangement: &'a Arrangement,
    buttons: &'a [PlaceButton],
    drawing: Drawing,
}

impl Painter<'_> {
    fn paint(&mut self) {
        let State { world, all, .. } = self.state;
        let arrangement = self.arrangement;
        let layout = &arrangement.layout;
        let mut description = String::new();
        for ((id, center), Band { area, mut title }) in
            (0..).zip(&all.centers).zip(arrangement.bands.iter().copied())
        {
            let place = Place::DataCenter(id);
            let corner = layout.units(12.0);
            let (role, hue, note) = match self.state.is_down(place) {
                true => (Role::DashedLine, Hue::Bad, words::DOWN.to_owned()),
                // A fill would hide the sides of a partition.
                false if world.faults().cuts.is_empty() => {
                    (Role::Panel, Hue::Neutral, words::copies(center.n))
                }
                false => (Role::ThinLine, Hue::Neutral, words::copies(center.n)),
            };
            self.add(hue, role.boxed(area, corner));
            self.button(&mut title, self.state.power(place), &center.name);
            if !self.state.is_pair() {
                self.button(&mut title, self.state.cut(id), "");
            }
            self.text(&mut title, layout.font(14.0, 700), &center.name, Role::Ink, hue);
            let font = layout.font(12.0, 600);
            if font.width(&note) <= title.width {
                let role = if hue == Hue::Bad { Role::Hued } else { Role::Muted };
                self.text(&mut title, font, &note, role, hue);
            }
            for &(rack, Band { area, mut title }) in
                arrangement.racks.iter().filter(|(it, _)| all.racks[*it].center == id)
            {
                let place = Place::Rack(narrow(rack));
                let name = &all.racks[rack].name;
                let hue = if self.state.is_down(place) { Hue::Bad } else { Hue::Neutral };
                let role = if world.faults().cuts.is_empty() { Role::Rack } else { Role::ThinLine };
                self.add(hue, role.boxed(area, corner * 3 / 4));
                self.button(&mut title, self.state.power(place), "");
                self.text(&mut title, layout.font(12.0, 500), name, Role::Muted, hue);
                let nodes: Vec<&str> = nodes_at(world, all, place)
                    .map(|host| &**world.names().node(host.node.id()))
                    .collect();
                description += &words::rack_description(&center.name, name, &nodes);
            }
            if let Some(link) = arrangement.link(id.into()) {
                self.link(link, id + 1);
            }
        }
        self.drawing.description = description.into();
    }

    /// Draws the network link to the data center `below` as a tinted strip. The labels stay at the strip's ends, where few
    /// messages cross it.
    fn link(&mut self, area: Area, below: CenterId) {
        let layout = &self.arrangement.layout;
        let space = layout.units(SPACE);
        let sea = Area::around(area.middle(), area.width - 3 * space, area.height);
        let mut room = Area::around(area.middle(), sea.width - 2 * space, area.height);
        if self.state.world.faults().cuts.is_empty() {
            self.drawing
                .below
                .insert(0, Shape { hue: Hue::Accent, marks: vec![Role::Soft.boxed(sea, 0)] });
        }
        if self.state.is_pair() {
            self.button(&mut room, self.state.cut(below), "");
        }
        if self.state.is_cut_off(below) {
            return;
        }
        let remote = self.state.world.network().and_then(|it| it.remote_latency.as_ref());
        let font = layout.font(12.0, 600);
        let at = Point { x: room.right(), ..room.middle() };
        let mut texts = remote.into_iter().flat_map(words::distance);
        if let Some(text) = texts.find(|text| font.width(text) <= room.width / 2) {
            self.add(Hue::Neutral, Mark::Text(font.label(&text, at, Anchor::End, Role::Muted)));
        }
    }

    fn add(&mut self, hue: Hue, mark: Mark) {
        self.drawing.below.push(Shape { hue, marks: vec![mark] });
    }

    /// Writes the name of a data center or rack at the left of `room`, and shrinks `room` by the width used.
    fn text(&mut self, room: &mut Area, font: Font, text: &str, role: Role, hue: Hue) {
        let at = Point { x: room.left, ..room.middle() };
        let all = self.state.all;
        let places =
            all.centers.iter().map(|it| &it.name).chain(all.racks.iter().map(|it| &it.name));
        let names = ShortNames::of(places.cloned());
        let label = font.label(&font.name_among(text, &names, room.width), at, Anchor::Start, role);
        let taken = label.area.width + self.arrangement.layout.units(SPACE);
        room.left += taken;
        room.width -= taken;
        self.add(hue, Mark::Text(label));
    }

    /// Draws an action's button at the right end of `room`, if that leaves enough room for a title. The button's text
    /// includes `name` if that fits.
    fn button(&mut self, room: &mut Area, action: PlaceAction, name: &str) {
        let layout = &self.arrangement.layout;
        let verb = words::verb(action, self.state.is_pair());
        let font = layout.font(12.0, 600);
        let space = layout.units(SPACE);
        let named = words::named(verb, name);
        let text =
            if !name.is_empty() && font.width(&named) <= room.width / 3 { &named } else { verb };
        let width = font.width(text) + 2 * space;
        // Only a mouse can hit buttons as small as a rack's label.
        if !layout.has_mouse() || room.width < width + 3 * space {
            return;
        }
        let Some(button) = self.buttons.iter().find(|it| it.action == action) else {
            return;
        };
        let area = Area {
            left: room.right() - width,
            ..Area::around(room.middle(), width, layout.units(BUTTON))
        };
        room.width -= width + space / 2;
        let label = Mark::Text(font.label(text, area.middle(), Anchor::Middle, Role::Ink));
        let marks = vec![Role::Panel.boxed(area.grown(-space / 4), space * 3 / 4), label];
        self.drawing.buttons.push(StageButton {
            area,
            label: Rc::clone(&button.label),
            face: vec![Shape { hue: Hue::Neutral, marks }],
            is_pressed: None,
            is_enabled: true,
            action: StageAction::AtPlace(action),
        });
    }
}
