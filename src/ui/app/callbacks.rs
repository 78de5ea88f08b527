//! The callbacks that the root component passes down as props.

use super::notes::NotesMsg;
use super::{App, PageMsg};
use crate::app::{KeyChoice, LinkDraft, Panel, PartitionDraft};
use crate::depiction::Action;
use crate::ui::components::Blank;
use crate::ui::folds::Fold;
use crate::ui::link::AppLink;
use crate::ui::settings::Settings;
use crate::ui::shown::Shown;
use std::ops::Range;
use std::rc::Rc;
use web_sys::File;
use yew::prelude::*;

/// The root component's callbacks. They're created once to avoid needless re-renders.
pub(super) struct Callbacks {
    pub link: AppLink,
    pub on_page: Callback<PageMsg>,
    pub on_panel: Callback<Panel>,
    pub on_exit: Callback<()>,
    pub on_action: Callback<Option<Action>>,
    pub on_point: Callback<Option<Range<u32>>>,
    pub on_fold: Callback<Fold>,
    pub on_menu: Callback<Option<u16>>,
    pub on_node_close: Callback<()>,
    pub on_show: Callback<Shown>,
    pub on_link_draft: Callback<LinkDraft>,
    pub on_partition_draft: Callback<PartitionDraft>,
    pub on_details: Callback<bool>,
    pub on_settings: Callback<Settings>,
    pub on_keys: Callback<KeyChoice>,
    pub on_file: Callback<File>,
    pub on_reopen: Callback<Rc<str>>,
    pub on_help: Callback<()>,
    pub on_help_close: Callback<()>,
    pub on_present: Callback<bool>,
    pub on_notes: Callback<NotesMsg>,
    pub on_code_close: Callback<()>,
    pub on_blank: Callback<Option<Blank>>,
}

impl Callbacks {
    pub fn new(context: &Context<App>) -> Self {
        let scope = context.link();
        Self {
            link: AppLink::new(scope.callback(PageMsg::App), scope.callback(PageMsg::Inspect)),
            on_page: scope.callback(|msg: PageMsg| msg),
            on_panel: scope.callback(PageMsg::Panel),
            on_exit: scope.callback(|()| PageMsg::LeavePanel),
            on_action: scope.callback(PageMsg::Action),
            on_point: scope.callback(PageMsg::Point),
            on_fold: scope.callback(PageMsg::Toggle),
            on_menu: scope.callback(PageMsg::Menu),
            on_node_close: scope.callback(|()| PageMsg::CloseNode),
            on_show: scope.callback(PageMsg::Show),
            on_link_draft: scope.callback(PageMsg::LinkDraft),
            on_partition_draft: scope.callback(PageMsg::PartitionDraft),
            on_details: scope.callback(PageMsg::Details),
            on_settings: scope.callback(PageMsg::Settings),
            on_keys: scope.callback(PageMsg::Keys),
            on_file: scope.callback(PageMsg::FileChosen),
            on_reopen: scope.callback(PageMsg::Reopen),
            on_help: scope.callback(|()| PageMsg::Help(true)),
            on_help_close: scope.callback(|()| PageMsg::Help(false)),
            on_present: scope.callback(PageMsg::Present),
            on_notes: scope.callback(PageMsg::Notes),
            on_code_close: scope.callback(|()| PageMsg::CloseCode),
            on_blank: scope.callback(PageMsg::Blank),
        }
    }
}
