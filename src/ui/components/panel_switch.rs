//! Panel tabs, used when the clients' buttons don't fit on the stage.

use crate::app::Panel;
use crate::text::page::{self, labels, workbench};
use crate::ui::attributes::aria_bool;
use std::rc::Rc;
use yew::prelude::*;

impl Panel {
    /// The non-client panels and their labels.
    const FIXED: [(Self, &'static str); 3] = [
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

    /// Returns a unique test ID.
    fn id(self) -> String {
        match self {
            Self::Client(client) => format!("panel-client-{client}"),
            _ => format!("panel-{}", self.name()),
        }
    }
}

/// The data shown on a client's tab.
#[derive(Clone, PartialEq)]
pub(crate) struct ClientName {
    pub id: u16,
    pub name: Rc<str>,
    /// The number of siblings in its last reply.
    pub siblings: usize,
    /// Whether its last read was stale.
    pub is_stale: bool,
}

#[derive(Properties, PartialEq)]
pub(crate) struct PanelSwitchProps {
    pub clients: Vec<ClientName>,
    pub shown: Panel,
    /// Whether only the clients get tabs.
    pub is_folded: bool,
    pub on_choose: Callback<Panel>,
    /// Goes after the tabs.
    pub children: Html,
}

#[component]
pub(crate) fn PanelSwitch(props: &PanelSwitchProps) -> Html {
    let clients = props.clients.iter();
    let clients = clients.map(|client| {
        let news = page::client_news(client.siblings, client.is_stale);
        tab(props, Panel::Client(client.id), client.name.clone(), news)
    });
    if props.is_folded {
        return html! { <nav class="client-switch" aria-label={page::controls::CLIENTS}>{ for clients }</nav> };
    }
    let fixed = Panel::FIXED;
    let fixed = fixed.into_iter().map(|(panel, title)| tab(props, panel, title, String::new()));
    html! {
        <nav class="panel-switch" aria-label={labels::PANELS}><>{ for clients.chain(fixed) }</>{ props.children.clone() }</nav>
    }
}

/// Renders a tab with an optional badge.
fn tab(props: &PanelSwitchProps, panel: Panel, title: impl Into<AttrValue>, news: String) -> Html {
    let id = panel.id();
    let class = format!("panel-tab panel-tab-{}", panel.name());
    let onclick = props.on_choose.reform(move |_| panel);
    html! {
        <button key={id.clone()} {class} aria-pressed={aria_bool(props.shown == panel)} data-testid={id}
            {onclick}>
            <span class="panel-tab-name">{ title.into() }</span>
            <span class="tag tag-wait" hidden={news.is_empty()}>{ news }</span>
        </button>
    }
}
