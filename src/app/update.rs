//! The single entry point for changing the model.

use super::actions::faults::endpoint;
use super::forms::partition::Sides;
use super::model::Model;
use super::sequence::Scroll;
use super::setup_edit::SetupEdit;
use super::state::notices::{Control, Topic};
use super::story::{StoryMsg, TextMsg};
use super::{
    BranchMsg, ClientMsg, ClocksMsg, ClusterMsg, CompareMsg, FileMsg, LessonMsg, Msg, Request,
    Snapshot, TimeMsg, Tone, ViewMsg,
};
use crate::dynamo::ids::NodeId;
use crate::sim::command::Command;
use crate::text::log;

/// Applies a message and returns the side effects for the browser to perform.
pub fn update(model: &mut Model, msg: impl Into<Msg>) -> Vec<Request> {
    let (mut requests, snapshot) = update_lazily(model, msg.into());
    if let Some(run) = snapshot {
        requests.insert(0, Request::Remember(run.text()));
    }
    requests
}

/// Applies a message like [`update`], but returns a snapshot instead of `Request::Remember`. This lets the page serialize
/// only the last of several quick actions.
pub fn update_lazily(model: &mut Model, msg: Msg) -> (Vec<Request>, Option<Snapshot>) {
    let requests = apply(model, msg);
    model.notices.answer(None);
    (requests, model.to_store.take())
}

fn apply(model: &mut Model, msg: Msg) -> Vec<Request> {
    // Fast path: a slice of the replays changes nothing else, so the scene stays cached.
    if matches!(msg, Msg::Compare(CompareMsg::Work)) {
        model.update_compare(CompareMsg::Work);
        model.work_on_plot();
        model.risks.work();
        return Vec::new();
    }
    // Fast path: the picture follows only when typing pauses.
    if let Msg::Story(StoryMsg::Text(TextMsg::Type(text))) = msg {
        model.type_text(text);
        return Vec::new();
    }
    if let Msg::Time(msg) = &msg
        && model.shares_clock()
    {
        model.move_shared_clock(*msg);
        return Vec::new();
    }
    model.notices.answer(Control::of(&msg));
    close_outdated(model, &msg);
    // Fast path: frames are frequent and usually change nothing while paused.
    if let Msg::Time(TimeMsg::Frame(passed_us)) = msg {
        let before = model.time;
        if model.move_in_visit(TimeMsg::Frame(passed_us)) || model.frame(passed_us) {
            model.follow_story();
            model.follow_demo();
            model.turn_page(Some(before));
            model.follow_lesson();
            model.follow_first_minute();
            model.follow_risks();
            model.changed();
        }
        return model.take_requests();
    }
    let time_before = model.time;
    let mode_before = model.playback.mode;
    // Actions happen at the playhead, so the timeline should show it afterward.
    let is_action = match &msg {
        Msg::Story(StoryMsg::Text(msg)) => matches!(msg, TextMsg::Pause | TextMsg::AddSteps),
        Msg::Client(..) | Msg::Cluster(_) | Msg::Wait(_) | Msg::Story(_) | Msg::Shop(_) => true,
        msg => matches!(msg, Msg::Compare(CompareMsg::Use(_))),
    };
    // Storing carts keeps a preview, because it has nothing to show without them.
    let ends_preview = (is_action && !matches!(msg, Msg::Cluster(ClusterMsg::Fill(_))))
        || matches!(msg, Msg::Time(msg) if msg != TimeMsg::Tick)
        || matches!(msg, Msg::Branch(_) | Msg::View(ViewMsg::ShowView(_)));
    let is_setup = matches!(&msg, Msg::Cluster(it) if SetupEdit::of(it).is_some())
        && model.is_before_first_step();
    let mut requests = dispatch(model, if is_setup { msg.for_setup() } else { msg });
    if is_action {
        model.follow_demo_rule();
    }
    if ends_preview {
        model.end_preview();
    }
    model.follow_visit();
    model.deselect_undone_message();
    model.follow_story();
    model.follow_demo();
    model.follow_first_minute();
    model.follow_lesson();
    if is_action || model.time != time_before || model.playback.mode != mode_before {
        model.turn_page(None);
        model.lessons.reset_pace();
    }
    model.follow_why();
    model.follow_risks();
    model.follow_steps();
    model.follow_text();
    model.lesson_changed();
    model.changed();
    requests.extend(model.take_requests());
    requests
}

