//! The shop's card with its settings, and the buttons for its traffic.

use super::choice::{Choice, SelectOption};
use super::more_menu::menu_item;
use crate::app::{ShopMsg, ShopPanel};
use crate::checked::narrow;
use crate::depiction::Traffic;
use crate::text::log;
use crate::text::page::keys::number;
use crate::text::page::shop::controls as words;
use crate::time::SimDuration;
use crate::ui::attributes::aria_bool;
use crate::ui::link::{AppLink, use_link};
use yew::prelude::*;

pub(crate) const SHOP_TITLE: &str = "shop-title";
const SWITCH: &str = "shop-switch";

#[derive(Properties, PartialEq)]
pub(crate) struct ShopProps {
    pub panel: ShopPanel,
    /// Extra buttons for the traffic, rendered in the card's row of actions.
    #[prop_or_default]
    pub children: Html,
}

impl ShopPanel {
    /// Returns the label and the message that open or close the shop.
    pub(crate) fn switch(self) -> (&'static str, ShopMsg) {
        if self.is_open {
            (words::CLOSE, ShopMsg::Close)
        } else {
            (words::OPEN, ShopMsg::Open(self.traffic))
        }
    }
}

#[derive(Properties, PartialEq)]
pub(crate) struct ShopButtonProps {
    pub panel: ShopPanel,
}

/// Renders the bar's button that opens or closes the shop.
#[component]
pub(crate) fn TrafficButton(&ShopButtonProps { panel }: &ShopButtonProps) -> Html {
    let onclick = use_link().sends(panel.switch().1);
    html! {
        <button class="button shop-button" aria-pressed={aria_bool(panel.is_open)} title={words::OPEN_TIP}
            data-testid={SWITCH} {onclick}>{ words::TRAFFIC }</button>
    }
}

/// Renders the same as an item of the header's menu, for a bar without room.
pub(super) fn traffic_item(panel: ShopPanel, link: &AppLink) -> Html {
    let label = if panel.is_open { words::STOP } else { words::START };
    menu_item(SWITCH, label, link.sends(panel.switch().1))
}

/// Renders the switch for random kills, while the shop is open.
#[component]
pub(crate) fn KillsButton(&ShopButtonProps { panel }: &ShopButtonProps) -> Html {
    let onclick = use_link().sends(ShopMsg::RandomKills(!panel.has_random_kills));
    html! {
        <button class="button shop-button" hidden={!panel.is_open} aria-pressed={aria_bool(panel.has_random_kills)}
            title={words::KILLS_TIP} data-testid="random-kills" {onclick}>{ words::KILLS }</button>
    }
}

/// One of the shop's settings. Its values are whole numbers; those of the shoppers' pause are in microseconds.
struct Setting {
    label: &'static str,
    name: &'static str,
    offered: &'static [u64],
    get: fn(Traffic) -> u64,
    set: fn(Traffic, u64) -> Traffic,
    text: fn(u64) -> String,
}

static SETTINGS: [Setting; 4] = [
    Setting {
        label: words::RATE,
        name: "shop-rate",
        offered: &[5, 10, 20, 50, 100, 200],
        get: |it| it.visits_per_second.into(),
        set: |it, rate| Traffic { visits_per_second: narrow(rate), ..it },
        text: |rate| number(narrow(rate)),
    },
    Setting {
        label: words::CARTS,
        name: "shop-carts",
        offered: &[10, 30, 100, 300, 1_000],
        get: |it| it.keys.into(),
        set: |it, keys| Traffic { keys: narrow(keys), ..it },
        text: |keys| number(narrow(keys)),
    },
    Setting {
        label: words::PAUSE,
        name: "shop-pause",
        offered: &[0, 5_000, 20_000, 100_000, 1_000_000],
        get: |it| it.pause.as_us(),
        set: |it, us| Traffic { pause: SimDuration::from_us(us), ..it },
        text: |us| log::length(SimDuration::from_us(us)),
    },
    Setting {
        label: words::HOT,
        name: "shop-hot",
        offered: &[0, 10, 25, 50, 100],
        get: |it| it.hot_percent.into(),
        set: |it, percent| Traffic { hot_percent: narrow(percent), ..it },
        text: |percent| format!("{percent}%"),
    },
];

#[component]
pub(crate) fn ShopCard(props: &ShopProps) -> Html {
    let (link, panel) = (use_link(), props.panel);
    let (label, msg) = panel.switch();
    let settings =
        SETTINGS.iter().filter(|_| panel.is_open).map(|it| setting(it, panel.traffic, &link));
    html! {
        <section class="card shop-card" aria-labelledby={SHOP_TITLE} data-testid="shop-card">
            <div class="card-head">
                <h2 id={SHOP_TITLE} class="card-title" tabindex="-1">{ words::TITLE }</h2>
                <button class="button shop-card-switch" data-testid="shop-card-switch" onclick={link.sends(msg)}>{ label }</button>
            </div>
            <p class="shop-about">{ words::ABOUT }</p>
            <div class="shop-actions">{ props.children.clone() }</div>
            <div class="shop-settings">{ for settings }</div>
        </section>
    }
}

fn setting(setting: &'static Setting, traffic: Traffic, link: &AppLink) -> Html {
    let (chosen, mut values) = ((setting.get)(traffic), setting.offered.to_vec());
    if let Err(place) = values.binary_search(&chosen) {
        values.insert(place, chosen);
    }
    let option = |value: u64| SelectOption {
        value: value.to_string().into(),
        text: if value == 0 { words::NONE.into() } else { (setting.text)(value).into() },
    };
    let on_choose = link.reads(move |value: String| {
        Some(ShopMsg::Open((setting.set)(traffic, value.parse().ok()?)).into())
    });
    html! {
        <label class="shop-setting">
            <span>{ setting.label }</span>
            <Choice label={setting.label} name={setting.name} chosen={chosen.to_string()}
                options={values.into_iter().map(option).collect::<Vec<_>>()} {on_choose} />
        </label>
    }
}
