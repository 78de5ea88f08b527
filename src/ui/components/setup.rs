//! The Setup panel: the settings that courses often change, with the rest in two collapsible sections. Each holds from
//! the run's start.

use super::choice::choice_of;
use super::cluster_form::ClusterForm;
use super::icons::{Icon, icon};
use super::network::Delays;
use super::own_clocks::own_clocks_button;
use super::own_ring::own_ring_button;
use super::places::choose_places;
use super::quorum::{counts, is_w_or_r, named_levels};
use super::system::{KnobList, reset_button};
use crate::app::story::StoryMsg;
use crate::app::{ClusterDraft, ClusterMsg, FileMsg, Msg, SetupPanel};
use crate::depiction::{CountRow, Knob, QuorumCount, QuorumPanel, ValueKind};
use crate::text::page::{self, controls, labels, setup as words};
use crate::ui::attributes::aria_bool;
use crate::ui::browser::{self, address_of};
use crate::ui::link::{AppLink, use_link};
use std::rc::Rc;
use yew::prelude::*;

pub(crate) const SETUP_TITLE: &str = "setup-title";
const TOKENS: [u16; 8] = [1, 2, 4, 8, 16, 32, 64, 256];
/// The rules that the Setup panel's first screen offers with all their values. The collapsible sections needn't repeat
/// them.
const SHOWN: [Knob; 3] = [Knob::Versioning, Knob::QuorumMode, Knob::HintedHandoff];

#[derive(Properties, PartialEq)]
pub(crate) struct SetupProps {
    pub panel: Rc<SetupPanel>,
    /// Extra content, rendered below the rows of settings.
    pub children: Html,
}

#[component]
pub(crate) fn Setup(SetupProps { panel, children }: &SetupProps) -> Html {
    let link = use_link().for_setup();
    let explains = use_state_eq(|| false);
    let toggle = {
        let explains = explains.clone();
        move |_| explains.set(!*explains)
    };
    let (system, is_locked) = (&panel.system, panel.lock.is_some());
    let rare =
        system.knobs.iter().map(|row| row.knob).filter(|it| !SHOWN.contains(it) || system.has_log);
    html! {
        <ContextProvider<AppLink> context={link.clone()}>
            <section class={classes!("setup", explains.then_some("explains"))} aria-labelledby={SETUP_TITLE} data-testid="setup">
                <div class="panel-head">
                    <h2 id={SETUP_TITLE} tabindex="-1">{ words::TITLE }{ " " }<span>{ if is_locked { words::FROM_NOW } else { words::FROM_START } }</span></h2>
                </div>
                <div>{ cluster_rows(panel, &link) }{ quorum_rows(panel, &link) }{ rule_rows(panel, &link) }</div>
                <details class="setup-fold" ontoggle={reveal_opened}>
                    <summary data-testid="setup-names">{ words::NAMES }</summary>
                    <ClusterForm nodes={system.nodes.join(", ")} clients={system.clients.join(", ")} tokens={system.virtual_nodes} seed={system.seed} />
                    { choose_places(system.places, &link) }
                    <div class="row">{ own_ring_button(&link) }{ own_clocks_button(&link) }</div>
                </details>
                <details class="setup-fold" ontoggle={reveal_opened} data-testid="rules" data-changes={system.changes.to_string()}>
                    <summary data-testid="rare-rules">{ words::MORE_RULES }</summary>
                    if panel.quorum.n_by_center.is_empty() { { counts(&panel.quorum, panel.has_levels, &link) } }
                    <div class="row">
                        { for (system.changes > 0).then(|| reset_button(&link)) }
                        <a class="text-button systems-link" href={address_of("systems.html")} target="_blank" rel="noopener"
                            data-testid="systems-link">{ labels::SYSTEMS_LINK }</a>
                    </div>
                    <KnobList panel={system.clone()} knobs={rare.collect::<Vec<_>>()} />
                    <Delays panel={panel.network.clone()} />
                </details>
                <div class="setup-foot">
                    <p class="steps-note">{ if is_locked { words::CANNOT_REPLAY } else { words::REPLAYS } }</p>
                    <button class="plain-button" aria-pressed={aria_bool(*explains)} data-testid="setup-explain" onclick={toggle}>{ words::EXPLAIN }</button>
                </div>
                { children.clone() }
            </section>
        </ContextProvider<AppLink>>
    }
}

/// Scrolls a section of Setup into view when it's expanded, since a section at the bottom of the column would open out of
/// sight. Does nothing if a search has focused a rule inside the section.
fn reveal_opened(event: Event) {
    if browser::is_focus_outside(&event) {
        browser::reveal_target(&event);
    }
}