/// Closes any open explanation or question that `msg` makes out of date.
fn close_outdated(model: &mut Model, msg: &Msg) {
    let moves_on = matches!(
        msg,
        Msg::View(ViewMsg::OpenPanel(_))
            | Msg::Time(TimeMsg::Cue)
            | Msg::Lesson(
                LessonMsg::Onward
                    | LessonMsg::Back
                    | LessonMsg::Again
                    | LessonMsg::ShowTab(_)
                    | LessonMsg::Steps(_)
            )
    );
    if moves_on {
        model.why = None;
    }
    if moves_on && !matches!(msg, Msg::View(_)) {
        model.return_from_visit();
        if model.is_in_lesson() {
            model.notices.clear();
        }
    }
    if matches!(msg, Msg::Client(..) | Msg::Cluster(_) | Msg::Branch(_)) {
        model.return_to_moves();
    }
    if moves_on {
        model.other_system = None;
    }
    if !matches!(msg, Msg::Why(_) | Msg::View(_) | Msg::Time(_)) {
        model.steps.sides = None;
    }
    if matches!(msg, Msg::Cluster(_) | Msg::Story(_) | Msg::Branch(_) | Msg::File(_)) {
        model.notices.withdraw(Topic::Sloppy);
    }
    if outdates_choice(msg) {
        model.editor.waiting_put = None;
    }
}

pub(super) fn dispatch(model: &mut Model, msg: Msg) -> Vec<Request> {
    match msg {
        Msg::Time(msg) if model.move_in_visit(msg) => {}
        Msg::Time(msg) => move_playhead(model, msg),
        Msg::Client(client, msg) => remember_if(model, |model| act_as_client(model, client, msg)),
        Msg::Cluster(msg) => remember_if(model, |model| change_cluster(model, msg)),
        Msg::Message(id, msg) => remember_if(model, |model| model.change_message(id, &msg)),
        Msg::Branch(msg) => remember_if(model, |model| change_branches(model, &msg)),
        Msg::View(msg) => change_view(model, msg),
        Msg::Compare(msg) => remember_if(model, |model| model.update_compare(msg)),
        Msg::Why(msg) => model.update_why(msg),
        Msg::Visit(msg) => model.update_visit(msg),
        Msg::Replay(msg) => remember_if(model, |model| model.update_replay(msg)),
        Msg::Shop(msg) => remember_if(model, |model| model.run_shop(msg)),
        Msg::FirstMinute(msg) => model.update_first_minute(msg),
        Msg::Sequence(msg) => model.scroll = Scroll::after(msg, &model.history),
        Msg::Change(msg) => remember_if(model, |model| model.update_change(msg)),
        Msg::Values(kind) => remember_if(model, |model| model.choose_values(kind)),
        Msg::Wait(super::WaitMsg(length)) => remember_if(model, |model| model.wait(length)),
        Msg::Loading(_) => remember_if(model, Model::stop_opening),
        Msg::Story(msg) => remember_if(model, |model| model.update_story(msg)),
        Msg::Risk(super::risks::ShowRisk(risk)) => _ = model.show_risk(risk),
        Msg::History(msg) => return model.update_history(msg),
        Msg::File(msg) => return open_or_save(model, msg),
        Msg::Lesson(msg) => {
            if matches!(msg, LessonMsg::ShowTab(_)) {
                model.leave_first_minute();
            }
            model.update_lesson(msg);
        }
    }
    Vec::new()
}

/// Returns true if `msg` could change what a pending put would write or replace. A put is pending while the page asks the
/// user to make a choice about it.
fn outdates_choice(msg: &Msg) -> bool {
    !matches!(
        msg,
        Msg::View(_)
            | Msg::Why(_)
            | Msg::Time(TimeMsg::Frame(_) | TimeMsg::Tick)
            | Msg::Client(_, ClientMsg::AnswerPut(_))
    )
}

/// Runs `act`, and stores the run if `act` returns true to say that the run changed. A lesson's run isn't stored, because
/// it's restored from its URL.
fn remember_if(model: &mut Model, act: impl FnOnce(&mut Model) -> bool) {
    if act(model) && !model.is_in_lesson() {
        model.remember();
    }
}

fn move_playhead(model: &mut Model, msg: TimeMsg) {
    match msg {
        TimeMsg::Frame(passed_us) => {
            model.frame(passed_us);
        }
        // Stepping event by event would take about three minutes.
        TimeMsg::Tick if model.is_in_first_minute() => model.jump_to_end(),
        TimeMsg::Tick => model.tick(),
        TimeMsg::TogglePlay if model.playback.is_paused() => model.play(),
        TimeMsg::Cue => model.play_cue(),
        TimeMsg::Play => model.play(),
        TimeMsg::TogglePlay | TimeMsg::Pause => model.pause(),
        TimeMsg::StepForward => model.step_forward(),
        TimeMsg::StepBack => model.step_back(),
        TimeMsg::JumpToStart => model.jump_to_start(),
        TimeMsg::LetPass(length) => model.let_pass(length),
        TimeMsg::JumpToEnd => model.jump_to_end(),
        TimeMsg::SeekTo(time) => model.seek_to(time),
        TimeMsg::SeekToEvent(event) => model.seek_to_event(event),
        TimeMsg::InspectEvent(event) => model.inspect_event(event),
        TimeMsg::Faster => model.playback.shift_speed(1),
        TimeMsg::Slower => model.playback.shift_speed(-1),
        TimeMsg::SetSpeed(speed) => model.playback.set_speed(speed),
    }
}

