//! The buttons that give this view something to show: a new node, and the settings that it depends on.

use super::painter::Painter;
use super::place::LETTERS;
use crate::checked::saturate;
use crate::depiction::{Anchor, Area, Hue, Mark, Point, Role, Shape, StageAction, StageButton};
use crate::dynamo::policy::{Detector, Knob, KnobValue};
use crate::projection::layout::tenths;
use crate::projection::news::{Topic, period};
use crate::projection::views::sheet::line;
use crate::text::page::gossip as words;
use crate::time::SimDuration;

/// A button's minimum height on a touch screen, in CSS pixels.
const TOUCH: f64 = 44.0;
/// A button's usual height, in unscaled CSS pixels.
const BUTTON: f64 = 32.0;

pub(super) fn draw(painter: &mut Painter<'_>, topic: Topic, is_touched: bool) {
    let (cluster, layout) = (painter.world.cluster(), painter.layout);
    let mut buttons: Vec<(&[&str], Option<bool>, StageAction)> = Vec::new();
    if period(painter.world).is_some() {
        if topic != Topic::Change {
            let is_on = cluster.policy.detector == Detector::Phi;
            let other = KnobValue::Word(if is_on { Detector::Lazy } else { Detector::Phi }.into());
            buttons.push((
                &words::HEARTBEATS,
                Some(is_on),
                StageAction::SetKnob(Knob::Detector, other),
            ));
        }
        if !matches!(topic, Topic::Failure(_)) {
            let is_on = cluster.policy.gossip_only;
            let action = StageAction::SetKnob(Knob::GossipOnly, KnobValue::Flag(!is_on));
            buttons.push((&words::GOSSIP_ONLY, Some(is_on), action));
        }
    } else if !cluster.manual {
        let every = KnobValue::Duration(Some(SimDuration::from_s(1)));
        buttons.push((&[words::GOSSIP_ON], None, StageAction::SetKnob(Knob::Gossip, every)));
    }
    let height = layout.units(BUTTON).max(if is_touched { tenths(TOUCH) } else { 0 });
    // The height that the panel keeps for itself.
    let least = layout.units(match topic {
        Topic::Nothing => 60.0,
        Topic::Change => 110.0,
        Topic::Failure(_) => 140.0,
    });
    let room = saturate::<usize>((painter.places.panel.height - least) / height);
    // It goes at the bottom, where it stays when the other buttons change.
    if room > buttons.len() {
        buttons.insert(0, (&[words::ADD_NODE], None, StageAction::AddNode));
    }
    for (texts, is_pressed, action) in buttons.into_iter().take(room) {
        add(painter, height, texts, is_pressed, action);
    }
}

/// Draws a button at the bottom of the panel, and shrinks the panel by its height. If `is_pressed` is set, the button
/// is a toggle with a check box.
fn add(
    painter: &mut Painter<'_>,
    height: i32,
    texts: &[&str],
    is_pressed: Option<bool>,
    action: StageAction,
) {
    let (layout, panel) = (painter.layout, &mut painter.places.panel);
    panel.height -= height;
    let area = Area { top: panel.bottom(), height, ..*panel };
    let face = Area::around(area.middle(), area.width, layout.units(BUTTON - 6.0));
    let mut marks = vec![Role::Panel.boxed(face, layout.units(7.0))];
    let mut at = Point { x: face.left + layout.units(9.0), ..face.middle() };
    if let Some(is_on) = is_pressed {
        let size = layout.units(12.0);
        let check = Area::around(Point { x: at.x + size / 2, ..at }, size, size);
        marks.push(Role::Frame.boxed(check, size / 5));
        let point = |x, y| Point { x: check.left + size * x / 12, y: check.top + size * y / 12 };
        let tick = [(point(3, 6), point(5, 9)), (point(5, 9), point(9, 3))];
        marks.extend(tick.iter().filter(|_| is_on).map(|(from, to)| line(*from, *to, Role::Line)));
        at.x += size * 3 / 2;
    }
    let font = layout.font(LETTERS, 600);
    let text = font.fitted(texts, face.right() - layout.units(4.0) - at.x);
    marks.push(Mark::Text(font.label(&text, at, Anchor::Start, Role::Ink)));
    painter.drawing.buttons.push(StageButton {
        area,
        label: texts[0].into(),
        face: vec![Shape { hue: Hue::Accent, marks }],
        is_pressed,
        is_enabled: true,
        action,
    });
}
