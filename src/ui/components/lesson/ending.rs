//! The end of a lesson: the score, the next lesson and the receipt button.

use crate::app::LessonMsg;
use crate::scene::LessonEnd;
use crate::text::page::lesson as words;
use crate::ui::link::AppLink;
use yew::prelude::*;

pub(super) fn ending(end: &LessonEnd, link: &AppLink) -> Html {
    let next = |(name, title): &(std::rc::Rc<str>, std::rc::Rc<str>)| {
        html! {
            <a key="next" class="answer is-chosen next-lesson" href={words::address(name)} data-testid="next-lesson">
                { words::next_lesson(title) }
            </a>
        }
    };
    let cure = |(name, title): &(std::rc::Rc<str>, std::rc::Rc<str>)| {
        html! {
            <a key="cure" class="button is-small" href={words::address(name)} data-testid="cure-lesson">
                { crate::text::page::conditions::cure(title) }
            </a>
        }
    };
    html! {
        <>
            <p data-testid="lesson-predicted">{ words::summary(end) }</p>
            <div class="row">
                { for end.next.iter().map(next) }
                { for end.cure.iter().map(cure) }
                <button class="button is-small" title={words::RECEIPT_TIP} data-testid="receipt"
                    onclick={link.sends(LessonMsg::CopyReceipt)}>{ words::RECEIPT }</button>
            </div>
        </>
    }
}
