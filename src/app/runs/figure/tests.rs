use super::opens_figure;
use crate::app::{ClientMsg, FileMsg, Model, Msg, Request, TimeMsg, ViewMsg, update};
use crate::depiction::StageView;
use crate::link;

fn opened(link: &str) -> Model {
    let mut model = Model::new();
    update(&mut model, FileMsg::OpenText(link.to_owned()));
    model
}

fn shared(model: &mut Model, how: FileMsg) -> String {
    match update(model, how).pop() {
        Some(Request::CopyLink(link) | Request::ShowCode(link) | Request::ShowEmbed(link)) => link,
        other => panic!("expected a link, found {other:?}"),
    }
}

#[test]
fn a_link_chooses_the_view_in_any_letter_case() {
    for target in ["example=quorum", "example=vector-clocks", "preset=riak", "workbench"] {
        for view in StageView::ALL {
            let model = opened(&format!("View={}&{target}", view.name().to_uppercase()));
            assert_eq!((model.page_view(), model.notices()), (*view, &[][..]), "{target}");
        }
    }
}

#[test]
fn a_bad_view_is_ignored_and_one_notice_lists_the_good_ones() {
    for target in ["example=quorum", "preset=riak"] {
        let model = opened(&format!("view=pie&{target}"));
        assert_eq!(model.page_view(), opened(target).page_view());
        let [notice] = model.notices() else { panic!("{:?}", model.notices()) };
        for name in StageView::ALL.iter().map(|view| view.name()).chain(["pie"]) {
            assert!(notice.text.contains(&format!("view={name}")), "{}", notice.text);
        }
    }
}

#[test]
fn every_shared_link_and_a_reload_keep_the_view() {
    for target in ["example=quorum", "example=vector-clocks", "preset=riak"] {
        for view in StageView::ALL {
            let mut model = opened(target);
            let is_own = model.page_view() == *view;
            update(&mut model, ViewMsg::ShowView(*view));
            for how in [FileMsg::Share, FileMsg::ShowCode, FileMsg::Embed] {
                let link = shared(&mut model, how);
                assert_eq!(opened(&link).page_view(), *view, "{link}");
                assert_eq!(link::read(&link).expect("a link").view.is_none(), is_own, "{link}");
            }
            let mut reloaded = opened(&model.snapshot().text());
            update(&mut reloaded, FileMsg::ReturnTo(model.place()));
            assert_eq!(reloaded.page_view(), *view);
        }
    }
}

#[test]
fn an_embedded_demo_keeps_its_cues_and_a_changed_one_keeps_the_change() {
    let mut model = opened("example=failover");
    for _ in 0..3 {
        let figure = opened(&shared(&mut model, FileMsg::Embed));
        assert_eq!(
            (figure.run().cues().lecture(), figure.time()),
            (model.run().cues().lecture(), model.time())
        );
        update(&mut model, TimeMsg::Cue);
        update(&mut model, TimeMsg::Cue);
    }
    update(&mut model, Msg::Client(0, ClientMsg::Get));
    let figure = opened(&shared(&mut model, FileMsg::Embed));
    assert_eq!(figure.history().commands().len(), model.history().commands().len());
}

fn full_page_link(link: &str) -> Option<String> {
    let full = opened(link).full_page_link().map(str::to_owned);
    assert_eq!(opens_figure(link), full.is_some(), "{link}");
    full
}

#[test]
fn the_full_page_shows_what_the_figure_shows() {
    let shown = |model: Model| {
        (model.saved_run(), model.time(), model.page_view(), model.run().cues().lecture())
    };
    let own_run = shared(&mut opened("at=120000&example=two-carts"), FileMsg::Embed);
    for link in ["embed=1", "scene=2&view=versions&EMBED=1", "preset=riak, r=1, embed=1", &own_run]
    {
        let full = full_page_link(link).expect("a figure");
        assert_eq!(full_page_link(&full), None);
        assert_eq!(shown(opened(&full)), shown(opened(link)), "{link}");
    }
    for link in ["example=quorum", "embed=yes&example=quorum", "embed=1&lesson=ring"] {
        assert_eq!(full_page_link(link), None, "{link}");
    }
}

#[test]
fn a_figure_draws_no_controls_for_settings() {
    for target in ["example=quorum", "view=quorum"] {
        assert!(opened(target).run.selection.offers_settings);
        assert!(!opened(&format!("embed=1&{target}")).run.selection.offers_settings);
    }
}
