//! Dismissible notices.

use super::icons::{Icon, icon};
use crate::app::{Notice, NoticeButton, Tone, ViewMsg};
use crate::checked::saturate;
use crate::text::page::labels;
use crate::ui::browser;
use crate::ui::link::{AppLink, use_link};
use gloo_timers::callback::Timeout;
use yew::prelude::*;

/// The least time that a notice stays visible. A long one stays long enough to be read twice.
const STAYS_MS: u32 = 6_000;
const MS_PER_LETTER: u32 = 100;

#[derive(Properties, PartialEq)]
pub(crate) struct NoticesProps {
    /// The notices, oldest first.
    pub notices: Vec<Notice>,
    #[prop_or_default]
    pub button: Option<NoticeButton>,
}

/// Shows the newest notice. Older warnings and errors are queued, and older informational notices are
/// dropped. The live region is always mounted so that screen readers announce its changes.
#[component]
pub(crate) fn Notices(props: &NoticesProps) -> Html {
    let link = use_link();
    use_effect_with(props.notices.clone(), move |notices| {
        for outdated in notices.iter().rev().skip(1).filter(|one| one.tone == Tone::Information) {
            link.send(ViewMsg::DismissNotice(outdated.id));
        }
    });
    let button = |notice: &Notice| props.button.clone().filter(|it| it.notice == notice.id);
    html! {
        <div class="notices" role="status" aria-live="polite" data-testid="notices">
            { for props.notices.last().map(|one| html! { <OneNotice key={one.id} notice={one.clone()} button={button(one)} /> }) }
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct OneNoticeProps {
    notice: Notice,
    button: Option<NoticeButton>,
}

/// Renders a notice. Errors and notices with a button stay until dismissed. So do warnings in an iframe, which may be
/// out of view.
#[component]
fn OneNotice(props: &OneNoticeProps) -> Html {
    let link = use_link();
    let notice = &props.notice;
    let leaves = match notice.tone {
        Tone::Information => props.button.is_none(),
        Tone::Warning => props.button.is_none() && !browser::is_framed(),
        Tone::Error => false,
    };
    let sender = link.clone();
    let letters = saturate::<u32>(notice.text.len());
    let stays = letters.saturating_mul(MS_PER_LETTER).max(STAYS_MS);
    use_effect_with((notice.id, leaves), move |(id, leaves)| {
        let id = *id;
        let away =
            leaves.then(|| Timeout::new(stays, move || sender.send(ViewMsg::DismissNotice(id))));
        move || drop(away)
    });
    let (class, picture) = match notice.tone {
        Tone::Information => ("notice is-information", Icon::Check),
        Tone::Warning => ("notice is-warning", Icon::Hint),
        Tone::Error => ("notice is-error", Icon::Cross),
    };
    let onclick = link.sends(ViewMsg::DismissNotice(notice.id));
    html! {
        <div {class}>
            <span class="notice-mark">{ icon(picture) }</span>
            <span class="notice-text">{ notice.text.clone() }{ for props.button.iter().map(|it| button(it, &link)) }</span>
            <button class="icon-button" aria-label={labels::CLOSE} {onclick}>{ icon(Icon::Close) }</button>
        </div>
    }
}

fn button(button: &NoticeButton, link: &AppLink) -> Html {
    let (link, messages) = (link.clone(), button.messages.clone());
    let onclick = move |_| messages.iter().for_each(|msg| link.send(msg.clone()));
    html! { <button class="button is-small" data-testid="notice-button" {onclick}>{ button.label }</button> }
}
