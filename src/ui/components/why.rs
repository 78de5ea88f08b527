//! The explanation's card, and the buttons that open it.

mod comparison;

pub(crate) use comparison::{COMPARISON_TITLE, ComparisonView};

use super::icons::{Icon, icon};
use crate::app::{TimeMsg, WhyMsg};
use crate::depiction::{Alternative, Cause, Prompt, WhyPanel};
use crate::text::page::labels;
use crate::text::why as words;
use crate::ui::link::{AppLink, use_link};
use std::rc::Rc;
use yew::prelude::*;

pub(crate) const WHY_TITLE: &str = "why-title";
/// The ID of the button that gets the focus back when the explanation closes.
pub(crate) const WHY_BUTTON: &str = "ask-why";

#[derive(Properties, PartialEq)]
pub(crate) struct WhyCardProps {
    pub panel: Rc<WhyPanel>,
}

#[component]
pub(crate) fn WhyCard(props: &WhyCardProps) -> Html {
    let (link, panel) = (use_link(), &props.panel);
    let causes = &panel.light.causes;
    html! {
        <section class="card why" aria-labelledby={WHY_TITLE} data-testid="why"
            data-question={<&str>::from(panel.asked.question)}>
            <div class="why-head">
                <h2 id={WHY_TITLE} tabindex="-1">{ panel.asked.text.clone() }</h2>
                <button class="icon-button" aria-label={labels::CLOSE} data-testid="close-why"
                    onclick={link.sends(WhyMsg::Close)}>{ icon(Icon::Close) }</button>
            </div>
            <p class="muted" hidden={!causes.is_empty()}>{ words::SEARCHING }</p>
            <p class="why-lead" data-testid="why-lead" hidden={panel.lead.is_none()}>{ panel.lead.clone() }</p>
            <p class="why-setting" data-testid="why-setting" hidden={panel.setting.is_none()}>{ panel.setting.clone() }</p>
            <ol data-testid="causes">{ for causes.iter().map(|one| cause(one, &link)) }</ol>
            <p class="muted why-legend" hidden={causes.iter().all(|one| !one.is_background)}>{ words::BACKGROUND_TIP }</p>
            <div class="what-if" hidden={causes.is_empty() || panel.alternatives.is_empty() && !panel.is_trying}>
                <h3>{ words::WHAT_IF }</h3>
                <p class="muted">{ if panel.is_trying { words::TRYING } else { words::WHAT_IF_HELP } }</p>
                <ul>{ for panel.alternatives.iter().enumerate().map(|(index, one)| alternative(index, one, &link)) }</ul>
            </div>
            { prompts(&panel.related, &link) }
        </section>
    }
}

fn cause(cause: &Cause, link: &AppLink) -> Html {
    html! {
        <li key={cause.number}>
            <button class={classes!("cause", cause.is_background.then_some("is-background"))}
                onclick={link.sends(TimeMsg::SeekToEvent(cause.event))}>
                <span class="cause-number">{ cause.number }</span>
                <span>
                    { cause.text.clone() }{ " " }
                    <small>
                        { words::time(cause.at, cause.is_lasting) }
                    </small>
                    <span class="visually-hidden">{ cause.is_background.then_some(words::BACKGROUND) }</span>
                </span>
            </button>
        </li>
    }
}

fn alternative(index: usize, one: &Alternative, link: &AppLink) -> Html {
    html! {
        <li key={index}>
            <button class="alternative" disabled={!one.can_open} data-testid="alternative"
                data-differs={one.differs.to_string()} onclick={link.sends(WhyMsg::Compare(index))}>
                <span>{ one.change.clone() }</span>
                <span class="alternative-result">{ one.result.as_deref().unwrap_or(words::TRYING) }</span>
            </button>
        </li>
    }
}

pub(crate) fn prompts(prompts: &[Prompt], link: &AppLink) -> Html {
    let button = |(key, prompt): (usize, &Prompt)| {
        html! {
            <button {key} class="text-button" data-testid={format!("why-{}", <&str>::from(prompt.question))}
                onclick={link.sends(WhyMsg::Ask(prompt.question))}>{ prompt.text.clone() }</button>
        }
    };
    html! { <div class="prompts">{ for prompts.iter().enumerate().map(button) }</div> }
}

/// Renders a request's "Why?" button.
pub(crate) fn why_button(op: u32, link: &AppLink) -> Html {
    html! {
        <button class="text-button why-link" data-testid="why-request"
            onclick={link.sends(WhyMsg::AskAbout(op))}>{ words::WHY }</button>
    }
}