/// Handles a client's request, or an edit to its draft. Returns true if the run changed.
fn act_as_client(model: &mut Model, client: u16, msg: ClientMsg) -> bool {
    match msg {
        ClientMsg::Get => return model.get(client),
        ClientMsg::Put => return model.put(client),
        ClientMsg::PutOrAsk => return model.put_or_ask(client),
        ClientMsg::AnswerPut(answer) => return model.answer_put(client, answer),
        ClientMsg::Delete => return model.delete(client),
        ClientMsg::Merge(rule) => return model.merge(client, &rule),
        ClientMsg::TypeKey(text) => model.type_key(client, &text),
        ClientMsg::AddItem(text) => model.add_item(client, &text),
        ClientMsg::RemoveItem(text) => model.editor.remove_item(client, &text),
        ClientMsg::ChooseCoordinator(node) => {
            model.editor.choose_coordinator(client, node, model.history.world())
        }
        ClientMsg::AskOnce(node, msg) => {
            model.editor.coordinator_override = Some(NodeId(node));
            let has_changed = act_as_client(model, client, *msg);
            model.editor.coordinator_override = None;
            return has_changed;
        }
        ClientMsg::ForgetContext => model.forget_context(client),
        ClientMsg::SetConditional(is_on) => model.set_conditional(client, is_on),
        ClientMsg::SetBlind(is_on) => model.set_blind(client, is_on),
        ClientMsg::PutProposed => return model.put_proposed(client),
        ClientMsg::TryAgain => return model.put_again(client),
        ClientMsg::SerialGet => return model.serial_get(client),
        ClientMsg::Update(msg) => {
            return model.change_merging(client, msg);
        }
    }
    false
}

/// Applies a change to the nodes, the network or the policy. Returns true if the run changed.
fn change_cluster(model: &mut Model, msg: ClusterMsg) -> bool {
    match msg {
        ClusterMsg::Crash(node) => model.kill(node),
        ClusterMsg::Do(command) => model.try_command(*command),
        ClusterMsg::CrashAt(crash) => model.crash_at(crash),
        ClusterMsg::TypeDrift(of, text) => model
            .read_rate(&text)
            .is_some_and(|it| model.try_command(Command::Drift(endpoint(of), it))),
        ClusterMsg::RestartAll => model.restart_all(),
        ClusterMsg::Split => model.split(),
        ClusterMsg::Replace(node) => model.replace_node(node),
        ClusterMsg::Restore { node, text } => model.restore(node, &text),
        ClusterMsg::UsePreview => model.use_preview(),
        ClusterMsg::ChangeShownKey => model.change_shown_key(),
        ClusterMsg::WipeShownKey => model.wipe_shown_key(),
        ClusterMsg::AddNode => model.add_node(),
        ClusterMsg::Fill(count) => count > 0 && model.store_carts(count),
        ClusterMsg::Leave(node) => model.leave(node),
        ClusterMsg::Follow(node) => model.follow(node),
        ClusterMsg::AtPlace(action) => model.act_at_place(action),
        ClusterMsg::CutOff(nodes) => model.cut_off(&nodes),
        ClusterMsg::Compare { node, peer } => model.compare(node, peer),
        ClusterMsg::Partition { groups, one_way } => {
            model.partition(&groups, one_way).is_some_and(|it| model.act(it))
        }
        ClusterMsg::Sides(Sides { groups, is_one_way }) => {
            model.partition(&groups, is_one_way).is_some_and(|it| model.replace_partitions(it))
        }
        ClusterMsg::ChangeLink { from, to, change, text } => {
            model.change_link(from, to, change, &text)
        }
        ClusterMsg::TypeClock { of, text } => model.type_clock(of, &text),
        ClusterMsg::DeliverNext => model.deliver_next(),
        ClusterMsg::SetQuorum { .. }
        | ClusterMsg::Classic(_)
        | ClusterMsg::SetCount(..)
        | ClusterMsg::SetSloppy(_)
        | ClusterMsg::SetKnob(..)
        | ClusterMsg::ResetKnobs
        | ClusterMsg::ChooseWeather(_)
        | ClusterMsg::ChooseLaw(..)
        | ClusterMsg::TypeLatency { .. }
        | ClusterMsg::TypeShare(..) => {
            SetupEdit::of(&msg).is_some_and(|it| model.change_setting(it))
        }
    }
}