fn row(label: &'static str, about: &'static str, control: Html) -> Html {
    noted_row(label, None, about, control)
}

fn noted_row(
    label: &'static str,
    note: Option<&'static str>,
    about: &'static str,
    control: Html,
) -> Html {
    html! {
        <div class="setup-row">
            <span class="setup-label" title={about}>{ label }{ " " }<small>{ note }</small></span>
            <span class="setup-control">{ control }</span>
            <p class="setup-about">{ about }</p>
        </div>
    }
}

fn menu<T: Clone + PartialEq + 'static>(
    label: &'static str,
    name: &str,
    options: Vec<(String, T)>,
    chosen: &T,
    link: &AppLink,
    msg: fn(T) -> Msg,
) -> Html {
    choice_of(label, name, options, chosen, link.reads(move |it| Some(msg(it))))
}

/// Renders a value with minus and plus buttons. `to` has their messages, in that order, and `None` disables a button.
fn stepper(label: &'static str, value: String, to: [Option<Msg>; 2], link: &AppLink) -> Html {
    let name = format!("setup-{}", label.to_ascii_lowercase());
    let button = |is_up: bool| {
        let msg = to[usize::from(is_up)].clone();
        html! {
            <button class="stepper-button" disabled={msg.is_none()} aria-label={words::stepper(label, is_up)}
                data-testid={format!("{name}-{}", if is_up { "more" } else { "fewer" })} onclick={msg.map(|it| link.sends(it))}>
                { icon(if is_up { Icon::Plus } else { Icon::Minus }) }
            </button>
        }
    };
    html! {
        <span class="setup-stepper">{ button(false) }<output data-testid={name.clone()} translate="no">{ value }</output>{ button(true) }</span>
    }
}

fn switch(label: &'static str, name: String, is_on: bool, onclick: Callback<MouseEvent>) -> Html {
    html! {
        <button class="switch" role="switch" aria-checked={aria_bool(is_on)} aria-label={label} data-testid={name} {onclick}>
            <span class="switch-track" aria-hidden="true"></span>
        </button>
    }
}

fn cluster_rows(panel: &SetupPanel, link: &AppLink) -> Html {
    let system = &panel.system;
    let presets = system.presets.iter().map(|it| (page::preset(it).0.to_owned(), *it)).collect();
    let presets = menu(labels::SYSTEM, "setup-system", presets, &system.preset, link, |it| {
        FileMsg::ChoosePreset(it).into()
    });
    let nodes = panel.nodes.clone().map(|it| it.map(|draft| FileMsg::BuildCluster(draft).into()));
    let mut tokens = TOKENS.to_vec();
    if !tokens.contains(&system.virtual_nodes) {
        tokens
            .insert(tokens.partition_point(|it| *it < system.virtual_nodes), system.virtual_nodes);
    }
    let (label, about, tokens) = match &system.partitions {
        Some(sizes) => (words::PARTITIONS, words::PARTITIONS_ABOUT, sizes.choices.clone()),
        None => (words::TOKENS, words::TOKENS_ABOUT, tokens.iter().map(|it| (*it, *it)).collect()),
    };
    let tokens = tokens.into_iter().map(|(shown, tokens)| (shown.to_string(), tokens)).collect();
    let tokens = menu(label, "setup-tokens", tokens, &system.virtual_nodes, link, |it| {
        FileMsg::BuildCluster(ClusterDraft { tokens: it.to_string(), ..ClusterDraft::default() })
            .into()
    });
    html! {
        <>
            { row(labels::SYSTEM, page::preset(system.preset).1, presets) }
            { row(words::NODES, words::NODES_ABOUT, stepper(words::NODES, system.nodes.len().to_string(), nodes, link)) }
            if !panel.quorum.is_n_fixed { { row(label, about, tokens) } }
        </>
    }
}

