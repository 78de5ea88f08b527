//! The end of a lesson: the score, the next lesson and the receipt button.

use crate::app::LessonMsg;
use crate::depiction::LessonEnd;
use crate::text::page::lesson as words;
use crate::ui::link::AppLink;
use yew::prelude::*;

pub(super) fn ending(end: &LessonEnd, link: &AppLink) -> Html {
    let next = |(name, title): &(std::rc::Rc<str>, std::rc::Rc<str>)| {
        html! {
            <p class={end.next_problem.is_some().then_some("next-problem")} dir="auto">
                <span data-testid="next-problem">{ end.next_problem.as_deref().map(words::unbroken) }</span>{ " " }
                <a class={end.next_problem.is_none().then_some("text-button lesson-see")} href={words::address(name)} data-testid="next-lesson">{ words::next_lesson(title) }</a>
            </p>
        }
    };
    let cure = |(name, title): &(std::rc::Rc<str>, std::rc::Rc<str>)| {
        html! {
            <a key="cure" class="text-button" href={words::address(name)} data-testid="cure-lesson">
                { crate::text::page::conditions::cure(title) }
            </a>
        }
    };
    html! {
        <>
            { for end.next.iter().map(next) }
            <div class="lesson-results">
                <p data-testid="lesson-predicted">{ words::summary(end) }</p>
                { for end.cure.iter().map(cure) }
                <button class="text-button" title={words::RECEIPT_TIP} data-testid="receipt"
                    onclick={link.sends(LessonMsg::CopyReceipt)}>{ words::RECEIPT }</button>
            </div>
        </>
    }
}
