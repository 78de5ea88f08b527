//! Places clients to the left of the cluster or above it. With more than three, cards shrink to rows.

use super::units;
use crate::checked::narrow;
use crate::scene::{Area, ClientForm};

pub struct Strip {
    pub form: ClientForm,
    pub clients: Vec<Area>,
    /// The space left for the cluster.
    pub rest: Area,
}

/// Maximum number of clients drawn as full cards.
const CARDS_MAX: usize = 3;
/// Width and height of each client form, in CSS pixels.
pub const CARD: (f64, f64) = (176.0, 74.0);
pub(super) const NARROW: (f64, f64) = (148.0, 74.0);
const ABOVE: (f64, f64) = (236.0, 62.0);
const SHORT: (f64, f64) = (236.0, 44.0);
pub const ROW: (f64, f64) = (176.0, 26.0);
pub(crate) const NAME: (f64, f64) = (72.0, 22.0);
/// The size of a card with a cart and buttons, and the minimum stage width for using it. `www/workbench.css`
/// positions the controls within the card.
const CONTROLS: (f64, f64) = (188.0, 140.0);
const CONTROLS_STAGE: f64 = 560.0;
/// Minimum width of a card above the cluster.
const ABOVE_LEAST: f64 = 118.0;
/// Spacing between clients, and between the strip and the cluster.
const GAP: f64 = 8.0;
pub(super) const APART: f64 = 18.0;
/// Maximum height of a top strip, as a percentage of the stage.
const SHARE: i32 = 42;

/// Returns the left-hand strips that fit, widest first.
pub fn left(stage: Area, count: usize, scale: f64) -> Vec<Strip> {
    let forms = match count {
        0 => return vec![Strip { form: ClientForm::Card, clients: Vec::new(), rest: stage }],
        1..=CARDS_MAX => [(ClientForm::Card, CARD), (ClientForm::Card, NARROW)],
        _ => [(ClientForm::Row, ROW), (ClientForm::Name, NAME)],
    };
    forms.into_iter().filter_map(|(form, size)| column(stage, count, form, size, scale)).collect()
}

/// Returns cards with room for carts and buttons, if they fit.
pub fn with_controls(stage: Area, count: usize, scale: f64) -> Option<Strip> {
    let fits = (1..=CARDS_MAX).contains(&count) && stage.width >= units(CONTROLS_STAGE, scale);
    let mut strip = fits.then(|| column(stage, count, ClientForm::Controls, CONTROLS, scale))??;
    // Use spare width to widen the gap, so requests to the nearest node are readable.
    let padding =
        ((stage.width - units(CONTROLS_STAGE + 60.0, scale)) / 4).clamp(0, units(56.0, scale));
    strip.rest =
        Area { left: strip.rest.left + padding, width: strip.rest.width - padding, ..strip.rest };
    Some(strip)
}

fn column(
    stage: Area,
    count: usize,
    form: ClientForm,
    (width, height): (f64, f64),
    scale: f64,
) -> Option<Strip> {
    let (width, height, gap) = (units(width, scale), units(height, scale), units(GAP, scale));
    let clients = i32::try_from(count).ok()?;
    let apart = (stage.height / clients).min(height + units(44.0, scale));
    if apart < height + gap {
        return None;
    }
    let apart = if count <= CARDS_MAX { apart } else { height + gap };
    let top = stage.top + (stage.height - apart * clients + apart - height) / 2;
    let taken = width + units(APART, scale);
    Some(Strip {
        form,
        clients: (0..clients)
            .map(|client| Area { left: stage.left, top: top + apart * client, width, height })
            .collect(),
        rest: Area { left: stage.left + taken, width: stage.width - taken, ..stage },
    })
}

/// Returns the top strips that fit, most detailed first. Never empty.
pub fn above(stage: Area, count: usize, scale: f64) -> Vec<Strip> {
    if count == 0 {
        return left(stage, count, scale);
    }
    let forms = match count {
        1..=CARDS_MAX => [(ClientForm::Card, ABOVE), (ClientForm::Short, SHORT)],
        _ => [(ClientForm::Row, ROW), (ClientForm::Name, NAME)],
    };
    let strips = forms.into_iter().filter_map(|(form, size)| {
        let least = if count <= CARDS_MAX { ABOVE_LEAST } else { size.0 };
        let in_row = if count <= CARDS_MAX { Some(count) } else { None };
        grid(
            stage,
            count,
            (form, units(least, scale), units(size.0, scale), units(size.1, scale)),
            in_row,
            scale,
        )
    });
    let mut strips: Vec<Strip> = strips.collect();
    if strips.is_empty() {
        strips.push(dots(stage, count));
    }
    strips
}

/// Returns the lowest top strip that still shows each client's status, or else the lowest that fits.
pub fn in_rows(stage: Area, count: usize, scale: f64) -> Option<Strip> {
    let size =
        (ClientForm::Row, units(ABOVE_LEAST, scale), units(ROW.0, scale), units(ROW.1, scale));
    let one_row = (count > 0).then(|| grid(stage, count, size, Some(count), scale)).flatten();
    one_row.or_else(|| above(stage, count, scale).pop())
}

/// Returns rows of clients above the cluster.
fn grid(
    stage: Area,
    count: usize,
    (form, least, most, height): (ClientForm, i32, i32, i32),
    in_row: Option<usize>,
    scale: f64,
) -> Option<Strip> {
    let gap = units(GAP, scale) * 3 / 4;
    let clients = i32::try_from(count).ok()?;
    let fitting = ((stage.width + gap) / (least + gap)).max(1);
    let in_row = in_row.and_then(|count| i32::try_from(count).ok()).unwrap_or(fitting.min(clients));
    let rows = clients.div_euclid(in_row) + i32::from(clients % in_row > 0);
    let width = ((stage.width + gap) / in_row - gap).min(most);
    let taken = rows * (height + gap) + units(APART, scale) / 2;
    if in_row > fitting || taken > stage.height * SHARE / 100 {
        return None;
    }
    let left = stage.left + (stage.width - in_row * (width + gap) + gap) / 2;
    Some(Strip {
        form,
        clients: (0..clients)
            .map(|client| Area {
                left: left + client % in_row * (width + gap),
                top: stage.top + client / in_row * (height + gap),
                width,
                height,
            })
            .collect(),
        rest: Area { top: stage.top + taken, height: stage.height - taken, ..stage },
    })
}

/// Lays out clients as dots, as a last resort.
fn dots(stage: Area, count: usize) -> Strip {
    let clients = narrow::<i32>(count);
    let size = (stage.width / clients).clamp(20, 120);
    let in_row = (stage.width / size).max(1);
    let taken = (clients / in_row + 1) * size;
    let dot = |client: i32| Area {
        left: stage.left + client % in_row * size,
        top: stage.top + client / in_row * size,
        width: size - 10,
        height: size - 10,
    };
    Strip {
        form: ClientForm::Dot,
        clients: (0..clients).map(dot).collect(),
        rest: Area { top: stage.top + taken, height: (stage.height - taken).max(0), ..stage },
    }
}
