//! Reuses equal parts of the previous depiction, so that components can compare them by pointer.

use crate::depiction::{Depiction, Stage};
use std::rc::Rc;

pub(super) fn share_stage(stage: &mut Stage, before: &Stage) {
    share_list(&mut stage.nodes, &before.nodes);
    share_list(&mut stage.clients, &before.clients);
    share(&mut stage.flight_paths, &before.flight_paths);
    share(&mut stage.drawing, &before.drawing);
    share(&mut stage.links, &before.links);
    share(&mut stage.cuts, &before.cuts);
    share(&mut stage.groups, &before.groups);
    share(&mut stage.pieces, &before.pieces);
}

pub(super) fn share_panels(depiction: &mut Depiction, before: &Depiction) {
    share(&mut depiction.coordinators, &before.coordinators);
    share(&mut depiction.network, &before.network);
    share(&mut depiction.partition, &before.partition);
    share_all(&mut depiction.clients, &before.clients);
    share(&mut depiction.quorum, &before.quorum);
    share(&mut depiction.waits, &before.waits);
    share(&mut depiction.versions, &before.versions);
    share(&mut depiction.replicas, &before.replicas);
    share(&mut depiction.account, &before.account);
    share_some(&mut depiction.request, &before.request);
    share_some(&mut depiction.node, &before.node);
    share_some(&mut depiction.message, &before.message);
}

fn share<T: PartialEq + ?Sized>(new: &mut Rc<T>, old: &Rc<T>) {
    if **new == **old {
        *new = Rc::clone(old);
    }
}

fn share_all<T: PartialEq>(new: &mut [Rc<T>], old: &[Rc<T>]) {
    new.iter_mut().zip(old).for_each(|(new, old)| share(new, old));
}

fn share_list<T: PartialEq>(new: &mut Rc<[Rc<T>]>, old: &Rc<[Rc<T>]>) {
    if **new == **old {
        *new = Rc::clone(old);
    } else {
        share_all(Rc::make_mut(new), old);
    }
}

fn share_some<T: PartialEq>(new: &mut Option<Rc<T>>, old: &Option<Rc<T>>) {
    if let (Some(new), Some(old)) = (new, old) {
        share(new, old);
    }
}
