//! Programs can match the variants that wrap a private type, although `api.txt` doesn't list them. This file
//! stops compiling if one is renamed.

use quorumscope::{app, check, link, scene};

const _: fn(&app::ClientMsg) -> bool = |it| matches!(it, app::ClientMsg::Internal(..));
const _: fn(&app::ClusterMsg) -> bool = |it| matches!(it, app::ClusterMsg::Internal(..));
const _: fn(&app::FileMsg) -> bool = |it| matches!(it, app::FileMsg::Internal(..));
const _: fn(&app::LessonMsg) -> bool = |it| matches!(it, app::LessonMsg::Internal(..));
const _: fn(&app::Request) -> bool = |it| matches!(it, app::Request::Internal(..));
const _: fn(&app::ShopMsg) -> bool = |it| matches!(it, app::ShopMsg::Internal(..));
const _: fn(&check::findings::Finding) -> bool =
    |it| matches!(it, check::findings::Finding::Internal(..));
const _: fn(&check::why::Change) -> bool = |it| matches!(it, check::why::Change::Internal(..));
const _: fn(&check::why::Fact) -> bool = |it| matches!(it, check::why::Fact::Internal(..));
const _: fn(&link::Opens) -> bool = |it| matches!(it, link::Opens::Internal(..));
const _: fn(&scene::ReplicaAnswer) -> bool = |it| matches!(it, scene::ReplicaAnswer::Internal(..));
const _: fn(&scene::RequestEnding) -> bool = |it| matches!(it, scene::RequestEnding::Internal(..));
const _: fn(&scene::RequestKind) -> bool = |it| matches!(it, scene::RequestKind::Internal(..));
const _: fn(&scene::StageAction) -> bool = |it| matches!(it, scene::StageAction::Internal(..));
