//! The headline above the stage. It isn't a live region, because the announcer handles screen readers.

use super::ChangeOffers;
use crate::app::change::ChangeLine;
use crate::app::cure_offer::CureOffer;
use crate::app::verdicts::CURE_LESSON;
use crate::depiction::{CardTone, Cure, Headline};
use crate::text::page::{conditions, labels, lesson, workbench};
use crate::ui::link::use_link;
use std::rc::Rc;
use yew::prelude::*;

/// A first sentence longer than this many bytes gets a smaller font so that it fits.
const LONG: usize = 58;

#[derive(Properties, PartialEq)]
pub(crate) struct CaptionProps {
    pub headline: Option<Headline>,
    /// A tip on what to watch for, shown before a demo starts or after choosing a preset.
    pub watch: Option<Rc<str>>,
    /// Whether the page shows an earlier moment of the run, rather than its latest.
    pub in_past: bool,
    /// A sentence about the effect of the last edit or change of a setting. It replaces the headline's details.
    pub line: Option<ChangeLine>,
    /// Whether to show the buttons that go with `line`. On a phone, the caption has no room for them.
    #[prop_or_default]
    pub has_offers: bool,
    /// Whether to link to the lesson on preventing a lost update.
    #[prop_or_default]
    pub links_to_cure: bool,
    /// The button for the remedy that the headline names.
    #[prop_or_default]
    pub offer: Option<CureOffer>,
}

#[component]
pub(crate) fn Caption(props: &CaptionProps) -> Html {
    let first_step = use_link().values.about_value(workbench::FIRST_STEP);
    let own_headline = props.line.as_ref().filter(|line| line.is_headline);
    let (text, tone) = match (&props.watch, &props.headline) {
        (None, _) if own_headline.is_some() => {
            (own_headline.map_or("", |line| &line.text), CardTone::Idle.class())
        }
        (Some(watch), _) => (&**watch, "is-prompt"),
        (None, Some(headline)) => (&*headline.text, headline.tone.class()),
        (None, None) if props.in_past => (labels::RUN_AHEAD, "is-prompt"),
        (None, None) => (&*first_step, "is-prompt"),
    };
    // A question matters as much as the sentence that sets it up.
    let is_question = props.watch.is_some() && text.ends_with('?');
    let (reason, detail) = if is_question { (text, "") } else { workbench::split(text) };
    // Without its cause, a sloppy quorum's result would seem to break the rules.
    let is_sloppy = props.headline.as_ref().is_some_and(|it| it.cure == Some(Cure::Strict));
    let kept = if is_sloppy { workbench::split(detail).0 } else { "" };
    let comparison = props
        .line
        .as_ref()
        .map(|line| if line.is_headline { String::new() } else { format!("{kept} {}", line.text) });
    let detail = comparison.as_deref().unwrap_or(detail);
    let is_long = reason.len() > LONG && (is_question || !detail.is_empty())
        || reason.len() + detail.len() > 2 * LONG;
    // The second sentence gives the cause. A long one stays small, so that the stage keeps its size.
    let (cause, rest) = match workbench::split(detail) {
        (cause, rest) if cause.len() <= LONG && !is_long && comparison.is_none() => (cause, rest),
        _ => ("", detail),
    };
    let has_cure = comparison.is_none()
        && props.watch.is_none()
        && props.headline.as_ref().is_some_and(|it| it.cure == Some(Cure::Conditions));
    let rest = match has_cure {
        true => {
            html! { <a href={lesson::address(CURE_LESSON)} title={conditions::CURE} data-testid="caption-cure">{ detail }</a> }
        }
        false => html! { lesson::unbroken(rest) },
    };
    let offers = props
        .line
        .clone()
        .filter(|_| props.has_offers)
        .map(|line| html! { <ChangeOffers {line} /> });
    let switch = props.offer.clone().map(|offer| {
        html! { <span class="change-offers">{ " " }<CureButton {offer} class="plain-button" /></span> }
    });
    let lesson_link = props.links_to_cure.then(|| {
        html! { <span class="change-offers">{ " " }<a href={lesson::address(CURE_LESSON)} data-testid="caption-cure">{ conditions::CURE_LESSON }</a></span> }
    });
    let [reason, cause] = [reason, if has_cure { "" } else { cause }].map(lesson::unbroken);
    html! {
        <p class={classes!("caption", tone, is_long.then_some("is-long"))} data-testid="caption" data-compares={comparison.is_some().then_some("")}>
            <span class="caption-text" dir={props.watch.is_some().then_some("auto")}><b class="caption-reason">{ reason }</b><span class="caption-cause">{ cause }</span>{ rest }{ for offers }{ for switch }{ for lesson_link }</span>
            <span class="past-note" hidden={!props.in_past} title={labels::IN_PAST} data-testid="past-note">
                { labels::IN_PAST_SHORT }
            </span>
        </p>
    }
}

#[derive(Properties, PartialEq)]
pub(crate) struct CureButtonProps {
    pub offer: CureOffer,
    pub class: &'static str,
}

#[component]
pub(crate) fn CureButton(CureButtonProps { offer, class }: &CureButtonProps) -> Html {
    let (link, messages) = (use_link(), offer.messages.clone());
    let onclick = move |_| messages.iter().for_each(|msg| link.send(msg.clone()));
    html! { <button class={*class} data-testid={offer.name} {onclick}>{ offer.label }</button> }
}
