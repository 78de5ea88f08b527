//! The panels' tabs, for screens whose header has no room for their buttons.

use crate::app::Panel;
use crate::text::page::{labels, workbench};
use crate::ui::attributes::aria_bool;
use yew::prelude::*;

impl Panel {
    const TABS: [(Self, &'static str); 3] = [
        (Self::Cards, workbench::DETAILS),
        (Self::Rules, labels::RULES),
        (Self::Network, labels::NETWORK_TAB),
    ];

    /// Returns the name used in CSS.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::Client(_) => "client",
            Self::Rules => "rules",
            Self::Home | Self::Cards => "cards",
            Self::Network => "network",
            Self::OwnRing => "own-ring",
            Self::OwnClocks => "own-clocks",
            Self::OwnHistory => "own-history",
            Self::Compare => "compare",
        }
    }
}

#[derive(Properties, PartialEq)]
pub(crate) struct PanelSwitchProps {
    pub shown: Panel,
    pub on_choose: Callback<Panel>,
    /// Goes after the tabs.
    pub children: Html,
}

#[component]
pub(crate) fn PanelSwitch(props: &PanelSwitchProps) -> Html {
    let tab = |(panel, title): (Panel, &'static str)| {
        html! {
            <button class="panel-tab" aria-pressed={aria_bool(props.shown == panel)} data-testid={format!("panel-{}", panel.name())}
                onclick={props.on_choose.reform(move |_| panel)}>{ title }</button>
        }
    };
    html! {
        <nav class="panel-switch" aria-label={labels::PANELS}><>{ for Panel::TABS.map(tab) }</>{ props.children.clone() }</nav>
    }
}
