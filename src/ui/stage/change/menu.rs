//! An arrow's menu. It takes focus, and closes on blur, on Escape or after a change.

use super::CHOOSER;
use crate::app::change::{ChangeMsg, Picked};
use crate::depiction::{Area, Point};
use crate::text::page::change as words;
use crate::ui::link::use_link;
use crate::ui::stage::node_button::over;
use crate::ui::{browser, menu};
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

const MENU: &str = "change-menu";

#[derive(Properties, PartialEq)]
pub(super) struct ChangeMenuProps {
    pub picked: Rc<Picked>,
    pub place: Point,
}

#[component]
pub(super) fn ChangeMenu(props: &ChangeMenuProps) -> Html {
    let link = use_link();
    let Picked { message, ref name, can_drop, ref places, note, .. } = *props.picked;
    use_effect_with(message, |_| browser::focus(MENU));
    let sends = |msg: ChangeMsg| {
        link.reads(move |event: MouseEvent| {
            // After a real click, Space should still play.
            if event.detail() == 0 {
                browser::focus(CHOOSER);
            }
            Some(msg.into())
        })
    };
    let onkeydown = link.reads(move |event: KeyboardEvent| {
        if event.key() != "Escape" {
            menu::on_key(&event);
            return None;
        }
        event.prevent_default();
        browser::focus(CHOOSER);
        Some(ChangeMsg::Pick(message, None).into())
    });
    let onfocusout = link.reads(|event: FocusEvent| {
        let has_focus = |it: Element| browser::is_inside(event.related_target().as_ref(), &it);
        (!browser::element(MENU).is_some_and(has_focus)).then(|| ChangeMsg::Close.into())
    });
    let place = |(after, name): &(u32, Rc<str>)| {
        let onclick = sends(ChangeMsg::Delay { message, after: *after });
        html! { <button class="menu-item" data-testid="change-place" {onclick}>{ name.clone() }</button> }
    };
    html! {
        <div class="change-anchor" ~style={over(Area::around(props.place, 0, 0))}>
            <div id={MENU} class="menu change-menu" role="group" tabindex="-1" aria-label={name.clone()}
                data-testid={MENU} {onkeydown} {onfocusout}>
                <p class="menu-note">{ name.clone() }</p>
                if can_drop {
                    <button class="menu-item" data-testid="change-drop" onclick={sends(ChangeMsg::Drop(message))}>{ words::DROP }</button>
                }
                if let Some(note) = note {
                    <p class="menu-note" data-testid="change-note">{ note }</p>
                } else {
                    <fieldset class="menu-group"><legend>{ words::DELAY }</legend>{ for places.iter().map(place) }</fieldset>
                }
            </div>
        </div>
    }
}