/// Handles an undo, a redo or an action on a branch. Returns true if the current run changed or was replaced.
fn change_branches(model: &mut Model, msg: &BranchMsg) -> bool {
    match msg {
        BranchMsg::Undo => model.undo(),
        BranchMsg::Redo => model.redo(),
        BranchMsg::Switch(branch) => model.switch_branch(*branch),
        BranchMsg::Rename(branch, name) => model.rename_branch(*branch, name),
        BranchMsg::Delete(branch) => model.delete_branch(*branch),
    }
}

fn change_view(model: &mut Model, msg: ViewMsg) {
    match msg {
        ViewMsg::ShowView(view) => model.show_view(view),
        ViewMsg::CompareVersion(version) => model.selection.compare(version),
        ViewMsg::ChooseKeys(choice) => model.choose_keys(choice),
        ViewMsg::ChoosePair(pair) => model.choose_pair(pair),
        ViewMsg::PointAtHash(place) => model.selection.repair.pointed = place,
        ViewMsg::PinHash(place) => model.pin_hash(place),
        ViewMsg::SelectKey(key) => model.select_key(key),
        ViewMsg::SelectNode(node) => model.selection.node = node,
        ViewMsg::SelectMessage(message) => {
            model.selection.message = message;
            if message.is_some() {
                // Pause so that the user has time to act on the message.
                model.pause();
            }
        }
        ViewMsg::SelectRequest(request) => model.selection.request = request,
        ViewMsg::Hide(role) => model.selection.hidden = role,
        ViewMsg::FitStage(size, needs) => {
            model.selection.stage = size;
            model.selection.needs = needs;
        }
        ViewMsg::OpenPanel(panel) => model.panel = panel,
        ViewMsg::Enlarge(is_large) => model.enlarge(is_large),
        ViewMsg::ShowBackground(show) => model.selection.show_background = show,
        ViewMsg::ResizeTimeline(size) => model.selection.timeline = size,
        ViewMsg::MoveWindow(change) => model.move_window(change),
        ViewMsg::PointAtMessage(message) => model.timeline.pointed = message,
        ViewMsg::DismissNotice(id) => model.notices.dismiss(id),
    }
}

fn open_or_save(model: &mut Model, msg: FileMsg) -> Vec<Request> {
    if matches!(msg, FileMsg::OpenText(_) | FileMsg::OpenFile(_)) {
        // Don't store the first minute's run, since it is about to be replaced.
        model.leave_first_minute();
        model.to_store = None;
    }
    match msg {
        FileMsg::OpenText(text) => return model.open_text(&text),
        FileMsg::OpenFile(bytes) => return model.open_file(&bytes),
        FileMsg::ChoosePreset(preset) => {
            remember_if(model, |model| model.choose_preset(preset));
        }
        FileMsg::BuildCluster(draft) => {
            remember_if(model, |model| model.change_setting(SetupEdit::Cluster(&draft)));
        }
        FileMsg::ChoosePlaces(places) => remember_if(model, |model| model.choose_places(places)),
        FileMsg::TypeRing(text) => model.ring_form.type_text(text),
        FileMsg::UseRing => remember_if(model, Model::use_ring),
        FileMsg::Clocks(ClocksMsg::Type(text)) => model.clocks_form.type_text(text),
        FileMsg::Clocks(ClocksMsg::Compare) => model.clocks_form.compare(),
        FileMsg::Clocks(ClocksMsg::Share) => {
            return vec![Request::CopyLink(model.clocks_form.link())];
        }
        FileMsg::StartOver if model.is_in_lesson() => model.update_lesson(LessonMsg::Again),
        FileMsg::StartOver => remember_if(model, Model::start_over),
        FileMsg::Replay => remember_if(model, Model::replay),
        FileMsg::ReturnTo(place) => model.return_to(&place),
        FileMsg::Share => return vec![Request::CopyLink(model.link())],
        FileMsg::ShowCode => {
            // The QR code covers the stage.
            model.pause();
            return vec![Request::ShowCode(model.shortest_link())];
        }
        FileMsg::Exports(msg) => return model.update_export(msg),
        FileMsg::Embed => return vec![Request::ShowEmbed(model.embed_link())],
        FileMsg::Save => {
            let name = log::file_name().to_owned();
            return vec![Request::SaveFile { name, text: model.saved_run() }];
        }
        FileMsg::LinkCopied => model.notify(Tone::Information, log::copied()),
        FileMsg::LocalLinkCopied => model.notify(Tone::Warning, crate::text::link::COPIED_LOCAL),
        FileMsg::FragmentCopied => {
            model.notify(
                Tone::Warning,
                format!("{} {}", log::copied(), crate::text::link::FROM_FILE),
            );
        }
        FileMsg::BrowserFailed(failure) => model.browser_failed(failure),
    }
    Vec::new()
}
