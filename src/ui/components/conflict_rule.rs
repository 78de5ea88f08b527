//! The menu items that replay the run with vector clocks, last write wins or a fast clock.

use crate::app::change::{ChangeMsg, ConflictPanel, ConflictRule, RuleChange};
use crate::text::page::change as words;
use crate::ui::link::use_link;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct ConflictChoiceProps {
    pub panel: Rc<ConflictPanel>,
    /// The ID of the popover that a choice closes.
    pub menu: &'static str,
}

#[component]
pub(crate) fn ConflictChoice(props: &ConflictChoiceProps) -> Html {
    let (link, panel) = (use_link(), &props.panel);
    let item = |id: &str, label: &str, is_pressed: bool, change: RuleChange| {
        html! {
            <button class="menu-item" aria-pressed={is_pressed.to_string()} popovertarget={props.menu}
                popovertargetaction="hide" data-testid={id.to_owned()} onclick={link.sends(ChangeMsg::Rule(change))}>
                { label.to_owned() }
            </button>
        }
    };
    let clocks = panel.clients.iter().zip(0..).map(|((name, is_fast), client)| {
        let change = RuleChange::FastClock { client, is_fast: !is_fast };
        item(&format!("fast-clock-{client}"), &words::fast_clock(name), *is_fast, change)
    });
    html! {
        <div class="conflict-choice">
            { item("rule-clocks", words::VECTOR_CLOCKS, panel.has_clocks, RuleChange::Choose(ConflictRule::VectorClocks)) }
            { item("rule-lww", words::LAST_WRITE_WINS, panel.is_last_write_wins, RuleChange::Choose(ConflictRule::LastWriteWins)) }
            <fieldset class="menu-group" hidden={panel.clients.is_empty()}>
                <legend>{ words::WRONG_CLOCK }</legend>
                <div>{ for clocks }</div>
            </fieldset>
            <p class="menu-note">{ words::REPLAYS }</p>
        </div>
    }
}
