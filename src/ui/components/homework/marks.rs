//! The marking page: the table, the most-missed questions, and one student's work.

use super::files::DropZone;
use super::{Working, gradebook, head, save, tool_head};
use crate::app::homework::{
    Grading, HomeworkMsg, MarkedPart, MarkedRow, Marking, Origin, TeachingPage,
};
use crate::depiction::ReviewRow;
use crate::text::page::{self, homework, marks as words};
use crate::ui::browser;
use crate::ui::link::{AppLink, use_link};
use yew::prelude::*;

pub(super) fn marks(marking: &Marking, grading: Option<&Grading>, link: &AppLink) -> Html {
    let given = marking
        .given()
        .and_then(|it| browser::whole_link(&TeachingPage::Assignment.link(&it.code())));
    let assignment = &marking.assignment;
    let what = match marking.origin {
        Origin::Receipts if assignment.is_empty() => String::new(),
        Origin::Receipts => words::ONLY_RECEIPTS.to_owned(),
        origin => words::assignment(
            homework::title(&assignment.title),
            &assignment.contents(),
            origin == Origin::Given,
        ),
    };
    html! {
        <>
            { tool_head(words::MARK, words::ABOUT) }
            <div class="marks-input">
                <DropZone />
                <div class="card">
                    <AssignmentField given={given.unwrap_or_default()} />
                    <p hidden={what.is_empty()} data-testid="marks-what">{ what.clone() }</p>
                    <p class="homework-warning">{ homework::HONESTY }</p>
                </div>
            </div>
            if !marking.is_done() {
                <Working text={words::progress(marking.rows.len(), marking.files())} done={marking.rows.len()} of={marking.files()} />
            } else if !marking.is_empty() {
                { results(marking, grading, link) }
            }
        </>
    }
}

#[derive(Properties, PartialEq)]
struct AssignmentFieldProps {
    given: String,
}

/// Renders the field for the assignment's link. It is a separate component so that progress in marking doesn't discard typed input.
#[component]
fn AssignmentField(props: &AssignmentFieldProps) -> Html {
    let link = use_link();
    let onchange = link.reads(|event: Event| {
        let text = browser::value_of(&event);
        Some(HomeworkMsg::TypeAssignment(browser::fragment_of(&text).unwrap_or(text)).into())
    });
    html! {
        <label class="form-field">{ words::ASSIGNMENT }
            <input class="field" placeholder={words::ASSIGNMENT_HINT} data-testid="marks-assignment"
                value={props.given.clone()} {onchange} />
        </label>
    }
}

fn results(marking: &Marking, grading: Option<&Grading>, link: &AppLink) -> Html {
    let columns = marking.columns();
    let name = homework::file_name(&marking.assignment.title, words::FILE_NAME, "csv");
    let (csv, sender) = (marking.csv(), link.clone());
    let missed = marking.most_missed();
    let missed = missed.iter().map(|it| {
        html! {
            <li>
                <b>{ words::missed(it.wrong, it.unanswered, it.of) }</b>
                <div>{ &it.part }{ " · " }<bdi>{ &it.asks }</bdi><p class="muted">{ it.commonest().map(words::commonest) }</p></div>
            </li>
        }
    });
    let heading = |(at, name): (usize, &String)| {
        let parts = marking.rows.iter().filter_map(|row| row.parts.get(at)?.as_ref());
        let part = parts.max_by_key(|part| part.out_of());
        html! { <th scope="col">{ part.map_or_else(|| name.clone(), |it| words::column(&it.title, it.out_of())) }</th> }
    };
    let row = |(at, row): (usize, &MarkedRow)| {
        let marks = (0..columns.len()).map(|part| html! { <td>{ row.marks(part) }</td> });
        let total = row.total().map(|(marks, out_of)| words::score(marks, out_of));
        html! {
            <tr data-testid="marks-row">
                <th scope="row">
                    if total.is_some() {
                        <button class="marks-student" onclick={link.sends(HomeworkMsg::OpenRow(Some(at)))}>{ &row.student }</button>
                    } else {
                        { &row.student }
                    }
                    <span class="muted">{ &row.file }</span>
                    <span class="marks-note" hidden={row.notes.is_empty()}>{ row.note() }</span>
                </th>
                <td><b>{ total.clone() }</b></td>
                { for marks }
            </tr>
        }
    };
    html! {
        <>
            <div class="homework-bar">
                <b role="status" data-testid="marks-summary">{ marking.summary() }</b>
                <button class="button" onclick={link.sends(HomeworkMsg::ClearFiles)}>{ words::CLEAR }</button>
                <button class="button is-primary" data-testid="marks-save" onclick={move |_| save(&name, &csv, &sender)}>{ words::SAVE }</button>
            </div>
            <p class="homework-warning" hidden={!marking.needs_assignment()} data-testid="marks-partial">{ page::gradebook::NEEDS_ASSIGNMENT }</p>
            <section class="card" hidden={marking.doubts.is_empty()} data-testid="marks-doubts">
                <h3>{ page::problem::DOUBTS }</h3>
                { for marking.doubts.iter().map(|it| html! { <p>{ it }</p> }) }
            </section>
            { gradebook::card(marking, grading, link) }
            <section class="card" hidden={missed.len() == 0}>
                <h3>{ words::MOST_MISSED }</h3>
                <ol class="marks-missed" data-testid="marks-missed">{ for missed.clone() }</ol>
            </section>
            <div class="card marks-table" role="region" tabindex="0" aria-label={words::TABLE}>
                <table>
                    <thead><tr>
                        <th scope="col">{ words::STUDENT }</th>
                        <th scope="col">{ words::TOTAL }</th>
                        { for columns.iter().enumerate().map(heading) }
                    </tr></thead>
                    <tbody>{ for marking.rows.iter().enumerate().map(row) }</tbody>
                </table>
            </div>
        </>
    }
}

/// Renders one student's answers.
pub(super) fn work(row: &MarkedRow, link: &AppLink) -> Html {
    let (marks, out_of) = row.total().unwrap_or_default();
    html! {
        <>
            <div class="row">
                <button class="button" data-testid="to-table" onclick={link.sends(HomeworkMsg::OpenRow(None))}>{ words::TO_TABLE }</button>
            </div>
            { head(&row.student, &format!("{} · {}", words::score(marks, out_of), row.file)) }
            <p class="homework-warning" hidden={row.notes.is_empty()}>{ row.note() }</p>
            { for row.parts.iter().flatten().map(part) }
        </>
    }
}

fn part(part: &MarkedPart) -> Html {
    let line = |asks: &str, told: String, is_right: bool| {
        html! {
            <li class={classes!("review-row", is_right.then_some("is-right"))} data-testid="review-row">
                <bdi>{ asks }</bdi>{ " " }<b>{ told }</b>
            </li>
        }
    };
    let question =
        |row: &ReviewRow| line(&row.asks, page::lesson::reviewed(row), row.is_right == Some(true));
    let replay = part.link().map(|link| {
        html! { <a class="button is-small" href={format!("#{link}")} target="_blank">{ words::REPLAY }</a> }
    });
    html! {
        <section class="card">
            <div class="homework-bar">
                <h3>{ &part.title }{ " · " }{ words::score(part.marks(), part.out_of()) }</h3>
                { replay }
            </div>
            <ol class="review-rows">
                { for part.questions.iter().map(question) }
                { for part.is_solved.map(|is_solved| line(words::PUZZLE, words::puzzle(is_solved).to_owned(), is_solved)) }
            </ol>
        </section>
    }
}
