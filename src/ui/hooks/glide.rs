//! Lets a card glide from its last place to a new one, so that people can follow it.

use crate::depiction::{Area, Size, px};
use yew::prelude::*;

#[derive(Clone, Default)]
pub(crate) struct Glide {
    pub class: Option<&'static str>,
    /// The offset from the card's new place to its previous one, as CSS variables.
    pub style: String,
}

/// Animates a card from its old place to its new one when `card` moves. If the stage was resized, the card moves without
/// animation.
#[hook]
pub(crate) fn use_glide(card: Area, stage: Size) -> Glide {
    let state = use_mut_ref(|| (card.middle(), stage, Glide::default()));
    let (place, size, glide) = &mut *state.borrow_mut();
    let now = card.middle();
    if *size != stage {
        *glide = Glide::default();
    } else if *place != now {
        // A CSS animation restarts only if its name changes.
        let class = if glide.class == Some("glides") { "glides-again" } else { "glides" };
        let style =
            format!("--from-x:{}px;--from-y:{}px", px(place.x - now.x), px(place.y - now.y));
        *glide = Glide { class: Some(class), style };
    }
    (*place, *size) = (now, stage);
    glide.clone()
}

/// Animates a horizontal stretch from the previous zoom to `zoom`. After a resize of the stage, there's no animation.
#[hook]
pub(crate) fn use_rescale(zoom: i32, stage: Size) -> Glide {
    let state = use_mut_ref(|| (zoom, stage, Glide::default()));
    let (last, size, glide) = &mut *state.borrow_mut();
    if *size != stage {
        *glide = Glide::default();
    } else if *last != zoom {
        let class = if glide.class == Some("rescales") { "rescales-again" } else { "rescales" };
        let style = format!("--from-scale:{}%", 100 * *last / zoom.max(1));
        *glide = Glide { class: Some(class), style };
    }
    (*last, *size) = (zoom, stage);
    glide.clone()
}