fn quorum_rows(panel: &SetupPanel, link: &AppLink) -> Html {
    let quorum = &*panel.quorum;
    let QuorumPanel { n, r, w, .. } = *quorum;
    let around = |value: u8, most: u8, to: &dyn Fn(u8) -> ClusterMsg| {
        [value.saturating_sub(1), value.saturating_add(1)]
            .map(|it| (it >= 1 && (it <= most || it < value)).then(|| to(it).into()))
    };
    let copies = match quorum.is_n_fixed || !quorum.n_by_center.is_empty() {
        true => html! { <span data-testid="setup-n">{ controls::copies(quorum) }</span> },
        false => stepper(
            "N",
            n.to_string(),
            around(n, quorum.n_most, &|n| ClusterMsg::SetQuorum { n, r: r.min(n), w: w.min(n) }),
            link,
        ),
    };
    let answers = |row: &CountRow| match row.count {
        count if panel.has_levels => {
            named_levels(row, n, &format!("setup-count-{}", page::quorum_count_name(count).0), link)
        }
        QuorumCount::W => stepper(
            "W",
            words::count("W", w),
            around(w, quorum.answers_most, &|w| ClusterMsg::SetQuorum { n, r, w }),
            link,
        ),
        _ => stepper(
            "R",
            words::count("R", r),
            around(r, quorum.answers_most, &|r| ClusterMsg::SetQuorum { n, r, w }),
            link,
        ),
    };
    let sloppy = switch(
        controls::SLOPPY,
        "setup-sloppy".to_owned(),
        quorum.sloppy,
        link.sends(ClusterMsg::SetSloppy(!quorum.sloppy)),
    );
    html! {
        <>
            { row("N", words::N_ABOUT, copies) }
            { row(words::ANSWERS, words::ANSWERS_ABOUT, quorum.counts.iter().filter(|it| is_w_or_r(it)).map(answers).collect()) }
            if quorum.can_be_sloppy() && (!panel.has_levels || quorum.sloppy || panel.idle_sloppy.is_none()) {
                { noted_row(controls::SLOPPY, panel.idle_sloppy, page::knob(Knob::QuorumMode).1, sloppy) }
            }
        </>
    }
}

fn rule_rows(panel: &SetupPanel, link: &AppLink) -> Html {
    let kinds = ValueKind::ALL.map(|it| (it.name().to_owned(), it)).into();
    let kinds = menu(words::VALUES, "setup-values", kinds, &link.values, link, Msg::Values);
    let conflicts = panel
        .system
        .knobs
        .iter()
        .find(|it| it.knob == Knob::Versioning && !panel.system.has_log)
        .map(|rule| {
            let (title, about) = page::knob(rule.knob);
            let options = rule
                .choices
                .iter()
                .map(|it| (page::knob_value(rule.knob, *it).into_owned(), *it))
                .collect();
            row(
                title,
                about,
                menu(title, "choose-versioning", options, &rule.value, link, |it| {
                    ClusterMsg::SetKnob(Knob::Versioning, it).into()
                }),
            )
        });
    let clocks = (!panel.clocks.is_empty()).then(|| {
        let clients = || panel.clocks.iter().zip(0..);
        let fast = clients().map(|(it, client)| (words::fast_clock(&it.0), Some(client)));
        let options = [(panel.no_fast_clock.clone(), None)].into_iter().chain(fast).collect();
        let chosen = clients().find(|it| it.0.1).map(|it| it.1);
        row(
            words::CLOCKS,
            words::CLOCKS_ABOUT,
            menu(words::CLOCKS, "setup-clocks", options, &chosen, link, |it| {
                StoryMsg::FastClock(it).into()
            }),
        )
    });
    let switches = panel.switches.iter().map(|&(knob, is_on, next)| {
        let (title, about) = match knob {
            Knob::AntiEntropy => (words::ANTI_ENTROPY, page::knob(knob).1),
            Knob::Topology => (words::CLIENTS_ASK, words::CLIENTS_ASK_ABOUT),
            _ => page::knob(knob),
        };
        row(
            title,
            about,
            switch(
                title,
                format!("switch-{}", knob.name()),
                is_on,
                link.sends(ClusterMsg::SetKnob(knob, next)),
            ),
        )
    });
    html! {
        <>
            { noted_row(words::VALUES, panel.has_steps.then_some(words::NEW_RUN), words::VALUES_ABOUT, kinds) }
            <>{ for conflicts }</>
            <>{ for clocks }</>
            <>{ for switches }</>
            { for network_row(panel, link) }
        </>
    }
}

fn network_row(panel: &SetupPanel, link: &AppLink) -> Option<Html> {
    let network = Some(&panel.network).filter(|it| !it.weathers.is_empty())?;
    let custom = network.weather.is_none().then_some(None);
    let options = custom.into_iter().chain(network.weathers.iter().copied().map(Some));
    let options = options.map(|it| (words::network(it), it)).collect();
    let on_choose = link.reads(|it: Option<_>| Some(ClusterMsg::ChooseWeather(it?).into()));
    let about = network.weather.map_or(labels::CUSTOM_NETWORK, |it| page::network_preset(it).1);
    Some(row(
        words::NETWORK,
        about,
        choice_of(words::NETWORK, "setup-network", options, &network.weather, on_choose),
    ))
}
