//! The help dialog: legend, glossary and shortcuts. The browser traps focus inside it and closes it on
//! Escape.

use super::icons::{Icon, icon};
use crate::app::FirstMinuteMsg;
use crate::app::shortcuts::{Key, KeyChoice, SHORTCUTS, Shortcut};
use crate::text::page::help::{self, PictureMark};
use crate::text::page::{first_minute, labels, lesson_list};
use crate::ui::attributes::aria_bool;
use crate::ui::browser;
use crate::ui::link::use_link;
use yew::prelude::*;

mod marks;

pub(crate) const DIALOG: &str = "help";

#[derive(Properties, PartialEq)]
pub(crate) struct HelpProps {
    /// Whether the dialog has ever been opened. Its content is rendered lazily.
    pub is_wanted: bool,
    pub choice: KeyChoice,
    pub on_choice: Callback<KeyChoice>,
    pub on_close: Callback<()>,
}

#[component]
pub(crate) fn Help(props: &HelpProps) -> Html {
    let onclick = props.on_close.reform(|_| ());
    let link = use_link();
    let on_replay = props.on_close.reform(move |_| link.send(FirstMinuteMsg::Replay));
    html! {
        <dialog id={DIALOG} class="help" aria-labelledby="help-title" data-testid="help-dialog">
            <div class="card-head">
                <h2 id="help-title" class="help-title">{ help::TITLE }</h2>
                <span class="spring"></span>
                <button class="icon-button" aria-label={labels::CLOSE} {onclick}>
                    { icon(Icon::Close) }
                </button>
            </div>
            <p>{ help::INTRODUCTION }</p>
            <div class="help-onward">
                <button class="button" data-testid="replay-first-minute" onclick={on_replay}>
                    { icon(Icon::Play) }{ first_minute::REPLAY }
                </button>
                { super::guide::link("button", "help-guide", lesson_list::READ_GUIDE) }
            </div>
            <div class="help-columns">{ for props.is_wanted.then(|| columns(props)) }</div>
            <a class="text-button help-licenses" href={browser::address_of("licenses.html")} target="_blank"
                rel="noopener" data-testid="licenses-link">{ help::LICENSES }</a>
        </dialog>
    }
}

fn columns(props: &HelpProps) -> Html {
    html! {
        <>
            <div>{ mark_meanings() }{ words() }</div>
            <div>{ shortcuts(props) }{ only_in_files() }</div>
        </>
    }
}

/// Renders the legend.
fn mark_meanings() -> Html {
    let row = |(mark, meaning): &(PictureMark, &'static str)| {
        html! {
            <div key={*meaning} class="mark-row">
                <dt>{ marks::picture(*mark) }</dt>
                <dd>{ *meaning }</dd>
            </div>
        }
    };
    html! {
        <section aria-labelledby="help-marks">
            <h3 id="help-marks" class="card-title">{ help::MARKS }</h3>
            <dl class="marks">{ for help::MARK_MEANINGS.iter().map(row) }</dl>
        </section>
    }
}

/// Renders the glossary.
fn words() -> Html {
    let row = |(word, meaning): &(&'static str, &'static str)| {
        html! {
            <div key={*word} class="word-row"><dt>{ *word }</dt><dd>{ *meaning }</dd></div>
        }
    };
    html! {
        <section aria-labelledby="help-words">
            <h3 id="help-words" class="card-title">{ help::WORDS }</h3>
            <dl data-testid="help-words">{ for help::WORD_MEANINGS.iter().map(row) }</dl>
        </section>
    }
}

/// Lists the features that are available only in scenario files.
fn only_in_files() -> Html {
    let item = |text: &&'static str| html! { <li key={*text}>{ *text }</li> };
    html! {
        <section aria-labelledby="help-files">
            <h3 id="help-files" class="card-title">{ help::IN_FILES }</h3>
            <ul class="help-list" data-testid="only-in-files">{ for help::ONLY_IN_FILES.iter().map(item) }</ul>
        </section>
    }
}

fn shortcuts(props: &HelpProps) -> Html {
    let row = |shortcut: &Shortcut| one_shortcut(shortcut, props);
    html! {
        <section aria-labelledby="help-shortcuts">
            <h3 id="help-shortcuts" class="card-title">{ help::SHORTCUTS }</h3>
            <dl class="shortcuts" data-testid="shortcuts">{ for SHORTCUTS.iter().map(row) }</dl>
            { flag(props, "single-keys", help::SINGLE_KEYS, help::SINGLE_KEYS_MEANING, !props.choice.all_off,
                |choice, is_checked| choice.all_off = !is_checked) }
            { flag(props, "dots-step", help::DOTS_STEP, help::DOTS_STEP_MEANING, props.choice.dots_step,
                |choice, is_checked| choice.dots_step = is_checked) }
        </section>
    }
}

/// Renders a checkbox for a keyboard preference.
fn flag(
    props: &HelpProps,
    name: &'static str,
    title: &'static str,
    meaning: &'static str,
    checked: bool,
    set: fn(&mut KeyChoice, bool),
) -> Html {
    let choice = props.choice.clone();
    let onchange = props.on_choice.reform(move |event: Event| {
        let mut choice = choice.clone();
        set(&mut choice, browser::is_checked(&event));
        choice
    });
    html! {
        <label class="check">
            <input type="checkbox" data-testid={name} {checked} {onchange} />
            <span>{ title }{ " " }<span class="muted">{ meaning }</span></span>
        </label>
    }
}

fn one_shortcut(shortcut: &Shortcut, props: &HelpProps) -> Html {
    let meaning = help::act(shortcut.act);
    let keys = props.choice.keys_of(shortcut).map(|key| one_key(*key, meaning, props));
    html! {
        <div key={meaning} class="shortcut-row">
            <dt>{ for keys }</dt>
            <dd>{ meaning }</dd>
        </div>
    }
}

/// Renders a key. Character keys are toggle buttons, so that users can disable them.
fn one_key(key: Key, meaning: &'static str, props: &HelpProps) -> Html {
    let shown = key.shown;
    if !key.is_single() {
        return html! { <kbd key={shown}>{ shown }</kbd> };
    }
    let choice = props.choice.clone();
    let onclick = props.on_choice.reform(move |_| {
        let mut choice = choice.clone();
        choice.switch(shown);
        choice
    });
    html! {
        <button key={shown} class="key-switch" aria-label={help::key_switch(shown, meaning)}
            aria-pressed={aria_bool(props.choice.is_on(&key))} disabled={props.choice.all_off} {onclick}>
            <kbd>{ shown }</kbd>
        </button>
    }
}
