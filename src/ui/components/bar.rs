//! The bar's forms, and its buttons that belong to no client.

use crate::app::ClusterMsg;
use crate::text::page::{controls as words, labels};
use crate::ui::link::use_link;
use yew::prelude::*;

/// The control bar's layout, which depends on the space available. A client's panel offers the controls that the bar leaves
/// out.
#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub(crate) enum BarForm {
    /// The desktop layout: two rows, with controls for every client.
    Desk,
    /// The phone layout, which shows the controls of one client at a time.
    Phone,
    /// The presenter view's layout: one row, in large type.
    Presenter,
}

impl BarForm {
    pub(crate) fn has_value(self) -> bool {
        self != Self::Presenter
    }

    pub(crate) fn has_via(self) -> bool {
        self == Self::Desk
    }
}

#[derive(Properties, PartialEq)]
pub(crate) struct SplitSwitchProps {
    pub is_partitioned: bool,
    /// Whether there are at least two nodes to split.
    pub can_split: bool,
}

/// Renders the button that splits the network in two, or heals it. One button does both, so that it keeps the focus.
#[component]
pub(crate) fn SplitSwitch(props: &SplitSwitchProps) -> Html {
    let link = use_link();
    let (name, label, title, msg) = match props.is_partitioned {
        true => ("heal-all", labels::HEAL_ONE, labels::HEAL_TIP, ClusterMsg::heal()),
        false => ("split", words::SPLIT, words::SPLIT_TIP, ClusterMsg::Split),
    };
    html! {
        <button class={classes!("button", "bar-split", props.is_partitioned.then_some("heal-all"))} {title}
            disabled={!props.is_partitioned && !props.can_split} data-testid={name} onclick={link.sends(msg)}>{ label }</button>
    }
}
